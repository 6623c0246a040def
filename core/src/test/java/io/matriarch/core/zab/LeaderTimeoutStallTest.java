package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.port.Effect;
import io.matriarch.wire.Zxid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-R29: a follower's own stalls are not blamed on the leader. */
class LeaderTimeoutStallTest {
    private static final int TIMEOUT = 100;

    private final PeerFixture follower = new PeerFixture(1, 3).with(new HeartbeatConfig(TIMEOUT, TIMEOUT));
    private final ScriptedLeader leader = follower.turnsTo(3)
            .accepts()
            .leaderInfoOfOurs(1)
            .diff(Zxid.ZERO)
            .newLeader(1)
            .upToDate()
            .beats(1, TIMEOUT);

    @Test
    void aFollowerThatWasPausedSendsNoProbeWhileItChecksForHeartbeats() {
        follower.isAwayFor(2 * TIMEOUT).afterMillis(1);
        assertThat(follower.status().isServing()).isTrue();
        assertThat(follower.effects(Effect.ProbeHost.class)).isEmpty();
    }

    /** The next heartbeat can be behind proposals that the host has not read yet. */
    @ParameterizedTest
    @ValueSource(ints = {TIMEOUT - 20, TIMEOUT - 1, TIMEOUT, TIMEOUT + 10, TIMEOUT + 21})
    void aPauseThatEndsNearTheTimeoutLeavesTimeToRead(int pauseMillis) {
        follower.isUnawareFor(pauseMillis);
        leader.proposes(entry(1, 1));
        follower.isAwayFor(0).afterMillis(TIMEOUT / 4 - 1);
        assertThat(follower.status().isServing()).isTrue();
        assertThat(follower.afterMillis(1).status().isServing()).isFalse();
    }

    @Test
    void anExpiredTimeoutCausesNoBusyLoopWhileTheDiskIsStalled() {
        follower.holdStorage();
        leader.proposes(entry(1, 1));
        follower.afterMillis(2 * TIMEOUT);
        assertThat(follower.status().isServing()).isTrue();
        assertThat(follower.peer().deadlineNanos()).isGreaterThan(follower.millis() * 1_000_000);
    }
}
