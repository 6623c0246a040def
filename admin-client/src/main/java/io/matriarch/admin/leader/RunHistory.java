package io.matriarch.admin.leader;

import io.matriarch.candidate.JobRun;
import io.matriarch.candidate.internal.job.JobRuns;
import io.matriarch.candidate.internal.job.SilentRun;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.wire.ZnodePath;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;

/**
 * The recorded runs of a job.
 *
 * @param runs oldest first
 * @param hasInstances whether any instance takes part in the job; without one, a recorded run may have died
 * @param silent the run that blocks the job although its instance is dead or cut off, or null
 * @param problem why the runs cannot be read, or null
 */
public record RunHistory(
        List<JobRun> runs,
        boolean hasInstances,
        @Nullable SilentRun silent,
        @Nullable String problem) {
    /** Includes the outcomes that former leaders have reported and that no leader has merged yet. */
    public static RunHistory read(ZooKeeper client, JobState job, @Nullable Watcher watcher)
            throws KeeperException, InterruptedException {
        String path = ZnodePath.childOf(job.path(), JobState.RUNS);
        try {
            // Reports first, because a report is deleted only after its merge.
            List<JobRun> reported = new ArrayList<>();
            for (String name : client.getChildren(path, watcher)) {
                if (name.startsWith("report-")) {
                    reported.addAll(parse(client, path + "/" + name, null));
                }
            }
            List<JobRun> runs = parse(client, path, watcher).stream()
                    .map(run -> reported.stream()
                            .filter(JobRuns.sameAttemptAs(run))
                            .findFirst()
                            .orElse(run))
                    .toList();
            Stat instances = client.exists(ZnodePath.childOf(job.path(), JobState.INSTANCES), false);
            boolean hasInstances = instances != null && instances.getNumChildren() > 0;
            return new RunHistory(runs, hasInstances, silentRun(client, job.path(), runs, hasInstances, watcher), null);
        } catch (KeeperException.NoNodeException e) {
            return new RunHistory(List.of(), false, null, null);
        } catch (KeeperException.NoAuthException e) {
            return new RunHistory(
                    List.of(), false, null, "Cannot read " + path + ": " + ResultCodes.text(e.code()) + ".");
        } catch (IllegalStateException e) {
            return new RunHistory(List.of(), false, null, e.getMessage());
        }
    }

    /** A run is silent if the job has no instances, or if a waiting leader has written {@code since} after the last renewal. */
    private static @Nullable SilentRun silentRun(
            ZooKeeper client, String job, List<JobRun> runs, boolean hasInstances, @Nullable Watcher watcher)
            throws KeeperException, InterruptedException {
        if (runs.stream().noneMatch(run -> run.outcome() == JobRun.Outcome.RUNNING)) {
            return null;
        }
        try {
            Stat since = client.exists(ZnodePath.childOf(job, JobState.SINCE), watcher);
            Stat renewed = new Stat();
            byte[] data = client.getData(SilentRun.reservationPathOf(job), false, renewed);
            boolean isSilent = !hasInstances || (since != null && since.getMzxid() > renewed.getMzxid());
            String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
            return SilentRun.of(job, runs, text, Instant.ofEpochMilli(renewed.getMtime()))
                    .filter(run -> isSilent && run.until().isAfter(Instant.now()))
                    .orElse(null);
        } catch (KeeperException.NoNodeException | KeeperException.NoAuthException e) {
            return null;
        }
    }

    private static List<JobRun> parse(ZooKeeper client, String path, @Nullable Watcher watcher)
            throws KeeperException, InterruptedException {
        try {
            byte[] data = client.getData(path, watcher, null);
            return JobRuns.parse(data == null ? "" : new String(data, StandardCharsets.UTF_8));
        } catch (KeeperException.NoNodeException e) {
            return List.of();
        } catch (IllegalStateException e) {
            throw new IllegalStateException(
                    "Invalid content of " + path + ": " + e.getMessage() + ". Correct or delete that znode.", e);
        }
    }

    /** Returns a sentence about the run in progress. */
    Optional<String> inProgress() {
        if (silent != null) {
            return Optional.of(silent.message());
        }
        return runs.stream()
                .filter(run -> hasInstances && run.outcome() == JobRun.Outcome.RUNNING)
                .reduce((earlier, later) -> later)
                .map(run -> "A run has been in progress since " + run.begun().truncatedTo(ChronoUnit.SECONDS) + ".");
    }

    /** Appends all runs, oldest first. */
    public void addTo(ArrayNode array) {
        for (JobRun run : runs) {
            OptionalInt exitCode = run.exitCode();
            array.addObject()
                    .put("scheduled", run.due().toString())
                    .put("started", run.begun().toString())
                    .put("tookMillis", hasEnded(run) ? Long.valueOf(run.took().toMillis()) : null)
                    .put("outcome", outcome(run))
                    .put("exitCode", exitCode.isPresent() ? Integer.valueOf(exitCode.getAsInt()) : null)
                    .put("instance", run.instanceName())
                    .put("manual", run.isManual());
        }
    }

    public static boolean hasEnded(JobRun run) {
        return run.outcome() == JobRun.Outcome.DONE || run.outcome() == JobRun.Outcome.FAILED;
    }

    public String outcome(JobRun run) {
        if ((silent != null && silent.run().equals(run))
                || (!hasInstances && run.outcome() == JobRun.Outcome.RUNNING)) {
            return "unknown";
        }
        if (run.hasTimedOut()) {
            return "timed out";
        }
        return run.outcome() == JobRun.Outcome.LEFT
                ? "abandoned"
                : run.outcome().name().toLowerCase(Locale.ROOT);
    }
}
