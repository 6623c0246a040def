package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerConfig;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.port.Event;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** ZAB-R41: a restarted server leads while server 1, which may have been its last leader, is silent. */
class LeasePromiseClausesTest {
    private static final int INIT_MILLIS = 200;
    private static final int PROMISE_MILLIS = 500;

    private final PeerFixture leader = new PeerFixture(3, 3);

    @BeforeEach
    void electedDirectlyAfterARestart() {
        Configuration all = PeerFixture.configuration(3, 3);
        Limits limits =
                Limits.ofTicks(100, INIT_MILLIS / 100, PROMISE_MILLIS / 100).withHeartbeat(HeartbeatConfig.DEFAULT);
        leader.restartWith(
                        new PeerConfig(new ServerId(3), all, all, limits),
                        new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2)).recovered())
                .step(new Event.TimePassed())
                .looks(2, 3, z(1, 2), 1);
        while (leader.status().role() != PeerState.LEADING) {
            assertThat(leader.afterMillis(1).millis()).isLessThan(PROMISE_MILLIS - INIT_MILLIS);
        }
    }

    @Test
    void r41_theWaitForTheLeaseDoesNotCountTowardInitLimit() {
        leader.learner(2).synchronizes(1, 1, z(1, 2));
        leader.afterMillis(PROMISE_MILLIS - 1 - leader.millis());
        assertThat(leader.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(leader.status().isServing()).isFalse();
        assertThat(leader.afterMillis(1).status().isServing()).isTrue();
    }

    @Test
    void r41_initLimitStillEndsASynchronizationWithoutAQuorum() {
        leader.learner(2).followerInfo(1).ackEpoch(1, z(1, 2));
        leader.afterMillis(PROMISE_MILLIS + INIT_MILLIS - 1 - leader.millis());
        assertThat(leader.status().role()).isEqualTo(PeerState.LEADING);
        assertThat(leader.afterMillis(1).status().role()).isEqualTo(PeerState.LOOKING);
    }

    @Test
    void r41_aRefusedConnectionEndsTheWait() {
        leader.learner(2).synchronizes(1, 1, z(1, 2));
        assertThat(leader.status().isServing()).isFalse();
        assertThat(leader.refuses(1).status().isServing()).isTrue();
    }
}
