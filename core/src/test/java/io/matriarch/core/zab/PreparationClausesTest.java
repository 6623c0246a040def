package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.zab.leader.HandOver;
import io.matriarch.core.zab.role.NextLeader;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.LeadTransfer;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Before a hand-over everybody connects to the next leader, while the present one goes on ({@link HandOver}). */
class PreparationClausesTest {
    private static final int PREPARE_MILLIS = Math.min(500, PeerFixture.TICK * PeerFixture.SYNC_LIMIT / 2);

    /** Server 3 of three leads epoch 1, followed by 1 and 2, and is asked to let 1 lead. */
    private static List<ScriptedLearner> asked(PeerFixture leader) {
        leader.elected();
        List<ScriptedLearner> followers = List.of(
                leader.learner(1).ofOursThatPrepares().synchronizes(0, 0, Zxid.ZERO),
                leader.learner(2).ofOursThatPrepares().synchronizes(0, 0, Zxid.ZERO));
        leader.forget();
        leader.step(new Event.TransferRequested(1, new ServerId(1)));
        return followers;
    }

    /** Server {@code self} of three follows 3 in epoch 1, which announces {@code next}. */
    private static ScriptedLeader announces(PeerFixture self, long next) {
        ScriptedLeader leader = self.turnsTo(3).accepts().ofOursThatTransfers();
        leader.leaderInfo(1).diff(self.status().lastLogged()).newLeader(1).upToDate();
        self.forget();
        return says(leader, LeadTransfer.prepare(new ServerId(next)));
    }

    private static ScriptedLeader says(ScriptedLeader leader, LeadTransfer word) {
        return leader.sends(PacketType.TRANSFER, Zxid.ZERO, word.encode());
    }

    private static void names(ScriptedLeader leader, long next) {
        says(leader, LeadTransfer.go(new ServerId(next)));
    }

    // --- the leader --------------------------------------------------------------------------------------------------

    @Test
    void theLeaderGoesOnUntilAllArePreparedItselfIncluded() {
        PeerFixture leader = new PeerFixture(3, 3);
        List<ScriptedLearner> followers = asked(leader);
        ScriptedLearner one = followers.get(0);
        assertThat(followers).allSatisfy(each -> assertThat(each.got()).containsExactly("TRANSFER PREPARE 1"));
        one.forwards(0x100, 0, new Request.CreateSession(1000));
        assertThat(one.got()).endsWith("PROPOSAL (1,1)");
        followers.forEach(each -> each.ack(z(1, 1)).isPreparedFor(1));
        assertThat(one.got()).as("it is not connected itself").endsWith("COMMIT (1,1)");
        leader.dialed().accepts();
        assertThat(followers).allSatisfy(each -> assertThat(each.got()).endsWith("TRANSFER GO 1"));
    }

    @Test
    void theLeaderIntroducesItselfOnTheLinkThatItHasWhenTheOthersHaveLeft() {
        PeerFixture leader = new PeerFixture(3, 3);
        List<ScriptedLearner> followers = asked(leader);
        ScriptedLeader next = leader.dialed().accepts();
        followers.forEach(each -> each.isPreparedFor(1));
        assertThat(next.got()).isEmpty();
        followers.forEach(ScriptedLearner::disconnects);
        assertThat(next.got()).containsExactly("FOLLOWERINFO (1,0)");
        assertThat(leader.effects(Effect.ConnectToLeader.class)).hasSize(1);
    }

    @Test
    void whoeverDoesNotPrepareIsNotWaitedForForLong() {
        PeerFixture leader = new PeerFixture(3, 3);
        List<ScriptedLearner> followers = asked(leader);
        leader.afterMillis(PREPARE_MILLIS - 1);
        assertThat(followers.get(1).got()).doesNotContain("TRANSFER GO 1");
        leader.afterMillis(1);
        assertThat(followers.get(1).got()).contains("TRANSFER GO 1");
    }

    @Test
    void preparedForAnotherServerIsNotPrepared() {
        PeerFixture leader = new PeerFixture(3, 3);
        List<ScriptedLearner> followers = asked(leader);
        leader.dialed().accepts();
        followers.forEach(each -> each.isPreparedFor(2));
        assertThat(followers.get(0).got()).containsExactly("TRANSFER PREPARE 1");
    }

    @Test
    void aSecondWishMeanwhileIsRefused() {
        PeerFixture leader = new PeerFixture(3, 3);
        asked(leader);
        leader.step(new Event.TransferRequested(2, new ServerId(2)));
        assertThat(leader.effects(Effect.TransferAnswered.class))
                .extracting(Effect.TransferAnswered::text)
                .containsExactly("a leadership transfer is already in progress");
    }

    /** It may name another leader, and then nobody else may. */
    @Test
    void aReconfigurationMeanwhileEndsIt() {
        PeerFixture leader = PeerFixture.reconfigurable(3, 3, new MemoryDisk());
        List<ScriptedLearner> followers = asked(leader);
        ScriptedLearner two = followers.get(1);
        two.forwards(0x200, 0, new Request.CreateSession(1000));
        Request leaves = new Request.Reconfig(null, "3", null, -1);
        Bytes data = new ForwardedRequest(0x200, 1, leaves.opcode(), leaves.encode()).encode();
        two.sends(new QuorumPacket(PacketType.REQUEST, -1, data, List.of(new Id("super", ""))));
        assertThat(leader.effects(Effect.TransferAnswered.class))
                .extracting(Effect.TransferAnswered::text)
                .containsExactly("a reconfiguration is pending");
        leader.dialed().accepts();
        followers.forEach(each -> each.ack(z(1, 2)).isPreparedFor(1));
        assertThat(two.got()).contains("COMMITANDACTIVATE (1,2)").doesNotContain("TRANSFER GO 1");
    }

    @Test
    void aLeaderThatStopsConnectsToNobody() {
        PeerFixture leader = new PeerFixture(3, 3);
        leader.elected();
        ScriptedLearner two = leader.learner(2).ofOursThatPrepares().synchronizes(0, 0, Zxid.ZERO);
        ScriptedLearner one = leader.learner(1).ofOursThatPrepares().synchronizes(0, 0, Zxid.ZERO);
        leader.forget().step(new Event.StopRequested());
        assertThat(one.isPreparedFor(2).got()).containsExactly("TRANSFER PREPARE 2");
        assertThat(two.isPreparedFor(2).got()).containsExactly("TRANSFER PREPARE 2", "TRANSFER GO 2");
        assertThat(leader.effects(Effect.ConnectToLeader.class)).isEmpty();
    }

    // --- a follower --------------------------------------------------------------------------------------------------

    @Test
    void aFollowerConnectsAndSaysNothingBeforeItsLeaderHasNamedTheNextOne() {
        PeerFixture follower = new PeerFixture(1, 3);
        ScriptedLeader old = announces(follower, 2);
        assertThat(old.got()).as("not connected yet").isEmpty();
        ScriptedLeader next = follower.dialed().accepts();
        assertThat(old.got()).containsExactly("TRANSFER PREPARED 2");
        assertThat(next.got()).isEmpty();
        assertThat(follower.status().role()).isEqualTo(PeerState.FOLLOWING);
        names(old, 2);
        assertThat(next.got()).containsExactly("FOLLOWERINFO (1,0)");
        assertThat(follower.effects(Effect.ConnectToLeader.class)).hasSize(1);
        next.ofOursThatTransfers().leaderInfo(2).diff(Zxid.ZERO).newLeader(2).upToDate();
        assertThat(follower.status().isServing()).isTrue();
    }

    @Test
    void aConnectionThatBreaksMeanwhileIsMadeAgain() {
        PeerFixture follower = new PeerFixture(1, 3);
        ScriptedLeader old = announces(follower, 2);
        follower.dialed().accepts().disconnects();
        follower.forget().afterMillis(1);
        names(old, 2);
        ScriptedLeader again = follower.dialed();
        assertThat(again.got()).isEmpty();
        assertThat(again.accepts().got()).containsExactly("FOLLOWERINFO (1,0)");
    }

    @Test
    void ifAnotherOneIsNamedTheConnectionIsGivenUp() {
        PeerFixture follower = new PeerFixture(2, 4);
        ScriptedLeader old = announces(follower, 1);
        ScriptedLeader announced = follower.dialed().accepts();
        names(old, 4);
        assertThat(announced.got()).containsExactly("CLOSED");
        assertThat(follower.effects(Effect.ConnectToLeader.class))
                .extracting(Effect.ConnectToLeader::leader)
                .containsExactly(new ServerId(1), new ServerId(4));
    }

    @Test
    void ifNothingComesOfItTheConnectionIsClosed() {
        PeerFixture follower = new PeerFixture(1, 3);
        ScriptedLeader old = announces(follower, 2);
        ScriptedLeader next = follower.dialed().accepts();
        for (int waited = 0; waited < NextLeader.VALID_MILLIS; waited += PeerFixture.TICK / 2) {
            assertThat(next.got()).isEmpty();
            old.pings(1);
            follower.afterMillis(PeerFixture.TICK / 2);
        }
        assertThat(next.got()).containsExactly("CLOSED");
        assertThat(follower.status().role()).isEqualTo(PeerState.FOLLOWING);
    }

    // --- who is to lead ----------------------------------------------------------------------------------------------

    @Test
    void whoeverIsToLeadListensAndOffersAnEpochToThoseWhoHaveComeOnceItIsNamed() {
        PeerFixture named = new PeerFixture(1, 3);
        ScriptedLeader old = announces(named, 1);
        assertThat(old.got()).containsExactly("TRANSFER PREPARED 1");
        ScriptedLearner early = named.learner(2).ofOursThatPrepares();
        ScriptedLearner hasty = named.learner(3).ofOursThatPrepares().followerInfo(1);
        assertThat(hasty.got()).isEmpty();
        names(old, 1);
        assertThat(named.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(hasty.got()).containsExactly("LEADERINFO (2,0)");
        assertThat(early.followerInfo(1).got()).containsExactly("LEADERINFO (2,0)");
        assertThat(named.effects(Effect.ListenForLearners.class)).hasSize(1);
        assertThat(named.effects(Effect.StopListening.class)).isEmpty();
    }

    @Test
    void ifTheLeaderIsLostFirstThePortIsClosedAndSomebodyElected() {
        PeerFixture named = new PeerFixture(1, 3);
        ScriptedLeader old = announces(named, 1);
        ScriptedLearner early = named.learner(2);
        old.disconnects();
        assertThat(early.got()).containsExactly("CLOSED");
        assertThat(named.effects(Effect.StopListening.class)).hasSize(1);
        assertThat(named.effects(Effect.SendNotification.class)).isNotEmpty();
    }
}
