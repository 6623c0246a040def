package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.ScenarioReport;
import io.matriarch.bench.soak.framework.SoakVerdict;
import io.matriarch.bench.summary.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The results of a run.
 *
 * @param notApplicable the faults that the servers cannot have, with the reason
 * @param trials the number of trials that ran, including the repetitions of inconclusive cases
 * @param notStarted the fault of each known trial for which no time was left
 */
record ProgressReport(
        ProgressSettings settings,
        List<CaseResult> results,
        Map<Fault, String> notApplicable,
        int trials,
        List<Fault> notStarted)
        implements ScenarioReport {
    private List<CaseResult> judged() {
        return results.stream().filter(CaseResult::isJudged).toList();
    }

    List<CaseResult> with(Outcome.Verdict verdict) {
        return judged().stream()
                .filter(result -> result.outcome().verdict() == verdict)
                .toList();
    }

    /** A run is also inconclusive if no case has run. */
    @Override
    public SoakVerdict verdict() {
        if (!with(Outcome.Verdict.VIOLATION).isEmpty()) {
            return SoakVerdict.FAILED;
        }
        return results.isEmpty() || !with(Outcome.Verdict.INCONCLUSIVE).isEmpty()
                ? SoakVerdict.INCONCLUSIVE
                : SoakVerdict.PASSED;
    }

    @Override
    public String text() {
        StringBuilder text = new StringBuilder();
        if (!faults(false).isEmpty()) {
            text.append("Seconds from the end of the fault until the recipe worked again, in the slowest case:\n\n");
            appendTable(text, faults(false), ProgressReport::progressCell);
            appendDeletedKinds(text);
        }
        if (!faults(true).isEmpty()) {
            text.append("Leases lost/held (held through a victim) while a minority failed, in all attempts:\n\n");
            appendTable(text, faults(true), ProgressReport::lossCell);
            appendLeases(text, "Matriarch's recipes", judged());
            appendLeases(text, "Curator's LeaderLatch, for comparison", resultsOf(Recipe.CURATOR_LATCH));
        }
        notApplicable.forEach((fault, why) -> text.append("not applicable: " + fault + ": " + why + "\n"));
        if (!notStarted.isEmpty()) {
            text.append("no time left for trials of: " + new TreeSet<>(notStarted) + "\n");
        }
        for (CaseResult result : judged()) {
            if (!result.outcome().isPass()) {
                text.append(result + "\n  repeat with: " + command(result) + "\n");
            }
        }
        text.append("trials: " + trials + " of " + (notStarted.isEmpty() ? "" : "at least ")
                + (trials + notStarted.size()) + "\n");
        return text + "cases: " + judged().size() + ", working: "
                + with(Outcome.Verdict.WORKS).size() + ", reporting: "
                + with(Outcome.Verdict.REPORTS).size() + ", inconclusive: "
                + with(Outcome.Verdict.INCONCLUSIVE).size() + ", violations: "
                + with(Outcome.Verdict.VIOLATION).size() + "\n";
    }

    private List<Fault> faults(boolean ofMinority) {
        return results.stream()
                .map(CaseResult::fault)
                .filter(fault -> fault.strikesMinority() == ofMinority)
                .distinct()
                .sorted()
                .toList();
    }

    private void appendTable(StringBuilder text, List<Fault> faults, Function<List<CaseResult>, String> cell) {
        Table table = new Table().left("", 17);
        for (Fault fault : faults) {
            table = table.right(fault.toString(), "reports".length());
        }
        text.append(table.header()).append('\n');
        for (Recipe recipe : Recipe.values()) {
            List<CaseResult> row = resultsOf(recipe);
            if (row.stream().anyMatch(result -> faults.contains(result.fault()))) {
                List<String> cells = new ArrayList<>(List.of(recipe.toString()));
                faults.forEach(fault -> cells.add(cell.apply(
                        row.stream().filter(result -> result.fault() == fault).toList())));
                text.append(table.row(cells.toArray())).append('\n');
            }
        }
        text.append('\n');
    }

    private static LeaseCount leases(List<CaseResult> cases) {
        return cases.stream().map(CaseResult::leases).reduce(LeaseCount.NONE, LeaseCount::plus);
    }

    private static void appendLeases(StringBuilder text, String holders, List<CaseResult> cases) {
        LeaseCount count = leases(cases);
        if (count.held() > 0) {
            text.append(holders + ": lost " + count.lost() + " of " + count.held() + " leases; " + count.onVictims()
                    + " were held through a victim\n");
        }
    }

    private static String lossCell(List<CaseResult> cases) {
        return cases.isEmpty() ? "-" : leases(cases).toString();
    }

    private static String progressCell(List<CaseResult> cases) {
        return cases.stream()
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
        return "bin/matriarch soak recipes --seed " + settings.run().seed() + " --flavor "
                + settings.flavor().name().toLowerCase(Locale.ROOT) + " --servers " + settings.servers()
                + (result.fault().strikesMinority()
                        ? ""
                        : " --session-timeout " + settings.timeout().toMillis())
                + " --faults " + result.fault() + " --recipes "
                + result.deployment().recipe() + " --instances "
                + result.deployment().instances()
                + (result.znode().isEmpty() ? "" : " --znode '" + result.znode() + "'");
    }
}
