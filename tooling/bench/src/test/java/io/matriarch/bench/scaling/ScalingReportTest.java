package io.matriarch.bench.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ScalingReportTest {
    private final StringWriter out = new StringWriter();
    private final ScalingReport report = new ScalingReport(new PrintWriter(out));
    private final Row row = RecipeWorkloads.ALL.getFirst();
    private final RowOutcome timedOut = new RowOutcome.TimedOut(Duration.ofSeconds(30));

    private static RowOutcome measured(long operations, long millis) {
        return new RowOutcome.Measured(operations, new Cost(millis * 1_000_000, 3 * operations, operations), 9, 2048);
    }

    @Test
    void ratioAndGrowth_compareTheTimePerOperation() {
        report.print(row, 100, measured(100, 50), measured(100, 200));
        report.print(row, 1000, measured(1000, 1500), timedOut);

        assertThat(out.toString().replaceAll(" +", " ").lines())
                .containsExactly(
                        "elections 100 Matriarch 50 2000.0 3.000 1.000 9 2 4.00",
                        "elections 100 Curator 200 500.0 3.000 1.000 9 2",
                        "elections 1000 Matriarch 1500 666.7 3.000 1.000 9 2 - 3.00",
                        "elections 1000 Curator exceeded the time limit of 30.0 s");
        assertThat(report.isSuccessful()).isTrue();
    }

    @Test
    void ownTimeout_failsTheRun() {
        report.print(row, 100, timedOut, measured(100, 200));

        assertThat(report.isSuccessful()).isFalse();
    }

    @Test
    void wrongResult_failsTheRun() {
        report.print(row, 100, measured(100, 50), new RowOutcome.Failed("an item was lost"));

        assertThat(out.toString()).contains("FAILED: an item was lost");
        assertThat(report.isSuccessful()).isFalse();
    }
}
