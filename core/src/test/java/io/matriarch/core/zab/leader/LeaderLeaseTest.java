package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerConfig;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedClient;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Event;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.Heartbeat;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expiration of a leader's lease, and the conditions under which the leader then steps down. */
class LeaderLeaseTest {
    private static final HeartbeatConfig HEARTBEAT = new HeartbeatConfig(100, 200);
    private static final int INTERVAL = 25;
    private static final Request READ = new Request.Exists("/", false);

    private PeerFixture leader;

    /** Establishes a leader with all its followers. Its syncLimit is too long to matter. */
    private List<ScriptedLearner> lead(int voters, boolean haveHeartbeats) {
        leader = new PeerFixture(voters, voters);
        Configuration all = PeerFixture.configuration(voters, voters);
        Limits limits = Limits.ofTicks(1000, 10, 4).withHeartbeat(HEARTBEAT);
        leader.restartWith(
                new PeerConfig(new ServerId(voters), all, all, limits),
                leader.disk().recovered());
        leader.step(new Event.TimePassed()).elected();
        List<ScriptedLearner> followers = LongStream.range(1, voters)
                .mapToObj(leader::learner)
                .map(each -> haveHeartbeats ? each.ofOursWithHeartbeats() : each)
                .toList();
        followers.forEach(each -> each.followerInfo(0));
        followers.forEach(each -> each.ackEpoch(0, Zxid.ZERO));
        followers.forEach(ScriptedLearner::ackNewLeader);
        return followers;
    }

    private ScriptedClient client(List<ScriptedLearner> followers) {
        ScriptedClient client = leader.client().connects(20_000);
        followers.forEach(each -> each.ack(z(1, 1)));
        return client;
    }

    @Test
    void aNewLeaderServesBeforeTheFirstHeartbeatResponseButNotAfterAPause() {
        ScriptedClient client = client(lead(3, true)).asks(1, READ);
        leader.isUnawareFor(HEARTBEAT.maxMillis());
        assertThat(client.asks(2, READ).answers()).containsExactly("1 0");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void oneResponsiveFollowerOfFourDoesNotExtendTheLease(int responsive) {
        List<ScriptedLearner> followers = lead(5, true);
        ScriptedClient client = client(followers);
        leader.afterMillis(HEARTBEAT.maxMillis());
        followers.get(responsive).echoesLast();
        assertThat(client.asks(1, READ).answers()).isEmpty();
        followers.get(1).echoesLast();
        assertThat(client.answers()).containsExactly("1 0");
    }

    @Test
    void aLeaderWaitsForZooKeeperFollowersAndResumesAtTheirPingResponse() {
        List<ScriptedLearner> followers = lead(3, false);
        ScriptedClient client = client(followers);
        leader.afterMillis(3900);
        assertThat(client.asks(1, READ).answers()).isEmpty();
        answersPings(followers.get(0));
        assertThat(client.answers()).containsExactly("1 0");
    }

    @Test
    void noSessionExpiresWhileTheLeaderHasNoLease() {
        List<ScriptedLearner> followers = lead(3, true);
        leader.client().connects(2000);
        followers.forEach(each -> each.ack(z(1, 1)));

        leader.forget();
        for (int millis = 0; millis < 3500; millis += INTERVAL) {
            leader.afterMillis(INTERVAL)
                    .step(new Event.PacketArriving(followers.get(0).link()));
        }

        assertThat(leader.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(leader.logged()).isEmpty();
    }

    @Test
    void r33_aSlowPacketKeepsTheLeaderButConfirmsNoRead() {
        List<ScriptedLearner> followers = lead(3, true);
        ScriptedClient client = client(followers);
        followers.get(1).disconnects();
        for (int millis = 0; millis < 3500; millis += INTERVAL) {
            leader.step(new Event.PacketArriving(followers.get(0).link())).afterMillis(INTERVAL);
        }
        assertThat(client.asks(1, READ).answers()).isEmpty();

        answersPings(followers.get(0));
        assertThat(client.answers()).containsExactly("1 0");
    }

    /** Answers the last ping round until no further one starts. */
    private static void answersPings(ScriptedLearner follower) {
        for (long answered = 0; answered < lastRound(follower); ) {
            answered = lastRound(follower);
            follower.echoes(answered);
        }
    }

    private static long lastRound(ScriptedLearner follower) {
        return follower.packets(PacketType.PING).stream()
                .mapToLong(QuorumPacket::zxid)
                .max()
                .orElse(0);
    }

    @Test
    void aFollowerWhoseDiskHoldsBackItsHeartbeatResponsesConfirmsReadsByPings() {
        List<ScriptedLearner> followers = lead(3, true);
        ScriptedClient client = client(followers);
        for (int xid = 1; xid <= 40; xid++) {
            leader.step(new Event.PacketArriving(followers.get(0).link())).afterMillis(INTERVAL);
            assertThat(client.asks(xid, READ).answers()).hasSize(xid);
            answersPings(followers.get(0));
        }
    }

    /** The follower may have restarted behind a partition, and elected another leader with the third server. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFollowerWithALongTimeoutConfirmsReadsOnlyForAShortOne(boolean haveHeartbeats) {
        List<ScriptedLearner> followers = lead(3, haveHeartbeats);
        ScriptedClient client = client(followers);
        followers.get(1).disconnects();
        for (int xid = 1; xid <= 20; xid++) {
            leader.afterMillis(INTERVAL);
            followers.get(0).echoesLast();
            assertThat(client.asks(xid, READ).answers()).hasSize(xid);
        }
        leader.afterMillis(HEARTBEAT.maxMillis());
        assertThat(client.asks(21, READ).answers()).hasSize(20);
    }

    @Test
    void disconnectedFollowersHaveTheMinimumTimeoutToReturn() {
        lead(3, true).forEach(ScriptedLearner::disconnects);
        assertThat(leader.afterMillis(HEARTBEAT.minMillis() - 1).status().role())
                .isEqualTo(PeerState.LEADING);
        assertThat(leader.afterMillis(INTERVAL).status().role()).isEqualTo(PeerState.LOOKING);
    }

    @ParameterizedTest
    @CsvSource({"50, LEADING", "200, LOOKING"})
    void votesForAnotherServerCountOnlyAfterTheLeaseHasExpired(int silentMillis, PeerState role) {
        lead(3, true);
        leader.afterMillis(silentMillis).looks(1, 2, z(1, 0), 1).looks(2, 2, z(1, 0), 1);
        assertThat(leader.status().role()).isEqualTo(role);
    }

    @ParameterizedTest
    @CsvSource({"true, LEADING", "false, LOOKING"})
    void r33_aFollowerOnASlowLinkKeepsTheLeaderOnlyIfItCompletesAQuorum(boolean anotherResponds, PeerState role) {
        List<ScriptedLearner> followers = lead(5, true);
        for (int beat = 0; beat < 20; beat++) {
            leader.afterMillis(INTERVAL)
                    .step(new Event.PacketArriving(followers.get(0).link()));
            if (anotherResponds) {
                followers.get(1).echoesLast();
            }
        }
        assertThat(leader.status().role()).isEqualTo(role);
    }

    @ParameterizedTest
    @CsvSource({"25, LOOKING", "125, LEADING"})
    void aLeaderWaitsLongerForFollowersThatAreUsuallySlow(int latencyMillis, PeerState role) {
        List<ScriptedLearner> followers = lead(3, true);
        for (int beat = 0; beat < 6; beat++) {
            leader.afterMillis(latencyMillis);
            followers.forEach(ScriptedLearner::echoesLast);
        }
        assertThat(leader.afterMillis(3L * HEARTBEAT.maxMillis()).status().role())
                .isEqualTo(role);
    }

    @Test
    void lateTimersExtendTheSilenceLimitButNotTheTimeoutThatTheLeaseUses() {
        List<ScriptedLearner> followers = lead(3, true);
        for (int beat = 0; beat < 5; beat++) {
            leader.forget().isAwayFor(3 * INTERVAL);
            followers.forEach(ScriptedLearner::echoesLast);
        }
        Heartbeat sent = Heartbeat.decode(
                followers.get(0).packets(PacketType.PING).get(0).data());
        assertThat(sent.silenceLimitMillis()).isGreaterThan(HEARTBEAT.maxMillis());
        assertThat(sent.minTimeoutMillis()).isLessThanOrEqualTo(HEARTBEAT.maxMillis());
    }

    @Test
    void sendingAShorterTimeoutShortensTheLeaseWithoutAResponse() {
        List<ScriptedLearner> followers = lead(3, true);
        ScriptedClient client = client(followers);
        followers.get(1).disconnects();
        leader.afterMillis(HEARTBEAT.maxMillis());
        followers.get(0).echoesLast(); // the only follower was given syncLimit
        leader.learner(2).ofOursWithHeartbeats().synchronizes(1, 1, z(1, 1));
        client.asks(1, READ);
        leader.afterMillis(HEARTBEAT.maxMillis());
        assertThat(client.asks(2, READ).answers()).containsExactly("1 0");
    }

    @Test
    void onlyOneProcessPauseExcusesAStalledDisk() {
        List<ScriptedLearner> followers = lead(3, true);
        leader.holdStorage();
        client(followers);
        followers.get(1).disconnects();
        leader.learner(2).ofOursWithHeartbeats().followerInfo(1); // it waits for that disk
        leader.afterMillis(INTERVAL);
        assertThat(leader.isAwayFor(500).status().role()).isEqualTo(PeerState.LEADING);
        assertThat(leader.isAwayFor(500).status().role()).isEqualTo(PeerState.LOOKING);
    }
}
