package io.matriarch.bench.soak.recipes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SafetyCheckerTest {
    private final SafetyChecker checker = new SafetyChecker();

    @Test
    void fallingToken_violatesEvenAfterDataLoss() {
        checker.excuseDataLoss();
        checker.leases.fenced("a", 0x20);
        checker.leases.fenced("a", 0x10);

        assertThat(checker.violations()).singleElement().asString().contains("0x20", "0x10");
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
}
