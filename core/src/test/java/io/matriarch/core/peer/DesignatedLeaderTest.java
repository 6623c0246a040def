package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.LeadTransfer;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;

/** Tests the change to a leader that its predecessor has designated, without an election (ELECTION-4.4). */
class DesignatedLeaderTest {
    private static final Zxid LAST = z(1, 2);

    private final PeerFixture one = PeerFixture.withHistory(1, 3);
    private final ScriptedLeader predecessor = synchronize(one.turnsTo(3), 2, LAST);

    private static ScriptedLeader synchronize(ScriptedLeader leader, long epoch, Zxid last) {
        return leader.accepts()
                .ofOursThatTransfers()
                .leaderInfo(epoch)
                .diff(last)
                .newLeader(epoch)
                .upToDate();
    }

    private void announce(long successor) {
        predecessor.sends(
                PacketType.TRANSFER,
                Zxid.ZERO,
                LeadTransfer.prepare(new ServerId(successor)).encode());
    }

    private void designate(long successor) {
        one.forget();
        predecessor.sends(
                PacketType.TRANSFER,
                Zxid.ZERO,
                LeadTransfer.go(new ServerId(successor)).encode());
    }

    @Test
    void anUnproposedWriteIsForwardedToTheSuccessor() {
        ScriptedClient client = one.client();
        predecessor.opensSession(client, 1_000, z(2, 1));
        client.asks(1, ScriptedClient.create("/a", 0));
        ForwardedRequest write = predecessor.lastForwarded();
        designate(2);
        assertThat(synchronize(one.dialed(), 3, z(2, 1)).forwarded()).containsExactly(write);
        assertThat(client.answers()).isEmpty();
    }

    @Test
    void noReadIsAnsweredBetweenTheTwoLeaders() {
        ScriptedClient client = one.client();
        predecessor.opensSession(client, 1_000, z(2, 1));
        designate(2);
        assertThat(client.asks(1, new Request.GetData("/", false)).answers()).isEmpty();
    }

    @Test
    void aSuccessorThatDoesNotRespondIsPassedOverInTheElectionThatFollows() {
        designate(2);
        ScriptedLeader successor = one.dialed().accepts();
        assertThat(one.peer().deadlineNanos()).isEqualTo(one.now().plusMillis(2_000));
        one.afterMillis(2_000).looks(2, 2, LAST, 2);
        assertThat(successor.got()).endsWith("CLOSED");
        assertThat(one.toldTo(3)).containsOnly("LOOKING (1, (1,2), 2)");
    }

    /** In a rolling removal of server 4, the leader is the last server whose zoo.cfg still lists it. */
    @Test
    void aSuccessorThatIsNotAMemberHereStartsAnElectionAtOnce() {
        announce(4);
        designate(4);
        assertThat(one.toldTo(2)).containsOnly("LOOKING (1, (1,2), 2)");
        assertThat(one.effects(Effect.ConnectToLeader.class)).isEmpty();
    }

    @Test
    void aStopClosesTheConnectionToTheSuccessor() {
        designate(2);
        ScriptedLeader successor = one.dialed().accepts();
        one.step(new Event.StopRequested());
        assertThat(successor.got()).endsWith("CLOSED");
    }

    @Test
    void aServerThatIsNotTheSuccessorRejectsLearners() {
        designate(2);
        assertThat(one.learner(3).got()).containsExactly("CLOSED");
    }

    @Test
    void aLaterAnnouncementReplacesTheFirst() {
        announce(2);
        ScriptedLeader first = one.dialed().accepts();
        announce(1);
        assertThat(first.got()).containsExactly("CLOSED");
        assertThat(predecessor.got()).endsWith("TRANSFER PREPARED 2", "TRANSFER PREPARED 1");
    }

    @Test
    void anAnnouncedServerReleasesItsLearnersAsSoonAsAnotherIsDesignated() {
        announce(1);
        ScriptedLearner early = one.holdStorage().learner(3);
        designate(2);
        assertThat(early.got()).containsExactly("CLOSED");
        assertThat(one.effects(Effect.StopListening.class)).hasSize(1);
    }

    @Test
    void theSuccessorWaitsForAnAbsentVoterUntilAQuorumHasConnected() {
        designate(1);
        assertThat(one.looks(2, 2, LAST, 2).status().role()).isEqualTo(PeerState.LEADING);
        one.learner(2).followerInfo(2).disconnects();
        assertThat(one.looks(2, 2, LAST, 2).status().role()).isEqualTo(PeerState.LOOKING);
    }
}
