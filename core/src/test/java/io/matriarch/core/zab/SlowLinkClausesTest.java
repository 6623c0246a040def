package io.matriarch.core.zab;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.Entries;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Event;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import org.junit.jupiter.api.Test;

/** ZAB-R33: the bytes of an incomplete packet count as contact. */
class SlowLinkClausesTest {
    private static final HeartbeatConfig HEARTBEAT = new HeartbeatConfig(100, 200);
    private static final Zxid RECEIVING = new Zxid(1);

    private final PeerFixture follower = new PeerFixture(1, 3).with(HEARTBEAT);
    private final PeerFixture leader = new PeerFixture(3, 3).with(HEARTBEAT);

    private void receivesSlowly(ScriptedLeader from) {
        for (int i = 0; i < 40; i++) {
            follower.afterMillis(50).step(new Event.PacketArriving(from.link()));
        }
    }

    private void assertLeavesOnlyAfterTheLastBytes(ScriptedLeader from, int timeoutMillis) {
        receivesSlowly(from);
        assertThat(follower.afterMillis(timeoutMillis - 1).status().role()).isEqualTo(PeerState.FOLLOWING);
        assertThat(from.packets())
                .anyMatch(packet -> packet.type() == PacketType.KEEPALIVE && packet.zxid() == RECEIVING.value());
        assertThat(follower.afterMillis(1).status().role()).isEqualTo(PeerState.LOOKING);
    }

    @Test
    void r33_bytesRestartTheKeepAliveTimeout() {
        assertLeavesOnlyAfterTheLastBytes(
                follower.turnsTo(3).accepts().ofOursThatEchoes().leaderInfo(1), HeartbeatConfig.DEFAULT.maxMillis());
    }

    @Test
    void r33_bytesRestartTheHeartbeatTimeout() {
        ScriptedLeader from = follower.turnsTo(3).accepts().ofOursThatEchoes().leaderInfo(1);
        assertLeavesOnlyAfterTheLastBytes(
                from.diff(Zxid.ZERO).newLeader(1).upToDate().beats(1, 200), 200);
    }

    @Test
    void r33_aFollowerReportsEachHeartbeatThatWaitsBehindASlowFsync() {
        ScriptedLeader from = follower.turnsTo(3).accepts().ofOursThatEchoes().leaderInfo(1);
        from.diff(Zxid.ZERO).newLeader(1).upToDate().beats(1, 200).beats(2, 200);
        follower.holdStorage();
        from.proposes(Entries.entry(1, 1)).beats(3, 200).beats(4, 200).beats(5, 200);

        assertThat(from.packets())
                .filteredOn(packet -> packet.type() == PacketType.KEEPALIVE && packet.zxid() == RECEIVING.value())
                .hasSize(2);
    }

    @Test
    void r33_aZooKeeperLeaderGetsNoReport() {
        ScriptedLeader from = follower.turnsTo(3).accepts().leaderInfo(1);
        receivesSlowly(from);
        assertThat(follower.status().role()).isEqualTo(PeerState.FOLLOWING);
        assertThat(from.packets()).noneMatch(packet -> packet.type() == PacketType.KEEPALIVE);
    }

    private List<ScriptedLearner> led() {
        leader.elected();
        List<ScriptedLearner> followers = List.of(
                leader.learner(1).ofOursThatKeepsAlive().synchronizes(0, 0, Zxid.ZERO),
                leader.learner(2).ofOursThatKeepsAlive().synchronizes(0, 0, Zxid.ZERO));
        leader.afterMillis(25);
        followers.forEach(ScriptedLearner::echoesLast);
        return followers;
    }

    private void keepsAlive(ScriptedLearner learner, Zxid zxid) {
        for (int i = 0; i < 8; i++) {
            leader.afterMillis(50);
            learner.sends(PacketType.KEEPALIVE, zxid, null);
        }
    }

    @Test
    void r33_reportsKeepTheLeaderAndItsWrites() {
        List<ScriptedLearner> followers = led();
        ScriptedClient client = leader.client().connects(4000);
        followers.forEach(each -> each.ack(Zxid.of(1, 1)));
        keepsAlive(followers.get(0), RECEIVING);
        client.asks(1, new Request.SetData("/", Bytes.EMPTY, -1));
        followers.get(0).ack(Zxid.of(1, 2));
        assertThat(leader.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(client.answers()).containsExactly("1 0");
    }

    /** The followers may have elected another leader since they sent it. */
    @Test
    void r33_aReportThatArrivedDuringAPauseOfTheLeaderAllowsNoRead() {
        List<ScriptedLearner> followers = led();
        ScriptedClient client = leader.client().connects(4000);
        followers.forEach(each -> each.ack(Zxid.of(1, 1)));
        leader.isUnawareFor(HEARTBEAT.maxMillis());
        followers.get(0).sends(PacketType.KEEPALIVE, RECEIVING, null);
        leader.afterMillis(25);
        client.asks(1, new Request.Exists("/", false));
        assertThat(leader.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(client.answers()).isEmpty();
    }

    @Test
    void r33_noSessionExpiresWhileTheLeaderCannotServeIt() {
        List<ScriptedLearner> followers = led();
        ScriptedLearner slow = followers.get(0);
        slow.forwards(1L << 56, 0, new Request.CreateSession(600)).ack(Zxid.of(1, 1));
        for (int i = 0; i < 20; i++) {
            leader.afterMillis(50);
            slow.sends(PacketType.KEEPALIVE, RECEIVING, null).echoes(0);
        }

        respondsFor(slow, 500);
        assertThat(leader.status().lastLogged()).isEqualTo(Zxid.of(1, 1));
        respondsFor(slow, 300);
        assertThat(leader.status().lastLogged()).isEqualTo(Zxid.of(1, 2));
    }

    private void respondsFor(ScriptedLearner learner, int millis) {
        for (int passed = 0; passed < millis; passed += 25) {
            leader.afterMillis(25);
            learner.echoesLast();
        }
    }

    @Test
    void aReconnectRenewsItsSessionBeforeASlowQuorumConfirmsIt() {
        PeerFixture server = new PeerFixture(3, 3);
        ScriptedLearner slow = server.leadsWith(2).get(0);
        ScriptedLearner observer = server.learner(4).ofObservers().synchronizes(0, 0, Zxid.ZERO);
        slow.forwards(1L << 56, 0, new Request.CreateSession(600)).ack(Zxid.of(1, 1));

        for (int i = 0; i < 10; i++) {
            server.afterMillis(100);
            slow.echoes(0);
            observer.revalidates(1L << 56, 600);
        }

        assertThat(server.status().isServing()).isTrue();
        assertThat(server.status().lastLogged()).isEqualTo(Zxid.of(1, 1));
    }

    /** The follower's heartbeat responses wait behind a large request that it forwards. */
    @Test
    void r33_bytesFromAFollowerKeepTheLeaderUntilTheyStop() {
        ScriptedLearner from = led().get(0);
        for (int i = 0; i < 7; i++) {
            leader.afterMillis(50).step(new Event.PacketArriving(from.link()));
        }
        assertThat(leader.afterMillis(50).status().role()).isEqualTo(PeerState.LEADING);
        assertThat(leader.afterMillis(HEARTBEAT.maxMillis() + 25).status().role())
                .isEqualTo(PeerState.LOOKING);
    }

    @Test
    void r33_theLeaderStepsDownWhenTheReportsStop() {
        keepsAlive(led().get(0), RECEIVING);
        assertThat(leader.afterMillis(HEARTBEAT.maxMillis() + 25).status().role())
                .isEqualTo(PeerState.LOOKING);
    }

    @Test
    void r33_aLearnerThatReceivesNothingDoesNotKeepTheLeader() {
        keepsAlive(led().get(0), Zxid.ZERO);
        assertThat(leader.status().role()).isEqualTo(PeerState.LOOKING);
    }
}
