package io.matriarch.compat.parity;

import static io.matriarch.compat.parity.SampleResult.attempt;
import static io.matriarch.compat.parity.SampleResult.result;
import static io.matriarch.compat.parity.UserOutcome.LOST_WRITES;
import static io.matriarch.compat.parity.UserOutcome.NO_WRITES;
import static io.matriarch.compat.parity.UserOutcome.PEAK_MEMORY;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.parity.ParityComparison.Attempt;
import io.matriarch.compat.parity.ParityComparison.Judgment;
import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

@VerifyTier
class ParityComparisonTest {
    private final Attempt equal = attempt(result(NO_WRITES, 4), result(NO_WRITES, 4));
    private final Attempt slower = attempt(result(NO_WRITES, 4), result(NO_WRITES, 20));

    @ParameterizedTest
    @EnumSource
    void outcomeIsWorse_onlyBeyondItsTolerance(UserOutcome outcome) {
        double limit = outcome.limit(1);
        assertThat(once(attempt(result(outcome, 1), result(outcome, limit))).judgment())
                .isEqualTo(Judgment.PASSED);
        assertThat(once(attempt(result(outcome, 1), result(outcome, limit + 0.01)))
                        .outcomes(Judgment.WORSE))
                .containsExactly(outcome);
    }

    @Test
    void advantageInOneStep_doesNotHideAnotherStep() {
        Attempt attempt = attempt(
                new SampleResult().step(NO_WRITES, 20).step(NO_WRITES, 1),
                new SampleResult().step(NO_WRITES, 1).step(NO_WRITES, 9));
        assertThat(ParityReport.describe(once(attempt))).contains("WORSE", "9.0 s against 1.0 s in step 2");
    }

    @Test
    void stepThatZooKeeperDidNotReach_isNotCompared() {
        Attempt attempt = attempt(
                new SampleResult().step(NO_WRITES, 1),
                new SampleResult().step(NO_WRITES, 1).step(NO_WRITES, 9));
        assertThat(once(attempt).judgment()).isEqualTo(Judgment.PASSED);
    }

    @Test
    void difference_needsTwoOfThreeAttempts() {
        assertThat(ofThree(equal).needsAttempt()).isFalse();
        assertThat(ofThree(slower).needsAttempt()).isTrue();
        assertThat(ofThree(slower, equal).needsAttempt()).isTrue();
        assertThat(ofThree(slower, slower).needsAttempt()).isFalse();
        assertThat(ofThree(slower, equal, slower).judgment()).isEqualTo(Judgment.WORSE);
        assertThat(ofThree(slower, equal, equal).judgment()).isEqualTo(Judgment.UNCONFIRMED);
    }

    @Test
    void oneLossOfData_isWorseUnlessZooKeeperLosesDataToo() {
        Attempt loss = attempt(result(LOST_WRITES, 0), result(LOST_WRITES, 0.1));
        assertThat(ofThree(loss).needsAttempt()).isTrue();
        assertThat(ofThree(loss, equal, equal).judgment()).isEqualTo(Judgment.WORSE);
        assertThat(ofThree(loss, equal, attempt(result(LOST_WRITES, 50), result(LOST_WRITES, 0)))
                        .judgment())
                .isEqualTo(Judgment.UNCONFIRMED);
    }

    @Test
    void starvedAttempt_neitherPassesNorFailsOnTiming() {
        Attempt starved = attempt(result(NO_WRITES, 4).starved(), result(NO_WRITES, 4));
        assertThat(once(starved).judgment()).isEqualTo(Judgment.INCONCLUSIVE);
        assertThat(once(attempt(result(NO_WRITES, 4), result(NO_WRITES, 20).starved()))
                        .judgment())
                .isEqualTo(Judgment.INCONCLUSIVE);
        assertThat(once(attempt(
                                result(PEAK_MEMORY, 100),
                                result(PEAK_MEMORY, 300).starved()))
                        .judgment())
                .isEqualTo(Judgment.WORSE);
        assertThat(ofThree(starved, equal).judgment()).isEqualTo(Judgment.PASSED);
    }

    @Test
    void trialWithoutAResult_isInconclusive() {
        assertThat(once(attempt(result(NO_WRITES, 4), new SampleResult())).judgment())
                .isEqualTo(Judgment.INCONCLUSIVE);
    }

    @Test
    void resultsOfAnEarlierProcess_giveTheSameComparison(@TempDir Path directory) throws IOException {
        Attempt attempt = attempt(result(NO_WRITES, 4), result(NO_WRITES, 20));
        ResultLog log = new ResultLog(directory.resolve("results.jsonl"));
        log.add(attempt.reference());
        log.add(attempt.candidate());

        ResultLog read = new ResultLog(directory.resolve("results.jsonl"));
        assertThat(read.comparison(SampleResult.SEQUENCE, "matriarch", 1)).isEqualTo(once(attempt));
        assertThat(new ParityReport(read, "matriarch", 1).tables())
                .contains("1 sequences on matriarch", "1 worse", "20.0 s");
    }

    @Test
    void resumedRun_dropsAnIncompleteLine(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("results.jsonl");
        new ResultLog(file).add(equal.reference());
        Files.writeString(file, "{\"name\":\"see", StandardOpenOption.APPEND);

        ResultLog resumed = new ResultLog(file);
        resumed.resume(1);
        resumed.add(equal.candidate());
        assertThat(new ResultLog(file).all()).containsExactly(equal.reference(), equal.candidate());
    }

    @ParameterizedTest
    @CsvSource({"NO_WRITES, 1", "LOST_WRITES, 2", "STALE_READS_AT_LEADER, 2"})
    void resumedRun_repeatsAStarvedTrial_unlessItShowsWrongData(UserOutcome outcome, int kept, @TempDir Path directory)
            throws IOException {
        Attempt attempt = attempt(result(outcome, 0), result(outcome, 20).starved());
        ResultLog log = new ResultLog(directory.resolve("results.jsonl"));
        log.add(attempt.reference());
        log.add(attempt.candidate());

        log.resume(3);
        assertThat(new ResultLog(directory.resolve("results.jsonl")).all())
                .startsWith(attempt.reference())
                .hasSize(kept);
    }

    private static ParityComparison once(Attempt attempt) {
        return new ParityComparison(List.of(attempt), 1);
    }

    private static ParityComparison ofThree(Attempt... attempts) {
        return new ParityComparison(List.of(attempts), 3);
    }
}
