package io.matriarch.core.zab.log;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.Database;
import io.matriarch.core.database.ReplicationMemory;
import io.matriarch.core.peer.Entries;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.ReplicationConfig;
import io.matriarch.core.zab.ZabFixture;
import io.matriarch.core.zab.role.ZabContext;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Committing and replacing a history, and planning a synchronization from it. */
class ReplicatedHistoryTest {
    private static final Now NOW = new Now(0, 0);

    private final List<Effect> effects = new ArrayList<>();
    private final ZabContext zab = ZabFixture.zab(effects::add, NOW);
    private final History history = zab.history();

    private void append(LogEntry next) {
        history.append(Proposal.decode(next.zxid(), next.payload()));
    }

    @Test
    void anEntryIsBacklogUntilDurableAndCountsAsAppliedOnceCommitted() {
        long sizeBytes = entry(5, 1).payload().length();
        entries(5, 1, 3).forEach(this::append);
        zab.gate().stored(1);
        assertThat(zab.gate().waitingBytes()).isEqualTo(2 * sizeBytes);
        assertThat(history.appliedCount()).isZero();
        history.commitAll(NOW);
        assertThat(history.appliedCount()).isEqualTo(3);
        assertThat(history.appliedBytes()).isEqualTo(3 * sizeBytes);
    }

    @Test
    void theLogTail_hasRoomForAnEntryLargerThanItsBuffer() {
        history.buffers().fixAt(3);
        append(entry(5, 1));
        assertThat(history.buffers().tailLimitBytes()).isGreaterThan(ReplicationMemory.bytesOf(entry(5, 1)));
    }

    @Test
    void proposalsOfAReplacedHistoryAreNeverApplied() {
        append(entry(4, 1));
        history.replace(NOW, new DataTree(), 1, z(5, 0));
        history.commitAll(NOW);
        assertThat(history.tree().find(Entries.path(z(4, 1)))).isNull();
    }

    @Test
    void aSnapshotInstallationIsInFlightUntilItIsDurable() {
        history.replace(NOW, new DataTree(), 1, z(5, 0));
        assertThat(zab.gate().isInstallingSnapshot()).isTrue();
        zab.gate().stored(1);
        assertThat(zab.gate().isInstallingSnapshot()).isFalse();
    }

    @Test
    void aDiscardedHistoryIsBlankAfterTheReloadDespitePendingProposals() {
        append(Entries.opens(1, 1000, z(5, 1)));
        history.discard(effects::add, false);
        assertThat(history.isReloading()).isTrue();
        assertThat(history.whyUnusable()).contains("reloaded");
        history.reloaded(NOW, new MemoryDisk().recovered());
        assertThat(history.isBlank()).isTrue();
    }

    @Test
    void damageIsReportedUntilASnapshotReplacesTheHistory() {
        Damage damage = new Damage("a record is corrupt", "restore a backup", null);
        history.repairedUpTo(damage);
        assertThat(history.damage()).isEqualTo(damage);
        assertThat(history.whyUnusable()).contains("damaged");
        history.replace(NOW, new DataTree(), 1, z(5, 0));
        assertThat(history.damage()).isNull();
    }

    @Test
    void aLearnerAtAPendingProposalNeedsOnlyADiff() {
        entries(4, 1, 3).forEach(this::append);
        assertThat(history.planFor(z(4, 1), z(4, 3), false, 5)).isEqualTo(new SyncPlan.Diff(entries(4, 2, 3)));
    }

    @Test
    void r12_aDivergedLearnerThatCannotTruncateGetsASnapshot() {
        append(entry(4, 1));
        assertThat(history.planFor(z(4, 2), z(4, 1), true, 5)).isEqualTo(new SyncPlan.Trunc(z(4, 1)));
        assertThat(history.planFor(z(4, 2), z(4, 1), false, 5)).isEqualTo(new SyncPlan.Snap());
    }

    @ParameterizedTest
    @CsvSource({"-1, false", "0, true", "0.33, true"})
    void onlyANegativeSizeFactorDisablesADiffFromTheLog(double factor, boolean readsLog) {
        Recovered recovered = new MemoryDisk().log(entries(4, 1, 3)).recovered();
        ReplicationConfig config = ReplicationConfig.DEFAULT.withWindow(1, factor);
        History leader =
                new History(zab.gate(), new Database(recovered.tree()), zab.configurations(), recovered, config);
        assertThat(leader.planFor(z(4, 1), z(4, 3), true, 5))
                .isEqualTo(readsLog ? new SyncPlan.FromLog(z(4, 2)) : new SyncPlan.Snap());
    }
}
