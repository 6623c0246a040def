package io.matriarch.sim.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import org.junit.jupiter.api.Test;

class LeaderConnectChecksTest {
    private static final long TIMEOUT_NANOS = 2_000_000_000;

    /** Server 2 fails to reach server 1, starts some rounds, and then returns to the round and vote of server 1. */
    private static void reelectsAfter(int rounds) {
        TraceEvent.Vote vote = new TraceEvent.Vote(1, Zxid.ZERO, new ServerId(1), 2);
        TraceEvent decision =
                new TraceEvent.LeaderDecided(vote, PeerState.FOLLOWING, TraceEvent.DecisionRule.ALL_HEARD, 0);
        LeaderConnectChecks checks = new LeaderConnectChecks(2);
        checks.traced(decision, 0);
        checks.aboutTo(new Event.TimePassed());
        for (int i = 1; i <= rounds; i++) {
            checks.traced(new TraceEvent.ElectionStarted(vote.round() + i, vote, "start"), TIMEOUT_NANOS);
        }
        checks.traced(decision, TIMEOUT_NANOS);
    }

    @Test
    void anUnreachableLeaderMustNotBeReelectedWithinTwoRounds() {
        assertThatThrownBy(() -> reelectsAfter(2))
                .isInstanceOf(InvariantViolation.class)
                .hasFieldOrPropertyWithValue("invariant", Invariant.UNREACHABLE_PASSED_OVER);
    }

    /** Seed 348692856. */
    @Test
    void roundsCountAlsoIfTheServerReturnsToAnEarlierOne() {
        assertThatCode(() -> reelectsAfter(5)).doesNotThrowAnyException();
    }
}
