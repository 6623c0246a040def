package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.zab.ZabFixture;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.LeadTransfer;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.TreeLimit;
import io.matriarch.wire.txn.ErrorTxn;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The voters that a new leader counts on, and its reports on the way to establishment (ZAB-7.2, ELECTION-F7). */
class VoterSupportTest {
    private final PeerFixture leader = PeerFixture.withHistory(3, 3).elected();

    @Test
    void aParticipantThatConnectsAsAnObserverDoesNotCount() {
        assertThat(leader.learner(1).ofObservers().followerInfo(1).got()).isEmpty();
    }

    @Test
    void aVoterThatVotesForTheLeaderAgainIsExpectedAgain() {
        assertThat(leader.refuses(1).votesForUs(1).refuses(2).status().role()).isEqualTo(PeerState.LEADING);
    }

    @Test
    void aLeaderWithoutAPossibleQuorumStepsDownAndNamesTheVoters() {
        leader.learner(1).followerInfo(1).ackEpoch(AckEpoch.DO_NOT_COUNT, z(1, 2));
        leader.forget().says(2, PeerState.FOLLOWING, 1, z(1, 2), 1);
        assertThat(leader.traced(TraceEvent.RoleChanged.class).get(0).reason()).contains("[1]", "[2]");
    }

    @Test
    void aVoterThatDidNotCountInDiscoveryCountsInSynchronization() {
        ScriptedLearner one = leader.learner(1).followerInfo(1).ackEpoch(AckEpoch.DO_NOT_COUNT, z(1, 2));
        leader.learner(2).followerInfo(1).ackEpoch(1, z(1, 2)).disconnects();
        leader.refuses(2);
        assertThat(one.ackNewLeader().got()).contains("UPTODATE");
    }

    @Test
    void aVoterWithoutATrustedHistoryCannotCompleteDiscovery() {
        assertThat(leader.refuses(2).looks(1, 1, Zxid.NONE, -1).status().role()).isEqualTo(PeerState.LOOKING);
    }

    @Test
    void everyPhaseIsTraced() {
        leader.learner(1).synchronizes(1, 1, z(1, 1));
        assertThat(leader.traced(TraceEvent.PhaseEntered.class))
                .extracting(TraceEvent.PhaseEntered::phase)
                .containsSubsequence("discovery", "synchronization");
        assertThat(leader.traced(TraceEvent.LearnerSynced.class))
                .containsExactly(new TraceEvent.LearnerSynced(new ServerId(1), "DIFF", z(1, 2)));
        assertThat(leader.traced(TraceEvent.LeaderEstablished.class))
                .extracting(TraceEvent.LeaderEstablished::epoch)
                .containsExactly(2L);
    }

    @ParameterizedTest
    @CsvSource({"4, false, SNAP", "4, true, DIFF", "9, false, DIFF"})
    void aZooKeeperObserverWhoseAckCountsReceivesASnapshot(long sid, boolean isMatriarch, String method) {
        Configuration promoted = Configuration.of(
                z(1, 2).value(),
                List.copyOf(PeerFixture.configuration(4, 4).members().values()),
                null);
        MemoryDisk disk = new MemoryDisk()
                .epochs(1, 1)
                .log(entries(1, 1, 2))
                .configurations(PeerFixture.configuration(3, 4), promoted);
        PeerFixture server = PeerFixture.reconfigurable(3, 3, disk).elected().votesForUs(4);
        ScriptedLearner observer = server.learner(sid).ofObservers();
        List<ScriptedLearner> learners =
                List.of(server.learner(1), server.learner(2), isMatriarch ? observer.ofOurs() : observer);
        learners.forEach(each -> each.followerInfo(1));
        learners.forEach(each -> each.ackEpoch(1, z(1, 1)));
        assertThat(observer.got().get(1)).startsWith(method);
    }

    @ParameterizedTest
    @CsvSource({"3, LEADING", "2, LOOKING"})
    void aDesignatedLeaderCountsOnlyOnConnectedVoters(long votesElsewhere, PeerState role) {
        PeerFixture next = PeerFixture.withHistory(1, 3);
        ScriptedLeader former = next.turnsTo(3).accepts().ofOursThatTransfers();
        former.leaderInfo(2).diff(z(1, 2)).newLeader(2).upToDate();
        former.sends(
                PacketType.TRANSFER, Zxid.ZERO, LeadTransfer.go(new ServerId(1)).encode());
        next.learner(2).ofOurs().followerInfo(2);
        assertThat(next.looks(votesElsewhere, votesElsewhere, z(1, 2), 2)
                        .status()
                        .role())
                .isEqualTo(role);
    }

    @Test
    void aTreeLimitThatIsReportedDuringDiscoveryApplies() {
        LearnerInfo info = new LearnerInfo(new ServerId(1), LearnerInfo.PROTOCOL_VERSION, 0, Capabilities.LIMITS_TREE);
        ScriptedLearner one =
                leader.with(new MemoryBudget(8 << 20, 1 << 20)).elected().learner(1);
        one.sends(PacketType.FOLLOWERINFO, z(1, 0), info.encode())
                .sends(new TreeLimit(new ServerId(1), 20_000).packet());
        one.ackEpoch(1, z(1, 2)).ackNewLeader().forwards(7, 0, new Request.CreateSession(1000));
        one.forwards(7, 1, new Request.SetData("/", Bytes.utf8("x".repeat(30_000)), -1));
        assertThat(leader.logged().get(1).body()).isEqualTo(new ErrorTxn(ErrorCode.BAD_ARGUMENTS));
    }

    @Test
    void anObserverDoesNotKeepALeaderFromUsingTheOracle() {
        PeerFixture server = PeerFixture.withOracle(2, 2, new MemoryDisk()).step(new Event.OracleAnswered(false));
        ScriptedLearner one = server.leadsWith(1).get(0);
        server.learner(9).ofObservers().synchronizes(0, 0, Zxid.ZERO);
        ScriptedClient client = server.client().connects(1000);
        one.ack(z(1, 1));
        client.asks(1, new Request.Sync("/"));
        one.disconnects();
        server.step(new Event.OracleAnswered(true)).afterMillis(PeerFixture.TICK);
        assertThat(client.answers()).containsExactly("1 0");
    }

    @Test
    void aNewerHistoryIsReportedToTheElection() {
        ZabContext zab = ZabFixture.zab(effect -> {}, new Now(0, 0));
        Leader elected = new Leader(zab, false);
        LinkId link = new LinkId(1);
        elected.start();
        elected.linkUp(link, "h");
        Bytes info = new LearnerInfo(new ServerId(2), LearnerInfo.PROTOCOL_VERSION, 0, 0).encode();
        elected.received(link, new QuorumPacket(PacketType.FOLLOWERINFO, z(5, 0).value(), info, null));
        assertThat(elected.isOutdone()).isFalse();
        elected.received(link, new QuorumPacket(PacketType.ACKEPOCH, z(5, 1).value(), new AckEpoch(5).encode(), null));
        assertThat(elected.isOutdone()).isTrue();
    }
}
