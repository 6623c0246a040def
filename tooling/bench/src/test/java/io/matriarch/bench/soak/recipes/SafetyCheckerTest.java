package io.matriarch.bench.soak.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class SafetyCheckerTest {
    private long nowNanos;
    private final SafetyChecker checker = new SafetyChecker(() -> nowNanos);

    @Test
    void leasesInTurnOrOnOtherResources_areSafe() {
        grant("a", 1, 1, 10).set(false);
        grant("a", 1, 1, 10); // a leader that reconnects leads again with its token
        grant("a", 1, 1, 10).set(false); // each run of a job reports the same lease
        grant("a", 2, 1, 11);
        grant("b", 1, 1, 5);
        assertThat(checker.violations()).isEmpty();
    }

    @Test
    void twoValidLeases_violate() {
        grant("a", 1, 1, 10);
        grant("a", 2, 1, 11);
        assertThat(checker.violations()).singleElement().asString().contains("[1, 2]");
    }

    @Test
    void overlap_isExcusedOnlyForTheGivenTime() {
        checker.excuseOverlapFor(Duration.ofNanos(100));
        grant("a", 1, 1, 10);
        grant("a", 2, 1, 11).set(false);
        assertThat(checker.violations()).isEmpty();
        nowNanos = 100;
        grant("a", 3, 1, 12);
        assertThat(checker.violations()).singleElement().asString().contains("[1, 3]");
    }

    @Test
    void onePermitTooMany_violates() {
        grant("a", 1, 0.5, SafetyChecker.NO_TOKEN);
        grant("a", 2, 0.5, SafetyChecker.NO_TOKEN);
        assertThat(checker.violations()).isEmpty();
        grant("a", 3, 0.5, SafetyChecker.NO_TOKEN);
        assertThat(checker.violations()).hasSize(1);
    }

    @Test
    void fallingToken_violatesEvenAfterDataLossUnlessExcused() {
        checker.excuseDataLoss();
        grant("a", 1, 1, 0x20).set(false);
        grant("a", 1, 1, 0x10).set(false);
        checker.excuseFallingTokens();
        grant("a", 1, 1, 0x5);
        assertThat(checker.violations()).singleElement().asString().contains("0x20", "0x10");
    }

    @Test
    void fallingTokenWithoutALease_violates() {
        checker.fenced("deliveries", 0x20);
        checker.fenced("deliveries", 0x21);
        checker.fenced("deliveries", 0x10);
        assertThat(checker.violations()).singleElement().asString().contains("0x21", "0x10");
    }

    @Test
    void repeatedEvent_violatesUnlessDataWasLost() {
        checker.once("run 1");
        checker.once("run 2");
        checker.once("run 1");
        checker.excuseDataLoss();
        checker.once("run 2");
        assertThat(checker.violations()).containsExactly("run 1 twice");
    }

    @Test
    void barrier_needsEveryPartyInEachRound() {
        long first = checker.entering(1);
        checker.passed(2, checker.entering(2), 2);
        checker.left(2);
        checker.passed(1, first, 2); // a slow party learns of the opening after the other has left
        checker.left(1);
        assertThat(checker.violations()).isEmpty();
        checker.passed(1, checker.entering(1), 2);
        assertThat(checker.violations()).singleElement().asString().contains("without instance 2");
    }

    private AtomicBoolean grant(String resource, int instance, double share, long token) {
        AtomicBoolean isValid = new AtomicBoolean(true);
        checker.granted(new SafetyChecker.Grant(resource, instance, share, token, isValid::get));
        return isValid;
    }
}
