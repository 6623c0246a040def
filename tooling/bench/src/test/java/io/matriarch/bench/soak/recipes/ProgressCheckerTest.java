package io.matriarch.bench.soak.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Shows that the checker can fail, on scripted subjects in virtual time. The session timeout is 6 s, and the fault ends at 0. */
class ProgressCheckerTest {
    private static final Health WELL = new Health("instance 1", Map.of(), Set.of(), Set.of());
    private static final Health DATA_LOST = reporting(Health.DATA_LOST);

    private long nowMillis;
    private long stalledMillis;

    /** The starved part of each sleep, in percent. */
    private int starvation;

    private long pauseAtMillis = Long.MAX_VALUE;
    private boolean isRollCall;
    private BooleanSupplier works = () -> true;
    private Supplier<List<Health>> health = () -> List.of(WELL, WELL);

    private final StallClock clock = new StallClock() {
        @Override
        public Reading read() {
            return new Reading(nowMillis * 1_000_000, stalledMillis * 1_000_000);
        }

        @Override
        public void sleep(Duration duration) {
            long millis = Math.max(0, duration.toMillis());
            nowMillis += millis;
            stalledMillis += millis * starvation / 100;
            if (nowMillis >= pauseAtMillis) {
                pauseAtMillis = Long.MAX_VALUE;
                nowMillis += 4000;
                stalledMillis += 4000;
            }
        }
    };

    private final ProgressChecker.Subject subject = new ProgressChecker.Subject() {
        @Override
        public void challenge(boolean isForAll) {
            isRollCall = isForAll;
        }

        @Override
        public List<String> missing() {
            return works.getAsBoolean() ? List.of() : List.of("no work");
        }

        @Override
        public List<Health> health() {
            return health.get();
        }
    };

    private final ProgressChecker checker = new ProgressChecker(clock, Duration.ofSeconds(6));

    @Test
    void recipeThatWorksJustInTime_passes() throws Exception {
        works = () -> nowMillis >= 6000;
        assertThat(check(null)).isEqualTo(new Outcome(Outcome.Verdict.WORKS, Duration.ofSeconds(6), ""));
    }

    @Test
    void recipeThatIsLate_violates() throws Exception {
        works = () -> nowMillis >= 6200;
        assertViolation(check(null), "no work (resolved at 6.2 s)");
    }

    @Test
    void recipeThatIsStuck_violates() throws Exception {
        works = () -> false;
        assertViolation(check(null), "no work (not resolved");
    }

    @Test
    void recipeThatStopsAgain_violates() throws Exception {
        works = () -> nowMillis < 5000;
        assertViolation(check(null), "roll call");
    }

    @Test
    void standbyThatNeverTakesOver_violates() throws Exception {
        works = () -> !isRollCall;
        assertViolation(check(null), "roll call");
    }

    @Test
    void problemThatOutlivesTheFault_violates() throws Exception {
        health = () -> List.of(WELL, reporting(Health.UNREACHABLE));
        assertViolation(check(null), "still reports [unreachable]");
    }

    @Test
    void gaugeThatOutlivesItsProblem_violates() throws Exception {
        health = () -> List.of(new Health("instance 1", Map.of(), Set.of(), Set.of("failing")));
        assertViolation(check(null), "still reports [failing]");
    }

    @Test
    void reportOfEveryInstance_passesIfTheFaultJustifiesIt() throws Exception {
        works = () -> false;
        health = () -> List.of(DATA_LOST, DATA_LOST);
        assertThat(check(Health.DATA_LOST).verdict()).isEqualTo(Outcome.Verdict.REPORTS);
        assertViolation(check(null), "no work");
    }

    @Test
    void incompleteReport_violates() throws Exception {
        works = () -> false;
        Set<String> cause = Set.of(Health.DATA_LOST);
        Map<Health, String> gaps = Map.of(
                WELL,
                "does not report data_lost",
                reporting(Health.UNREACHABLE),
                "but {unreachable",
                new Health("instance 2", DATA_LOST.problems(), Set.of(), cause),
                "no warning",
                new Health("instance 2", DATA_LOST.problems(), cause, Set.of()),
                "no metric");
        for (Map.Entry<Health, String> gap : gaps.entrySet()) {
            health = () -> List.of(DATA_LOST, gap.getKey());
            assertViolation(check(Health.DATA_LOST), gap.getValue());
        }
    }

    @Test
    void silenceDuringAnOutage_violates() throws Exception {
        assertViolation(checker.checkOutageReport(subject), "does not report unreachable");
        health = () -> List.of(reporting(Health.UNREACHABLE));
        assertThat(checker.checkOutageReport(subject).isPass()).isTrue();
    }

    @Test
    void latenessThatStarvationExplains_isNeitherPassNorViolation() throws Exception {
        starvation = 50;
        works = () -> nowMillis >= 9000;
        assertThat(check(null).verdict()).isEqualTo(Outcome.Verdict.INCONCLUSIVE);
    }

    @Test
    void longPause_startsTheBudgetAgainButIsNoPass() throws Exception {
        pauseAtMillis = 5000;
        works = () -> nowMillis >= 14_000;
        assertThat(check(null).verdict()).isEqualTo(Outcome.Verdict.INCONCLUSIVE);
    }

    @Test
    void starvation_doesNotHideAStuckRecipe() throws Exception {
        starvation = 80;
        works = () -> false;
        assertViolation(check(null), "no work");
    }

    @Test
    void endlessPauses_doNotHideAStuckRecipe() throws Exception {
        works = () -> {
            assertThat(nowMillis).as("the checker gives up").isLessThan(3_600_000);
            pauseAtMillis = nowMillis;
            return false;
        };
        assertViolation(check(null), "no work");
    }

    private Outcome check(@Nullable String justifiedCause) throws InterruptedException {
        return checker.check(subject, clock.read(), justifiedCause);
    }

    private static void assertViolation(Outcome outcome, String fact) {
        assertThat(outcome.verdict()).isEqualTo(Outcome.Verdict.VIOLATION);
        assertThat(outcome.detail()).contains(fact);
    }

    private static Health reporting(String cause) {
        return new Health("instance 2", Map.of(cause, "why"), Set.of(cause), Set.of(cause));
    }
}
