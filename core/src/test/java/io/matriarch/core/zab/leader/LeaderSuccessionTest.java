package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.AclChecks;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leader changes without an election, and the reconfigurations that can cause them (ZAB-14). */
class LeaderSuccessionTest {
    private final PeerFixture leader = PeerFixture.reconfigurable(3, 3, new MemoryDisk())
            .with(ZnodeConfig.DEFAULT.withAclChecks(AclChecks.SKIPPED))
            .elected();

    private static ScriptedLearner joins(ScriptedLearner learner) {
        return learner.synchronizes(0, 0, Zxid.ZERO);
    }

    /** Proposes the removal of a server as (1,2). */
    private static void removes(ScriptedLearner through, String sid) {
        through.forwards(7, 0, new Request.CreateSession(2000))
                .forwards(7, 1, new Request.Reconfig(null, sid, null, -1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRemovedLeaderWaitsUpToOneTickForTheVotersToDisconnect(boolean disconnect) {
        List<ScriptedLearner> voters = List.of(joins(leader.learner(1)), joins(leader.learner(2)));
        joins(leader.learner(9).ofObservers());
        removes(voters.get(0), "3");
        leader.afterMillis(2 * PeerFixture.TICK);
        voters.forEach(each -> each.ack(z(1, 2)));
        assertThat(voters.get(0).got())
                .contains("COMMITANDACTIVATE (1,2)")
                .noneMatch(packet -> packet.startsWith("INFORM"));
        assertThat(leader.traced(TraceEvent.ConfigurationAgreed.class))
                .contains(new TraceEvent.ConfigurationAgreed(z(1, 2).value(), 2));
        assertThat(leader.afterMillis(PeerFixture.TICK - 1).status().role()).isEqualTo(PeerState.LEADING);
        if (disconnect) {
            voters.forEach(ScriptedLearner::disconnects);
        } else {
            leader.afterMillis(1);
        }
        assertThat(leader.status().role()).isNotEqualTo(PeerState.LEADING);
    }

    @Test
    void newLeaderDoesNotCarryAConfigurationThatIsOnlyProposed() {
        removes(joins(leader.learner(1)), "2");
        assertThat(leader.disk().lastSeen().members()).hasSize(2);
        assertThat(joins(leader.learner(2))
                        .packets(PacketType.NEWLEADER)
                        .get(0)
                        .data()
                        .asUtf8())
                .contains("server.2=");
    }

    @Test
    void aTransferDoesNotWaitForObserversToDisconnect() {
        ScriptedLearner one = joins(leader.learner(1).ofOursThatTransfers());
        joins(leader.learner(9).ofOursThatTransfers().ofObservers());
        leader.step(new Event.TransferRequested(1, new ServerId(1)));
        one.disconnects();
        assertThat(leader.status().role()).isNotEqualTo(PeerState.LEADING);
    }

    @Test
    void aFailedTransferToAPreferredServerIsRetriedAfterABackoff() {
        ScriptedLearner preferred = joins(leader.learner(1).ofOursThatTransfers(255, true));
        passTicks(PreferredLeader.STABLE_TICKS - 1, preferred);
        preferred.forwards(7, 0, new Request.CreateSession(100_000));
        passTicks(PeerFixture.SYNC_LIMIT, preferred); // the missing ACK makes the transfer time out
        preferred.ack(z(1, 1));
        passTicks(PreferredLeader.PAUSE_TICKS - 2, preferred);
        assertThat(preferred.got()).doesNotContain("TRANSFER GO 1");
        passTicks(2, preferred);
        assertThat(preferred.got()).contains("TRANSFER GO 1");
    }

    private void passTicks(int ticks, ScriptedLearner follower) {
        for (int tick = 0; tick < ticks; tick++) {
            leader.afterMillis(PeerFixture.TICK);
            follower.echoesLast();
        }
    }

    @Test
    void theAnnouncedServerTakesOverAlthoughABetterOneHasJoined() {
        ScriptedLearner one = joins(leader.learner(1).ofOursThatPrepares());
        leader.step(new Event.TransferRequested(1, null));
        assertThat(leader.effects(Effect.ConnectToLeader.class))
                .extracting(Effect.ConnectToLeader::leader)
                .containsExactly(new ServerId(1));
        joins(leader.learner(2).ofOursThatTransfers());
        leader.dialed().accepts();
        assertThat(one.isPreparedFor(1).got()).endsWith("TRANSFER GO 1");
    }

    @Test
    void aTransferTimesOutBetweenTwoPings() {
        joins(leader.learner(1).ofOursThatTransfers());
        leader.afterMillis(10).step(new Event.TransferRequested(1, new ServerId(1)));
        leader.afterMillis(PeerFixture.SYNC_LIMIT * PeerFixture.TICK / 2 - 1);
        assertThat(leader.peer().deadlineNanos()).isEqualTo((leader.millis() + 1) * 1_000_000);
    }

    @Test
    void aRemovedLeaderStepsDownIfItsOwnFsyncCommitsTheRemoval() {
        ScriptedLearner one = joins(leader.learner(1));
        ScriptedLearner four = joins(leader.learner(4));
        leader.holdStorage();
        one.forwards(7, 0, new Request.CreateSession(2000))
                .forwards(7, 1, new Request.Reconfig("server.4=h:7:8;2181", "3", null, -1));
        one.ack(z(1, 2));
        four.ack(z(1, 2));
        assertThat(leader.stored().afterMillis(PeerFixture.TICK).status().role())
                .isNotEqualTo(PeerState.LEADING);
    }
}
