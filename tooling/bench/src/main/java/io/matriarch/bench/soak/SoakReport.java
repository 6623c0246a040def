package io.matriarch.bench.soak;

import io.matriarch.bench.soak.framework.ScenarioReport;
import io.matriarch.bench.soak.framework.SoakVerdict;
import io.matriarch.bench.summary.Statistics;
import io.matriarch.bench.summary.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of a soak test.
 * @param faults the injected faults
 * @param leaderlessPeriods all periods without a leader, except a final one that did not end
 * @param startNanos the start of the test, from which the times of faults and failures count
 * @param hasRecovered whether all candidates had rejoined and one was leader at the end
 * @param candidateCount the number of candidates at the end
 * @param process the resource usage of the candidate process that is never killed, at the start and at the end
 * @param servers the total resource usage of the servers, at the start and at the end
 */
record SoakReport(
        SoakSettings settings,
        LeadershipHistory history,
        SoakFaultInjector faults,
        List<LeaderlessPeriod> leaderlessPeriods,
        long startNanos,
        boolean hasRecovered,
        int candidateCount,
        CandidateGrowth process,
        Growth<Optional<Footprint>> servers)
        implements ScenarioReport {
    /** The allowed growth in threads per process, for bounded pools that create their threads on demand. */
    static final int MORE_THREADS = 12;

    private static final int MORE_FILES = 30;

    private static final Table TABLE = new Table().left("topic", 14).left("result", 0);

    /** A measurement at the start and at the end of the test. */
    record Growth<T>(T before, T after) {}

    @Override
    public SoakVerdict verdict() {
        return failures().isEmpty() ? SoakVerdict.PASSED : SoakVerdict.FAILED;
    }

    /** Returns one message per failed check. */
    public List<String> failures() {
        List<String> failures = new ArrayList<>(history.violations());
        failures.addAll(faults.ended());
        long bound = settings.bound().toNanos();
        for (LeaderlessPeriod each : leaderlessPeriods) {
            if (each.quietNanos() > bound) {
                failures.add(String.format(
                        Locale.ROOT,
                        "no leader for %.3f s while no fault started or ended; the limit is %.3f s"
                                + " (between %.3f s and %.3f s of the run; previous leader: %s)",
                        each.quietNanos() / 1e9,
                        bound / 1e9,
                        (each.fromNanos() - startNanos) / 1e9,
                        (each.untilNanos() - startNanos) / 1e9,
                        each.reason()));
            }
        }
        if (!hasRecovered) {
            failures.add("at the end, " + candidateCount + " of " + settings.candidates()
                    + " candidates were in the queue; leader: "
                    + history.leader().orElse("none"));
        }
        if (process.isExcessive()) {
            failures.add("possible leak in the candidate process that was never killed: " + sizes());
        }
        if (servers.before().isPresent() && servers.after().isPresent()) {
            Footprint before = servers.before().get();
            Footprint after = servers.after().get();
            if (after.threads() > before.threads() + (long) MORE_THREADS * settings.servers()
                    || after.files() > before.files() + (long) MORE_FILES * settings.servers()) {
                failures.add("possible leak in the servers: " + before + ", then " + after);
            }
        }
        return failures;
    }

    private String sizes() {
        if (process.before().heapBytes() < 0) {
            return process.before().threads() + " threads in a sidecar, then "
                    + process.after().threads();
        }
        return String.format(
                Locale.ROOT,
                "%d threads, then %d; %.1f MB of heap after GC, then %.1f",
                process.before().threads(),
                process.after().threads(),
                process.before().heapBytes() / 1e6,
                process.after().heapBytes() / 1e6);
    }

    @Override
    public String text() {
        StringBuilder text = new StringBuilder();
        List<LeadershipPeriod> leaderships = history.leaderships();
        long changes =
                leaderlessPeriods.stream().filter(i -> !i.isSameCandidate()).count();
        line(text, "leaderships", "%d, including %d changes to another candidate", leaderships.size(), changes);
        line(
                text,
                "violations",
                "%d (overlapping leaders, or a decreasing fencing token)",
                history.violations().size());
        line(text, "without leader", "%s", longest());
        gaps().forEach((reason, millis) -> line(
                text,
                "",
                "%s: %d times, median %.0f ms, longest %.0f ms",
                reason,
                millis.size(),
                Statistics.of(millis).median(),
                Statistics.of(millis).max()));
        StringBuilder kinds = new StringBuilder();
        faults.counts()
                .forEach((kind, count) -> kinds.append(kinds.isEmpty() ? "" : ", ")
                        .append(count)
                        .append(' ')
                        .append(kind));
        line(text, "faults", "%s", kinds);
        line(text, "candidates", "%s", sizes());
        line(
                text,
                "servers",
                "%s",
                servers.before().isEmpty()
                        ? "not measured on this system"
                        : servers.before().get() + "; then "
                                + servers.after().map(Footprint::toString).orElse("?"));
        failures().forEach(failure -> text.append("FAILED: ").append(failure).append('\n'));
        return text.toString();
    }

    private static void line(StringBuilder text, String key, String form, Object... values) {
        text.append(TABLE.row(key, String.format(Locale.ROOT, form, values))).append('\n');
    }

    private String longest() {
        long longest = leaderlessPeriods.stream()
                .mapToLong(LeaderlessPeriod::nanos)
                .max()
                .orElse(0);
        long quiet = leaderlessPeriods.stream()
                .mapToLong(LeaderlessPeriod::quietNanos)
                .max()
                .orElse(0);
        return String.format(
                Locale.ROOT,
                "longest %.3f s; longest with no fault starting or ending %.3f s (limit %.3f s)",
                longest / 1e9,
                quiet / 1e9,
                settings.bound().toMillis() / 1e3);
    }

    /**
     * Returns the milliseconds without a leader, grouped by why the previous leadership ended. Excludes periods in which another
     * fault started or ended.
     */
    private Map<String, List<Double>> gaps() {
        Map<String, List<Double>> gaps = new TreeMap<>();
        for (LeaderlessPeriod each : leaderlessPeriods) {
            if (each.disturbances() == 0) {
                String reason = each.reason().isEmpty() ? "unknown reason" : each.reason();
                gaps.computeIfAbsent(reason, r -> new ArrayList<>()).add(each.nanos() / 1e6);
            }
        }
        return gaps;
    }
}
