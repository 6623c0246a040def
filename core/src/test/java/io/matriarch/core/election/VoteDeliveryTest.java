package io.matriarch.core.election;

import static io.matriarch.core.election.ElectionFixture.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests replies and resends on the election port (ELECTION-2.3, ELECTION-2.4, ELECTION-F10). */
class VoteDeliveryTest {
    private static final Vote ONE = vote(1, 9, 1);
    private static final Vote TWO = vote(2, 9, 1);
    private static final Vote THREE = vote(3, 9, 1);
    private static final Vote FIVE = vote(5, 9, 1);

    @Test
    void aVoterReceivesTheRoundOfTheDecisionAndANonVoterTheCurrentRound() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE);
        Decision decision = new Decision(THREE, 7, DecisionRule.LEADER_WORD);
        Notification query = ElectionFixture.notification(PeerState.LOOKING, TWO, 3, Notification.VERSION);

        one.election.answer(new ServerId(2), query, PeerState.FOLLOWING, decision);
        one.election.answer(new ServerId(4), query, PeerState.FOLLOWING, decision);

        assertThat(one.saidTo(2)).containsExactly("FOLLOWING (3, 9, 1) round 7");
        assertThat(one.saidTo(4)).containsExactly("FOLLOWING (3, 9, 1) round 1");
    }

    @Test
    void resendsAreSpreadOnBothSidesOfTheInterval() {
        ElectionFixture one = new ElectionFixture(1, 3);
        long interval = ElectionFixture.TIMING.repeatMillis();
        assertThat(Stream.generate(() -> one.looking(ONE).millisUntilDeadline()).limit(50))
                .allMatch(millis -> Math.abs(millis - interval) <= interval / 10)
                .anyMatch(millis -> millis < interval)
                .anyMatch(millis -> millis > interval);
    }

    @Test
    void resendsToASilentVoterResumeWhenItRespondsOrReconnects() {
        ElectionFixture five = new ElectionFixture(5, 5).looking(FIVE);
        for (int resend = 0; resend < 20; resend++) {
            five.afterMillis(five.millisUntilDeadline());
        }

        five.looks(1, ONE, 1).attempt.linkUp(new ServerId(2));
        five.forget().afterMillis(2 * ElectionFixture.TIMING.maxRepeatMillis());

        int toSilentVoter = five.saidTo(3).size();
        assertThat(five.saidTo(1)).hasSize(toSilentVoter + 1);
        assertThat(five.saidTo(2)).hasSize(toSilentVoter + 1);
    }

    @Test
    void repliesAreRateLimitedForEachNonVoterWithBoundedMemory() {
        ElectionFixture one = new ElectionFixture(1, 3).looking(ONE);
        for (int poll = 0; poll < 3; poll++) {
            one.looks(4, Vote.OF_OBSERVER, 1).looks(5, Vote.OF_OBSERVER, 1);
        }
        assertThat(one.saidTo(4)).hasSize(1);
        assertThat(one.saidTo(5)).hasSize(1);

        for (long other = 6; other < 1_000; other++) {
            one.looks(other, Vote.OF_OBSERVER, 1);
        }
        assertThat(one.looks(4, Vote.OF_OBSERVER, 1).saidTo(4))
                .as("server 4 was evicted")
                .hasSize(2);
    }
}
