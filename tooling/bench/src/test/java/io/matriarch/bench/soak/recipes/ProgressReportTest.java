package io.matriarch.bench.soak.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.SoakRun;
import io.matriarch.harness.ensemble.Flavor;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressReportTest {
    private static final ProgressSettings SETTINGS =
            new ProgressSettings(new SoakRun(7, Path.of("unused")), Flavor.APACHE, 3, Duration.ofSeconds(6), null);

    @ParameterizedTest
    @CsvSource({"WORKS, 0, 2.5", "REPORTS, 0, reports", "INCONCLUSIVE, 3, ?", "VIOLATION, 1, FAILED"})
    void worstCase_decidesTheCellAndTheExitCode(Outcome.Verdict verdict, int exitCode, String cell) {
        ProgressReport report = report(List.of(result(1, Outcome.Verdict.WORKS, 1000), result(2, verdict, 2500)));
        assertThat(report.verdict().exitCode()).isEqualTo(exitCode);
        assertThat(report.text()).containsPattern("\njob +" + Pattern.quote(cell) + "\n");
    }

    @Test
    void violation_namesTheCommandThatRepeatsIt() {
        ProgressReport report = report(List.of(result(5, Outcome.Verdict.VIOLATION, 0)));
        assertThat(report.text())
                .contains(
                        "--seed 7",
                        "--flavor apache",
                        "--faults delete-znode --recipes job --instances 5 --znode 'runs'");
    }

    @Test
    void faultThatZooKeeperDoesNotHave_isNamedAndIsNoPass() throws Exception {
        ProgressReport report = new ProgressRun(SETTINGS, 1, 1, line -> {})
                .run(Map.of(Fault.RESTORE, List.of(new Deployment(Recipe.JOB, 1))));
        assertThat(report.text()).contains("not applicable: restore");
        assertThat(report.verdict().exitCode()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"FREEZE_LEADER, JOB, ZooKeeper", "FREEZE_FOLLOWER, COUNTER, recipes", "EMPTY, CURATOR_LATCH, recipes"})
    void caseWithoutAnInvariant_isNotRun(Fault fault, Recipe recipe, String reason) throws Exception {
        ProgressReport report =
                new ProgressRun(SETTINGS, 1, 1, line -> {}).run(Map.of(fault, List.of(new Deployment(recipe, 1))));
        assertThat(report.text()).contains("not applicable: " + fault, reason);
    }

    @ParameterizedTest
    @CsvSource({"LOCK, 1", "CURATOR_LATCH, 0"})
    void lostLeases_areCounted_andFailExceptForCurator(Recipe recipe, int exitCode) {
        Outcome lost = new Outcome(Outcome.Verdict.VIOLATION, Duration.ZERO, "");
        List<CaseResult> results = List.of(
                new CaseResult(Fault.KILL_FOLLOWER, new Deployment(recipe, 2), "", lost, new LeaseCount(2, 1, 1)),
                new CaseResult(Fault.KILL_FOLLOWER, new Deployment(recipe, 5), "", lost, new LeaseCount(5, 3, 2)));
        ProgressReport report = report(results);
        assertThat(report.verdict().exitCode()).isEqualTo(exitCode);
        assertThat(report.text()).contains("3/7 (4)", "lost 3 of 7");
        assertThat(report.text().contains("VIOLATION")).isEqualTo(exitCode == 1);
    }

    @Test
    void lossInAnInconclusiveAttempt_staysInTheReport() {
        Deployment job = new Deployment(Recipe.JOB, 1);
        Outcome kept = new Outcome(Outcome.Verdict.WORKS, Duration.ZERO, "");
        CaseResult first =
                new CaseResult(Fault.KILL_LEADER, job, "", Outcome.inconclusive(""), new LeaseCount(1, 1, 1));
        CaseResult second = new CaseResult(Fault.KILL_LEADER, job, "", kept, new LeaseCount(1, 1, 0));
        ProgressReport report = report(List.of(first.followedBy(second)));
        assertThat(report.verdict().exitCode()).isZero();
        assertThat(report.text()).contains("lost 1 of 2");
    }

    @Test
    void trialsWithoutTime_areCountedAndDoNotChangeTheVerdict() {
        List<CaseResult> results = List.of(result(1, Outcome.Verdict.WORKS, 0));
        List<Fault> notStarted = List.of(Fault.DELETE_ZNODE, Fault.DELETE_ZNODE, Fault.EMPTY);
        ProgressReport report = new ProgressReport(SETTINGS, results, Map.of(), 1, notStarted);
        assertThat(report.verdict().exitCode()).isZero();
        assertThat(report.text()).contains("[empty, delete-znode]", "\ntrials: 1 of at least 4\n", "inconclusive: 0");
        assertThat(report(results).text()).contains("\ntrials: 1 of 1\n").doesNotContain("no time");
    }

    @Test
    void runWithoutTime_startsNoTrialAndIsNoPass() throws Exception {
        List<Deployment> job = List.of(new Deployment(Recipe.JOB, 1));
        ProgressReport report = new ProgressRun(SETTINGS, 1, 1, line -> {})
                .run(Map.of(Fault.EMPTY, job, Fault.DELETE_ZNODE, job, Fault.RESTORE, job), Duration.ZERO);
        assertThat(report.text()).contains("trials: 0 of at least 2");
        assertThat(report.verdict().exitCode()).isEqualTo(3);
    }

    private static ProgressReport report(List<CaseResult> results) {
        return new ProgressReport(SETTINGS, results, Map.of(), 1, List.of());
    }

    private static CaseResult result(int instances, Outcome.Verdict verdict, long millis) {
        return new CaseResult(
                Fault.DELETE_ZNODE,
                new Deployment(Recipe.JOB, instances),
                "runs",
                new Outcome(verdict, Duration.ofMillis(millis), ""));
    }
}
