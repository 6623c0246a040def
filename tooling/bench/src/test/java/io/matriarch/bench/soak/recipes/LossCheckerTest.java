package io.matriarch.bench.soak.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Shows that the checker can fail, on scripted leases in virtual time. The session timeout is 10 s, and the fault starts at 0. */
class LossCheckerTest {
    private static final Deployment LOCKS = new Deployment(Recipe.LOCK, 2);
    private static final long ON_VICTIM = 1;
    private static final long ELSEWHERE = 2;
    private static final long NEVER = Long.MAX_VALUE;

    private long nowMillis;
    private long starvedUntilMillis;

    private final StallClock clock = new StallClock() {
        @Override
        public Reading read() {
            return new Reading(nowMillis * 1_000_000, Math.min(nowMillis, starvedUntilMillis) * 1_000_000);
        }

        @Override
        public void sleep(Duration duration) {
            nowMillis += duration.toMillis();
        }
    };

    @Test
    void keptLeases_passAndAreCounted() throws Exception {
        starvedUntilMillis = NEVER;
        LossChecker checker = watch(hold(ON_VICTIM, NEVER), hold(ELSEWHERE, NEVER));
        assertThat(checker.outcome(LOCKS).verdict()).isEqualTo(Outcome.Verdict.WORKS);
        assertThat(checker.count(LOCKS)).isEqualTo(new LeaseCount(2, 1, 0));
    }

    @Test
    void lossOnAVictim_isAViolationWithItsTime() throws Exception {
        LossChecker checker = watch(hold(ON_VICTIM, 4400), hold(ELSEWHERE, NEVER));
        assertThat(checker.outcome(LOCKS).verdict()).isEqualTo(Outcome.Verdict.VIOLATION);
        assertThat(checker.outcome(LOCKS).detail()).contains("1 of 2", "victim", "/lock", "4.4 s");
    }

    @Test
    void lossOnAHealthyServer_atTheLastMoment_isAViolation() throws Exception {
        Outcome outcome = watch(hold(ELSEWHERE, 20_000)).outcome(LOCKS);
        assertThat(outcome.verdict()).isEqualTo(Outcome.Verdict.VIOLATION);
        assertThat(outcome.detail()).contains("healthy");
    }

    @Test
    void withoutAValidLeaseOnAVictim_nothingIsShown() throws Exception {
        LossChecker checker = watch(hold(ON_VICTIM, 0), hold(ELSEWHERE, NEVER));
        assertThat(checker.outcome(LOCKS).verdict()).isEqualTo(Outcome.Verdict.INCONCLUSIVE);
        assertThat(checker.count(LOCKS)).isEqualTo(new LeaseCount(1, 0, 0));
    }

    @Test
    void lossOfAStarvedHolder_isInconclusive() throws Exception {
        starvedUntilMillis = 3000;
        assertThat(watch(hold(ON_VICTIM, 4400)).outcome(LOCKS).verdict()).isEqualTo(Outcome.Verdict.INCONCLUSIVE);
    }

    @Test
    void starvation_doesNotExcuseALaterLoss() throws Exception {
        starvedUntilMillis = 3000;
        Outcome outcome = watch(hold(ON_VICTIM, 4400), hold(ELSEWHERE, 6000)).outcome(LOCKS);
        assertThat(outcome.verdict()).isEqualTo(Outcome.Verdict.VIOLATION);
        assertThat(outcome.detail()).contains("2 of 2", "6.0 s");
    }

    @Test
    void deployments_areJudgedSeparately() throws Exception {
        Deployment jobs = new Deployment(Recipe.JOB, 1);
        LossChecker checker =
                watch(hold(ON_VICTIM, 4400), new LossChecker.Hold(jobs, 1, "/job", ON_VICTIM, () -> true));
        assertThat(checker.outcome(jobs).verdict()).isEqualTo(Outcome.Verdict.WORKS);
        assertThat(checker.count(jobs)).isEqualTo(new LeaseCount(1, 1, 0));
    }

    private LossChecker.Hold hold(long sessionId, long endMillis) {
        return new LossChecker.Hold(LOCKS, 1, "/lock", sessionId, () -> nowMillis < endMillis);
    }

    private LossChecker watch(LossChecker.Hold... holds) throws InterruptedException {
        LossChecker checker = new LossChecker(clock, Duration.ofSeconds(10), List.of(holds), Set.of(ON_VICTIM));
        checker.watch(Duration.ofSeconds(20));
        return checker;
    }
}
