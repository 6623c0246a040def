package io.matriarch.core.zab.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.ServerId;
import org.junit.jupiter.api.Test;

/** ZAB-21: the voters that a server can confirm as new. */
class NewcomersTest {
    private static final ServerId VOTER = new ServerId(2);

    private final Newcomers newcomers = new Newcomers();

    @Test
    void aVoterWithoutAnIncarnationIsNewOnlyUntilThereIsALeader() {
        newcomers.beginHistory();
        newcomers.heardAnonymous(VOTER);
        assertThat(newcomers.contains(VOTER)).isTrue();
        newcomers.serving();
        assertThat(newcomers.contains(VOTER)).isFalse();
    }

    @Test
    void aMemberOfTheFormerHistoryIsNewToTheNextOne() {
        newcomers.beginHistory();
        newcomers.heardAnonymous(VOTER);
        newcomers.heard(VOTER, 7);
        newcomers.heard(VOTER, 8);
        assertThat(newcomers.contains(VOTER)).isFalse();

        newcomers.beginHistory();
        newcomers.heard(VOTER, 8);
        newcomers.serving();
        assertThat(newcomers.contains(VOTER)).isTrue();
    }

    @Test
    void tooManyServersEndAllConfirmations() {
        newcomers.beginHistory();
        for (long sid = 100; sid < 10_000; sid++) {
            newcomers.heard(new ServerId(sid), 7);
        }
        assertThat(newcomers.contains(VOTER)).isFalse();
    }
}
