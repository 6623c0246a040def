package io.matriarch.sim.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** ELECTION-8.2: a vote in circulation was its candidate's own. */
class VoteChecksTest {
    private static final Notification FOR_SERVER_3 =
            new Notification(PeerState.LOOKING, new ServerId(3), Zxid.of(2, 7), 5, 2, Notification.VERSION, "");

    private final RunChecks observed = new RunChecks(
            Stream.of(1, 2, 3)
                    .map(sid -> new EpochFiles(sid, name -> Bytes.utf8("2")))
                    .toList(),
            Quorums.majorityOf(3),
            SessionRules.DEFAULT,
            new TxnBounds(1000, 1000),
            HeartbeatConfig.DEFAULT);

    private void isRepeatedByServer1() {
        observed.server(1).emitted(new Effect.SendNotification(new ServerId(2), FOR_SERVER_3), 0);
    }

    @Test
    void aVoteThatNobodyCastIsInvented() {
        assertThatThrownBy(this::isRepeatedByServer1)
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("which server 3 never cast for itself");
    }

    @Test
    void itsCandidatesVoteMayBeRepeated() {
        observed.server(3).candidacy(FOR_SERVER_3);
        assertThatCode(this::isRepeatedByServer1).doesNotThrowAnyException();
    }

    /** ELECTION-2.3, last row: in another round than that of the decision (seed 838 of MIXED_OBSERVED). */
    @Test
    void whatAnApacheServerTellsAStrangerMayBeRepeated() {
        observed.server(2).respondedToNonVoter(FOR_SERVER_3);
        assertThatCode(this::isRepeatedByServer1).doesNotThrowAnyException();
    }

    /** ELECTION-F15: such a voter has taken part in the election, so its leader may wait for it. */
    @Test
    void aVoterWhoseEarlyVoteWasCountedIsNotAbsent() {
        ServerChecks leader = observed.server(3);
        ServerId one = new ServerId(1);
        ServerId two = new ServerId(2);
        TraceEvent.Vote vote = new TraceEvent.Vote(2, FOR_SERVER_3.zxid(), FOR_SERVER_3.leader(), 5);
        leader.beforeStep(new Event.NotificationReceived(one, FOR_SERVER_3), 0);
        Stream.of(
                        new TraceEvent.RoleChanged(PeerState.FOLLOWING, PeerState.LOOKING, "lost"),
                        new TraceEvent.ElectionStarted(5, vote, "lost"),
                        new TraceEvent.VoteReceived(one, PeerState.LOOKING, vote),
                        new TraceEvent.LeaderDecided(vote, PeerState.LEADING, TraceEvent.DecisionRule.WAIT_OVER, 0),
                        new TraceEvent.RoleChanged(PeerState.LOOKING, PeerState.LEADING, "elected"))
                .forEach(event -> leader.emitted(new Effect.Trace(event), 0));
        Notification forServer2 =
                new Notification(PeerState.LOOKING, two, Zxid.of(2, 8), 5, 2, Notification.VERSION, "");
        leader.beforeStep(new Event.NotificationReceived(two, forServer2), 0);
        DataTree tree = new DataTree();
        leader.stepped(PeerState.LEADING, false, tree, 0);

        assertThatCode(() -> leader.stepped(PeerState.LEADING, false, tree, 1_000_000_000))
                .doesNotThrowAnyException();
    }

    @Test
    void whatAnApacheServerTellsAVoterOfAnotherIsNoCandidacy() {
        observed.server(2).candidacy(FOR_SERVER_3);
        assertThatThrownBy(this::isRepeatedByServer1).isInstanceOf(InvariantViolation.class);
    }
}
