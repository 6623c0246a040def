package io.matriarch.candidate.internal.job;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.internal.session.Session;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The latest runs that a session has seen of each job. They complete a history that has gone back, as in a restore. Thread-safe. */
final class KnownRuns {
    private static final int REMEMBERED_JOBS = 4096;

    /** Enough for all attempts of one time. Earlier times are settled by the later ones. */
    private static final int REMEMBERED_RUNS = 12;

    private static final Comparator<JobRun> ORDER =
            Comparator.comparing(JobRun::due).thenComparing(JobRun::begun);

    /** The least recently used path comes first. */
    private final Map<String, List<JobRun>> byPath = new LinkedHashMap<>(16, 0.75f, true);

    static KnownRuns of(Session session) {
        return session.shared(KnownRuns.class, KnownRuns::new);
    }

    synchronized void remember(String path, List<JobRun> seen) {
        List<JobRun> runs = complete(path, seen, Instant.MIN, Instant.MAX);
        byPath.put(path, List.copyOf(runs.subList(Math.max(0, runs.size() - REMEMBERED_RUNS), runs.size())));
        if (byPath.size() > REMEMBERED_JOBS) {
            byPath.remove(byPath.keySet().iterator().next());
        }
    }

    /** Remembers the outcome of a run that is known as running. */
    synchronized void ended(String path, JobRun run) {
        byPath.computeIfPresent(
                path,
                (key, runs) -> runs.stream()
                        .map(other -> JobRuns.sameAttemptAs(run).test(other) ? run : other)
                        .toList());
    }

    synchronized void forget(String path) {
        byPath.remove(path);
    }

    /**
     * Returns the stored runs with the outcomes and the later runs that they lack.
     *
     * @param settled if no run is stored, the times up to this one need no record
     * @param until later runs were started by a clock that was ahead
     */
    synchronized List<JobRun> complete(String path, List<JobRun> stored, Instant settled, Instant until) {
        List<JobRun> known = byPath.getOrDefault(path, List.of());
        List<JobRun> runs = new ArrayList<>();
        for (JobRun run : stored) {
            if (run.outcome() == JobRun.Outcome.RUNNING) {
                runs.add(known.stream()
                        .filter(JobRuns.sameAttemptAs(run))
                        .findAny()
                        .orElse(run));
            } else if (!JobRuns.isNotStarted(run)
                    || known.stream().noneMatch(other -> other.due().equals(run.due()) && isAfter(other, run))) {
                runs.add(run);
            }
        }
        known.stream()
                .filter(run ->
                        stored.isEmpty() ? run.due().isAfter(settled) : isAfter(run, stored.get(stored.size() - 1)))
                .filter(run -> !run.due().isAfter(until))
                .filter(run -> stored.stream().noneMatch(JobRuns.sameAttemptAs(run)))
                .forEach(runs::add);
        return runs;
    }

    private static boolean isAfter(JobRun run, JobRun other) {
        return ORDER.compare(run, other) > 0;
    }
}
