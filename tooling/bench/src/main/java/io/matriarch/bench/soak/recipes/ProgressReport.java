package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.summary.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The results of a run.
 *
 * @param notApplicable the faults that the servers cannot have, with the reason
 */
record ProgressReport(ProgressSettings settings, List<CaseResult> results, Map<Fault, String> notApplicable) {
    List<CaseResult> with(Outcome.Verdict verdict) {
        return results.stream()
                .filter(result -> result.outcome().verdict() == verdict)
                .toList();
    }

    /** Returns 1 after a violation, 3 if a case is inconclusive or none has run, and 0 otherwise. */
    int exitCode() {
        if (!with(Outcome.Verdict.VIOLATION).isEmpty()) {
            return 1;
        }
        return results.isEmpty() || !with(Outcome.Verdict.INCONCLUSIVE).isEmpty() ? 3 : 0;
    }

    String text() {
        StringBuilder text = new StringBuilder();
        if (!results.isEmpty()) {
            text.append("Seconds from the end of the fault until the recipe worked again, in the slowest case:\n\n");
            appendTable(text);
            appendDeletedKinds(text);
        }
        notApplicable.forEach((fault, why) -> text.append("not applicable: " + fault + ": " + why + "\n"));
        for (CaseResult result : results) {
            if (!result.outcome().isPass()) {
                text.append(result + "\n  repeat with: " + command(result) + "\n");
            }
        }
        return text + "cases: " + results.size() + ", working: "
                + with(Outcome.Verdict.WORKS).size() + ", reporting: "
                + with(Outcome.Verdict.REPORTS).size() + ", inconclusive: "
                + with(Outcome.Verdict.INCONCLUSIVE).size() + ", violations: "
                + with(Outcome.Verdict.VIOLATION).size() + "\n";
    }

    private void appendTable(StringBuilder text) {
        List<Fault> faults = results.stream().map(CaseResult::fault).distinct().toList();
        Table table = new Table().left("", 17);
        for (Fault fault : faults) {
            table = table.right(fault.toString(), "reports".length());
        }
        text.append(table.header()).append('\n');
        for (Recipe recipe : Recipe.values()) {
            List<CaseResult> row = resultsOf(recipe);
            if (!row.isEmpty()) {
                List<String> cells = new ArrayList<>(List.of(recipe.toString()));
                faults.forEach(fault -> cells.add(cell(row, fault)));
                text.append(table.row(cells.toArray())).append('\n');
            }
        }
        text.append('\n');
    }

    private static String cell(List<CaseResult> row, Fault fault) {
        return row.stream()
                .filter(result -> result.fault() == fault)
                .map(CaseResult::outcome)
                .max(Comparator.comparing(Outcome::verdict).thenComparing(Outcome::took))
                .map(worst -> switch (worst.verdict()) {
                    case WORKS -> Outcome.seconds(worst.took());
                    case REPORTS -> "reports";
                    case INCONCLUSIVE -> "?";
                    case VIOLATION -> "FAILED";
                })
                .orElse("-");
    }

    private void appendDeletedKinds(StringBuilder text) {
        for (Recipe recipe : Recipe.values()) {
            Set<String> kinds = new TreeSet<>();
            resultsOf(recipe).forEach(result -> kinds.add(result.znode()));
            kinds.remove("");
            if (!kinds.isEmpty()) {
                text.append("znodes of " + recipe + ": " + String.join(" ", kinds) + "\n");
            }
        }
    }

    private List<CaseResult> resultsOf(Recipe recipe) {
        return results.stream()
                .filter(result -> result.deployment().recipe() == recipe)
                .toList();
    }

    private String command(CaseResult result) {
        return "bin/matriarch soak recipes --seed " + settings.seed() + " --flavor "
                + settings.flavor().name().toLowerCase(Locale.ROOT) + " --session-timeout "
                + settings.timeout().toMillis() + " --faults " + result.fault() + " --recipes "
                + result.deployment().recipe() + " --instances "
                + result.deployment().instances()
                + (result.znode().isEmpty() ? "" : " --znode '" + result.znode() + "'");
    }
}
