package io.matriarch.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LeadershipHistoryTest {
    private final LeadershipHistory history = new LeadershipHistory();

    @Test
    void twoThatLedAtOneMoment_areSeen_onceForEachPair() {
        history.leads("a/1", 10, 100, 200);
        history.leads("b/1", 11, 150, 160);
        history.leads("b/1", 11, 150, 170);
        assertThat(history.violations()).hasSize(1).first().asString().contains("a/1", "b/1", "overlapping leases");
    }

    @Test
    void wordThatArrivesLate_isAboutItsMoment() {
        history.leads("a/1", 10, 100, 200);
        history.leads("b/1", 11, 300, 310);
        history.leads("a/1", 10, 100, 290);

        assertThat(history.violations()).isEmpty();
    }

    @Test
    void wordThatArrivesLate_aboutAMomentAtWhichAnotherLed_isAnOverlap() {
        history.leads("a/1", 10, 100, 200);
        history.leads("b/1", 11, 300, 310);
        history.leads("a/1", 10, 100, 301);
        assertThat(history.violations()).hasSize(1);
    }

    @Test
    void laterLeaderOfALowerToken_isSeen_alsoIfItIsHeardOfFirst() {
        history.leads("b/1", 10, 300, 310);
        history.leads("a/1", 11, 100, 200);
        assertThat(history.violations()).hasSize(1).first().asString().contains("0xb (a/1) to 0xa (b/1)");
    }

    @Test
    void sameTokenAgain_isNoViolation() {
        history.leads("a/1", 10, 100, 200);
        history.leads("a/1", 10, 300, 310);
        assertThat(history.violations()).isEmpty();
    }

    @Test
    void sameTokenForAnotherCandidate_isAViolation() {
        history.leads("a/1", 10, 100, 200);
        history.leads("b/1", 10, 300, 310);

        assertThat(history.violations()).singleElement().asString().contains("fencing token");
    }

    @Test
    void leader_isWhoBeganLast_untilItsEndIsKnown() {
        assertThat(history.leader()).isEmpty();
        history.leads("a/1", 10, 100, 200);
        assertThat(history.leader()).contains("a/1");
        history.killed("a/", 250);
        assertThat(history.leader()).isEmpty();
        history.leads("b/1", 11, 300, 310);
        history.ceased("b/1", 300, 320, "it resigned");
        assertThat(history.leader()).isEmpty();
        assertThat(history.leaderships())
                .extracting(LeadershipPeriod::reason)
                .containsExactly(LeadershipPeriod.KILLED, "it resigned");
    }
}
