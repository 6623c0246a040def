package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import org.junit.jupiter.api.Test;

/** A ZooKeeper learner answers reads for syncLimit after its leader's last packet. Fast heartbeats must not shorten that time. */
class CutOffLearnerTest {
    private static final int HEARTBEAT_TIMEOUT = 100;
    private static final Request READ = new Request.GetData("/", false);

    private final PeerFixture follower =
            new PeerFixture(1, 3).with(new HeartbeatConfig(HEARTBEAT_TIMEOUT, HEARTBEAT_TIMEOUT));
    private final ScriptedLeader leader = follower.turnsTo(3).accepts();
    private final ScriptedClient client = follower.client();

    CutOffLearnerTest() {
        leader.leaderInfoOfOurs(1)
                .diff(follower.status().lastLogged())
                .newLeader(1)
                .upToDate();
        leader.opensSession(client, 20 * PeerFixture.TICK, z(1, 1));
    }

    private void loseHeartbeats() {
        leader.beats(1, HEARTBEAT_TIMEOUT);
        follower.afterMillis(HEARTBEAT_TIMEOUT);
        assertThat(follower.status().role()).isEqualTo(PeerState.LOOKING);
    }

    @Test
    void readsAreAnsweredUntilSyncLimitHasPassed() {
        loseHeartbeats();
        client.asks(1, READ);
        follower.afterMillis(PeerFixture.SYNC_LIMIT * PeerFixture.TICK - HEARTBEAT_TIMEOUT - 1);
        client.asks(2, READ);
        follower.afterMillis(1);
        client.asks(3, READ);

        assertThat(client.answers()).containsExactly("1 0", "2 0");
    }

    @Test
    void aReadDoesNotOvertakeAHeldWrite() {
        loseHeartbeats();
        client.asks(1, READ).asks(2, ScriptedClient.create("/x", 0)).asks(3, READ);

        assertThat(client.answers()).containsExactly("1 0");
    }

    @Test
    void aReadDoesNotOvertakeAWriteInDoubt() {
        client.asks(1, ScriptedClient.create("/x", 0));
        loseHeartbeats();
        client.asks(2, READ);

        assertThat(client.answers()).isEmpty();
    }

    @Test
    void aLinearizableReadWaits() {
        client.asks(-4, new Request.Auth(0, "matriarch", Bytes.utf8("reads=linearizable")));
        loseHeartbeats();
        client.asks(1, READ);

        assertThat(client.answers()).containsExactly("-4 0");
    }

    @Test
    void readsStopWhenTheSynchronizationWithTheNextLeaderStarts() {
        loseHeartbeats();
        ScriptedLeader next = follower.turnsTo(2).accepts();
        client.asks(1, READ);
        next.leaderInfoOfOurs(2);
        client.asks(2, READ);

        assertThat(client.answers()).containsExactly("1 0");
    }

    @Test
    void readsStopWhenTheLeaderClosesTheConnection() {
        leader.beats(1, HEARTBEAT_TIMEOUT).disconnects();
        client.asks(1, READ);

        assertThat(client.answers()).isEmpty();
    }
}
