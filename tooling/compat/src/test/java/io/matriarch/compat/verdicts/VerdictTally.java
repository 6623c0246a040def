package io.matriarch.compat.verdicts;

import io.matriarch.compat.parity.Mistake;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The counts of a run. The table shows whether each command had the chance to give each verdict. */
final class VerdictTally {
    private static final int EXIT_CODES = 3;

    private final Map<ReportingCommand, int[]> calls = new EnumMap<>(ReportingCommand.class);
    private final Set<Mistake> mistakes = EnumSet.noneOf(Mistake.class);
    private int verdicts;
    private int contradicted;
    private int stops;
    private int sequences;
    private int inconclusive;

    void addVerdict(CommandResult result) {
        verdicts++;
        calls.computeIfAbsent(result.command(), _ -> new int[EXIT_CODES])[
                Math.clamp(result.exitCode(), 0, EXIT_CODES - 1)]++;
    }

    void addMistakes(Set<Mistake> checked) {
        mistakes.addAll(checked);
    }

    void addContradiction() {
        contradicted++;
    }

    void addStop() {
        stops++;
    }

    void addSequence(boolean isConclusive) {
        sequences++;
        inconclusive += isConclusive ? 0 : 1;
    }

    int contradictions() {
        return contradicted;
    }

    /** Returns 1 after a contradiction, 3 if nothing was judged or a sequence could not be run, and otherwise 0. */
    int exitCode() {
        return contradicted > 0 ? 1 : inconclusive > 0 || verdicts == 0 ? 3 : 0;
    }

    @Override
    public String toString() {
        String row = "%-58s %7s %7s %7s%n";
        StringBuilder text =
                new StringBuilder(String.format(Locale.ROOT, row, "command", "exit 0", "exit 1", "exit 2"));
        calls.forEach((command, counts) ->
                text.append(String.format(Locale.ROOT, row, command.template(), counts[0], counts[1], counts[2])));
        text.append("mistakes: " + mistakes.size() + " of " + Mistake.values().length + " " + mistakes + "\n");
        return text
                + (verdicts + " verdicts checked, " + contradicted + " contradicted; " + stops
                        + " approved stops tried; " + sequences + " sequences, " + inconclusive + " inconclusive");
    }
}
