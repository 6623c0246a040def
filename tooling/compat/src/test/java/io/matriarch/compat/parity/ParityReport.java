package io.matriarch.compat.parity;

import io.matriarch.compat.parity.ParityComparison.Attempt;
import io.matriarch.compat.parity.ParityComparison.Judgment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the comparisons of one candidate with ZooKeeper. */
final class ParityReport {
    private static final String COUNTS = "%9s %5s %11s %7s %12s";

    private final String product;
    private final List<ParityComparison> comparisons;

    ParityReport(ResultLog results, String product, int maxAttempts) {
        this.product = product;
        comparisons = results.all().stream()
                .filter(result -> result.product().equals(product))
                .map(TrialResult::sequence)
                .distinct()
                .map(sequence -> results.comparison(sequence, product, maxAttempts))
                .filter(comparison -> !comparison.attempts().isEmpty())
                .toList();
    }

    List<ParityComparison> comparisons() {
        return comparisons;
    }

    /** Returns the judgment of a sequence, and the values of each outcome that exceeded its limit in any attempt. */
    static String describe(ParityComparison comparison) {
        TrialResult first = first(comparison).candidate();
        List<String> lines = new ArrayList<>();
        lines.add(first.name() + " " + first.product() + " " + comparison.judgment() + "  " + first.sequence());
        for (UserOutcome outcome : UserOutcome.values()) {
            if (comparison.attempts().stream().anyMatch(attempt -> attempt.exceeds(outcome))) {
                lines.add("    " + outcome.label() + " ("
                        + comparison.judgment(outcome).name().toLowerCase(Locale.ROOT) + "): "
                        + comparison.attempts().stream()
                                .filter(Attempt::hasValues)
                                .map(attempt -> describe(attempt, outcome))
                                .collect(Collectors.joining("; ")));
            }
        }
        if (!comparison.attempts().stream().allMatch(Attempt::hasValues)) {
            lines.add("    a trial has no result; see its " + Timeline.FILE);
        }
        if (comparison.judgment() != Judgment.PASSED) {
            lines.add("    logs: " + Path.of(first.logs()).getParent());
        }
        return String.join("\n", lines);
    }

    private static String describe(Attempt attempt, UserOutcome outcome) {
        ParityComparison.ValuePair pair = attempt.worstPair(outcome);
        return outcome.format(pair.candidate()) + " against " + outcome.format(pair.reference()) + pair.scope()
                + attempt.exemptions(outcome).stream()
                        .map(row -> ", excused by " + row.row())
                        .collect(Collectors.joining())
                + (attempt.decides(outcome) ? "" : ", starved");
    }

    String tables() {
        List<String> lines = new ArrayList<>();
        String counts = format(COUNTS, "sequences", "worse", "unconfirmed", "excused", "inconclusive");
        String byOutcome = "%-29s %-15s %s  %-21s %s";
        lines.add(format(byOutcome, "outcome", "tolerance", counts, "zookeeper median/max", product + " median/max"));
        for (UserOutcome outcome : UserOutcome.values()) {
            lines.add(format(
                    byOutcome,
                    outcome.label(),
                    outcome.tolerance(),
                    counts(comparisons.stream()
                            .map(comparison -> comparison.judgment(outcome))
                            .toList()),
                    spread(Attempt::reference, outcome),
                    spread(Attempt::candidate, outcome)));
        }
        lines.add(format("%n%-15s %s", "event", counts));
        for (EventKind kind : EnumSet.complementOf(EnumSet.copyOf(EventKind.MISTAKES))) {
            List<Judgment> judgments = comparisons.stream()
                    .filter(comparison ->
                            EventSequence.parse(first(comparison).candidate().sequence()).events().stream()
                                    .anyMatch(event -> event.kind() == kind))
                    .map(ParityComparison::judgment)
                    .toList();
            lines.add(format("%-15s %s", kind.label(), counts(judgments)));
        }
        lines.add("\nmean cost of a trial: zookeeper " + cost(Attempt::reference) + "; " + product + " "
                + cost(Attempt::candidate));
        List<Judgment> all =
                comparisons.stream().map(ParityComparison::judgment).toList();
        lines.add(all.size() + " sequences on " + product + ": "
                + Stream.of(Judgment.values())
                        .map(judgment -> Collections.frequency(all, judgment) + " "
                                + judgment.name().toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(", ")));
        return String.join("\n", lines);
    }

    private static String counts(List<Judgment> judgments) {
        return format(
                COUNTS,
                judgments.size(),
                Collections.frequency(judgments, Judgment.WORSE),
                Collections.frequency(judgments, Judgment.UNCONFIRMED),
                Collections.frequency(judgments, Judgment.EXCUSED),
                Collections.frequency(judgments, Judgment.INCONCLUSIVE));
    }

    private String spread(Function<Attempt, TrialResult> side, UserOutcome outcome) {
        double[] values = firstTrials(side)
                .mapToDouble(result -> result.value(outcome))
                .sorted()
                .toArray();
        return values.length == 0
                ? "-"
                : outcome.format(values[values.length / 2]) + " / " + outcome.format(values[values.length - 1]);
    }

    private String cost(Function<Attempt, TrialResult> side) {
        return format(
                "%.0f s with %.1f s of server CPU",
                firstTrials(side)
                        .mapToDouble(result -> result.cost().seconds())
                        .average()
                        .orElse(0),
                firstTrials(side)
                        .mapToDouble(result -> result.cost().serverCpuSeconds())
                        .average()
                        .orElse(0));
    }

    /** Later attempts would give more weight to the sequences with differences. */
    private Stream<TrialResult> firstTrials(Function<Attempt, TrialResult> side) {
        return comparisons.stream()
                .map(ParityReport::first)
                .filter(Attempt::hasValues)
                .map(side);
    }

    private static Attempt first(ParityComparison comparison) {
        return comparison.attempts().get(0);
    }

    private static String format(String pattern, Object... values) {
        return String.format(Locale.ROOT, pattern, values);
    }
}
