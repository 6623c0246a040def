package io.matriarch.compat.overload;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RejectedException;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@VerifyTier
class OverloadReportTest {
    private static final Outcome REJECTED = Outcome.of(new RejectedException(OpCode.CREATE, ErrorCode.BAD_ARGUMENTS));

    @Test
    void aRejectionFailsOnlyWhereTheControlServes(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("results.jsonl");
        result(Outcome.SERVED, true, 0, 0).appendTo(file);
        SeedResult rejected = result(REJECTED, true, 0, 0);

        assertThat(exitCode(rejected, SeedResult.read(file))).isEqualTo(1);
        assertThat(exitCode(rejected, List.of(rejected))).isZero();
        assertThat(exitCode(rejected, List.of(result(Outcome.SERVED, false, 0, 0))))
                .isZero();
    }

    @Test
    void aMissingOrStarvedControlDecidesNothing() {
        SeedResult rejected = result(REJECTED, true, 0, 0);

        assertThat(exitCode(rejected, List.of())).isEqualTo(3);
        assertThat(exitCode(rejected, List.of(result(Outcome.SERVED, false, 20_000, 90))))
                .isEqualTo(3);
    }

    @Test
    void aLateResponseFails() {
        assertThat(exitCode(result(Outcome.SERVED, true, 2000, 0), List.of())).isZero();
        assertThat(exitCode(result(Outcome.SERVED, true, 2001, 0), List.of())).isEqualTo(1);
        assertThat(exitCode(result(Outcome.SERVED, true, 3000, 50), List.of())).isEqualTo(3);
        assertThat(exitCode(result(Outcome.SERVED, true, 5000, 50), List.of())).isEqualTo(1);
    }

    @Test
    void aBurstBeyondTheStatedLimitExcusesOnlyTheLatency() {
        long above = firstSeed(events -> events > EventBurst.MAX_TIMELY_EVENTS);
        long below = firstSeed(events -> events > 500_000 && events <= EventBurst.MAX_TIMELY_EVENTS);

        assertThat(exitCode(result(above, Outcome.SERVED, true, 2001, 0), List.of()))
                .isZero();
        assertThat(exitCode(result(above, Outcome.failed("missed an event"), true, 0, 0), List.of()))
                .isEqualTo(1);
        assertThat(exitCode(result(below, Outcome.SERVED, true, 2001, 0), List.of()))
                .isEqualTo(1);
    }

    @Test
    void aLargeCloseMayBlockAsLongAsOnZooKeeper(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("results.jsonl");
        close(4000, 0, close(4000, 0, null)).appendTo(file);

        assertThat(exitCode(SeedResult.read(file).get(0), List.of())).isZero();
        assertThat(exitCode(close(2000, 0, null), List.of())).isZero();
        assertThat(exitCode(close(4001, 0, close(4000, 0, null)), List.of())).isEqualTo(1);
    }

    @Test
    void aLargeCloseNeedsACompleteControlAndAnIdleMachine() {
        SeedResult died = result(Outcome.failed("exited"), true, 0, 0).with(new LargeClose(300_000, 9000, null));

        assertThat(exitCode(close(4000, 0, null), List.of())).isEqualTo(3);
        assertThat(exitCode(close(4000, 0, died), List.of())).isEqualTo(3);
        assertThat(exitCode(close(4000, 0, close(5000, 50, null)), List.of())).isEqualTo(3);
        assertThat(exitCode(close(5000, 50, close(4000, 0, null)), List.of())).isEqualTo(3);
    }

    @Test
    void aLargeCloseExcusesNoOtherDelay() {
        LargeClose excused = new LargeClose(300_000, 4000, close(5000, 0, null));

        assertThat(exitCode(result(Outcome.SERVED, true, 2001, 0).with(excused), List.of()))
                .isEqualTo(1);
    }

    private static long firstSeed(IntPredicate hasEvents) {
        return LongStream.range(1, 10_000)
                .filter(seed -> hasEvents.test(Scenario.of(seed).burstEvents()))
                .findFirst()
                .orElseThrow();
    }

    private static SeedResult close(long blockedMillis, long otherCpuPercent, @Nullable SeedResult control) {
        return result(Outcome.SERVED, true, 0, otherCpuPercent).with(new LargeClose(300_000, blockedMillis, control));
    }

    private static int exitCode(SeedResult result, List<SeedResult> controls) {
        OverloadReport report = new OverloadReport(line -> {}, controls);
        report.add(result);
        return report.finish();
    }

    private static SeedResult result(Outcome outcome, boolean completedLoad, long latencyMillis, long otherCpuPercent) {
        return result(1, outcome, completedLoad, latencyMillis, otherCpuPercent);
    }

    private static SeedResult result(
            long seed, Outcome outcome, boolean completedLoad, long latencyMillis, long otherCpuPercent) {
        return new SeedResult(
                seed,
                1,
                Scenario.of(seed).toString(),
                completedLoad,
                Map.of("client", outcome),
                Map.of(),
                new SeedResult.Timing(0, latencyMillis, "write", 0, 0, 0, otherCpuPercent),
                null);
    }
}
