package io.matriarch.core.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-R40. */
class ConditionalCommitsTest {
    private PeerFixture leader;
    private List<ScriptedLearner> followers;

    /** The followers are servers 1, 2 and so on. */
    private void lead(int voters, int connected) {
        lead(PeerFixture.withHistory(voters, voters).withConditionalCommits(), connected);
    }

    private void lead(PeerFixture server, int connected) {
        leader = server.elected();
        Zxid last = leader.status().lastLogged();
        followers = LongStream.rangeClosed(1, connected)
                .mapToObj(sid -> leader.learner(sid).ofOursThatCommitsIfDurable())
                .toList();
        followers.forEach(follower -> follower.followerInfo(1));
        followers.forEach(follower -> follower.ackEpoch(1, last));
        followers.forEach(ScriptedLearner::ackNewLeader);
    }

    private Zxid writeAt(ScriptedLearner follower) {
        follower.forwards(7, 1, ScriptedClient.create("/a", 0));
        return leader.status().lastLogged();
    }

    private static List<Zxid> conditionalCommits(ScriptedLearner follower) {
        return follower.packets(PacketType.COMMITIFDURABLE).stream()
                .map(packet -> new Zxid(packet.zxid()))
                .toList();
    }

    @Test
    void everyFollowerGetsOneAfterTheLeadersFsync() {
        lead(3, 2);
        leader.holdStorage();
        Zxid write = writeAt(followers.get(0));
        assertThat(conditionalCommits(followers.get(0))).isEmpty();
        leader.stored().afterMillis(1);
        assertThat(conditionalCommits(followers.get(0))).containsExactly(write);
        assertThat(conditionalCommits(followers.get(1))).containsExactly(write);
        assertThat(write.isAfter(leader.status().lastCommitted())).isTrue();
    }

    @Test
    void byDefault_aLeaderSendsNone_andSynchronizesAReturningFollowerAtOnce() {
        lead(PeerFixture.withHistory(3, 3), 2);
        Zxid write = writeAt(followers.get(0));
        assertThat(conditionalCommits(followers.get(0))).isEmpty();
        followers.get(0).disconnects();
        ScriptedLearner back = leader.learner(1).ofOurs().followerInfo(2).ackEpoch(2, write);
        assertThat(back.takesSnapshot().packets(PacketType.NEWLEADER)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFollowerAsksForThemOnlyWithTheOption(boolean isOn) {
        PeerFixture follower = PeerFixture.withHistory(1, 3);
        (isOn ? follower.withConditionalCommits() : follower).turnsTo(3).accepts();
        int capabilities = LearnerInfo.decode(follower.effects(Effect.SendPacket.class)
                        .get(0)
                        .packet()
                        .data())
                .capabilities();
        assertThat((capabilities & Capabilities.COMMITS_IF_DURABLE) != 0).isEqualTo(isOn);
    }

    @Test
    void aFollowerThatNoneReliesOnIsNotHeld() {
        lead(5, 3);
        Zxid write = writeAt(followers.get(0));
        followers.get(1).ack(write);
        followers.get(1).disconnects();
        ScriptedLearner late = leader.learner(4).ofOurs().followerInfo(1).ackEpoch(1, Zxid.of(1, 2));
        assertThat(late.packets(PacketType.NEWLEADER)).hasSize(1);
    }

    @Test
    void aLeaderThatHoldsAFollowerSaysSo_andStepsDownAtTheHeartbeatTimeout() {
        HeartbeatConfig heartbeat = new HeartbeatConfig(100, 200);
        lead(PeerFixture.withHistory(3, 3).withConditionalCommits().with(heartbeat), 2);
        Zxid write = writeAt(followers.get(0));
        followers.get(0).disconnects();
        leader.learner(1).ofOurs().followerInfo(2).ackEpoch(2, write);
        assertThat(leader.traced(TraceEvent.Notice.class))
                .singleElement()
                .asString()
                .contains("server 1", write.toString(), "matriarch.conditionalCommits");
        assertThat(leader.afterMillis(heartbeat.minMillis() - 1).status().role())
                .isEqualTo(PeerState.LEADING);
        assertThat(leader.afterMillis(1).status().role()).isEqualTo(PeerState.LOOKING);
    }

    @Test
    void fiveVotersNeedAnotherAckFirst() {
        lead(5, 4);
        Zxid write = writeAt(followers.get(0));
        assertThat(conditionalCommits(followers.get(0))).isEmpty();
        followers.get(1).ack(write);
        assertThat(conditionalCommits(followers.get(0))).containsExactly(write);
    }

    @Test
    void anOlderFollowerAndANonMemberGetNone() {
        lead(3, 1);
        for (ScriptedLearner other :
                List.of(leader.learner(2).ofOurs(), leader.learner(9).ofOursThatCommitsIfDurable())) {
            Zxid write = writeAt(other.synchronizes(1, 1, Zxid.of(1, 2)));
            assertThat(other.packets(PacketType.PROPOSAL)).anyMatch(packet -> packet.zxid() == write.value());
            assertThat(conditionalCommits(other)).isEmpty();
        }
    }

    /** Server 1 has the conditional commit, which relies on the ACK of server 2. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aFollowerOfThatQuorumIsSynchronizedOnlyAfterTheCommit(int sid) {
        lead(5, 4);
        Zxid write = writeAt(followers.get(0));
        followers.get(1).ack(write);
        followers.get(sid - 1).disconnects();
        ScriptedLearner back = leader.learner(sid).ofOurs().followerInfo(2).ackEpoch(2, write);
        assertThat(back.packets(PacketType.NEWLEADER)).isEmpty();
        followers.get(2).ack(write);
        followers.get(3).ack(write);
        assertThat(back.packets(PacketType.DIFF)).singleElement().matches(packet -> packet.zxid() == write.value());
    }

    @Test
    void aLeaderThatCannotLearnTheOutcomeStepsDown() {
        lead(3, 1);
        Zxid write = writeAt(followers.get(0));
        followers.get(0).disconnects();
        ScriptedLearner back = leader.learner(1).ofOurs().followerInfo(2).ackEpoch(2, write);
        assertThat(back.packets(PacketType.NEWLEADER)).isEmpty();
        assertThat(leader.status().role()).isEqualTo(PeerState.LOOKING);
    }

    @Test
    void aFollowerAppliesWhatIsBothCoveredAndDurable_andAcceptsTheLateCommit() {
        lead(3, 2);
        List<Zxid> writes =
                Stream.generate(() -> writeAt(followers.get(0))).limit(3).toList();
        PeerFixture follower = PeerFixture.withHistory(1, 3);
        ScriptedLeader script = follower.turnsTo(3)
                .ofOurs()
                .accepts()
                .leaderInfo(2)
                .diff(Zxid.of(1, 2))
                .newLeader(2)
                .upToDate();
        follower.holdStorage();
        followers
                .get(0)
                .packets(PacketType.PROPOSAL)
                .forEach(packet -> script.sends(packet.type(), new Zxid(packet.zxid()), packet.data()));
        script.sends(PacketType.COMMITIFDURABLE, writes.get(1), null);
        assertThat(writes.get(0).isAfter(follower.status().lastCommitted())).isTrue();
        assertThat(follower.stored(1).status().lastCommitted()).isEqualTo(writes.get(0));
        assertThat(follower.stored().status().lastCommitted()).isEqualTo(writes.get(1));
        script.commits(writes.get(0)).sends(PacketType.COMMITIFDURABLE, writes.get(2), null);
        assertThat(follower.status().lastCommitted()).isEqualTo(writes.get(2));
    }
}
