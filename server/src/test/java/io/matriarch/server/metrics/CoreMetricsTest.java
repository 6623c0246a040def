package io.matriarch.server.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.IntegrityStatus;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.KeeperStatus;
import io.matriarch.core.request.ThrottleFigures;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The metrics that {@code mntr} reads from the core (SURFACE-3.2, SURFACE-5.2). */
class CoreMetricsTest {
    @Test
    void reportsVersionAndStatesBeforeTheDashboardMetrics() {
        String text = mntr(PeerState.LEADING, false);

        assertThat(text)
                .startsWith("zk_version\t" + ProcessInfo.version()
                        + "\nzk_server_state\tleader\nzk_peer_state\tleading - broadcast\nzk_avg_latency\t2.6857\n");
        assertThat(text.lines())
                .contains(
                        "zk_znode_count\t56",
                        "zk_synced_followers\t2",
                        "zk_followers\t2",
                        "zk_pending_syncs\t4",
                        "zk_digest_mismatches_count\t7",
                        "zk_fsync_threshold_exceed_count\t8");
    }

    @Test
    void followerReportsItsObserversAndObserverItsMaster() {
        assertThat(mntr(PeerState.FOLLOWING, false))
                .contains("zk_synced_observers\t2\n")
                .doesNotContain("observer_master_id");
        assertThat(mntr(PeerState.OBSERVING, false))
                .contains("zk_observer_master_id\t3\n")
                .doesNotContain("synced_observers");
    }

    @Test
    void aReadOnlyServerHasNoStateInAnEnsemble() {
        assertThat(mntr(PeerState.LOOKING, true).lines())
                .contains("zk_server_state\tread-only", "zk_global_sessions\t3", "zk_local_sessions\t5")
                .noneMatch(line -> line.startsWith("zk_peer_state"));
    }

    private static String mntr(PeerState role, boolean isReadOnly) {
        ServerId self = new ServerId(1);
        PeerStatus core = new PeerStatus(
                self,
                role,
                "broadcast",
                false,
                !isReadOnly,
                isReadOnly,
                null,
                new ServerId(3),
                1,
                1,
                1,
                Zxid.ZERO,
                Zxid.ZERO,
                Zxid.ZERO,
                55,
                1,
                2,
                3,
                5,
                4000,
                2,
                2,
                2,
                0,
                4,
                Configuration.standalone(self),
                Configuration.standalone(self),
                7,
                new ClientStats(1, 1, 390, 483, 0, 2.685712, 86, ThrottleFigures.NONE),
                new IntegrityStatus(
                        EnsembleId.NONE, null, null, new TreeMap<>(), false, false, false, List.of(), List.of()),
                KeeperStatus.DISABLED);
        StatusSnapshot status = StatusSnapshot.of(core, 8, new Sizes());
        return new Readings(CoreMetrics.infoFields(status), CoreMetrics.families(status, null), List.of(), false)
                .mntr();
    }
}
