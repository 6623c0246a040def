package io.matriarch.core.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.core.peer.Entries;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.Recovered;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A call that violates a precondition of {@link History} fails before it changes the tree or the disk. */
class HistoryPreconditionsTest {
    private static final Now NOW = new Now(0, 0);

    private final List<Effect> effects = new ArrayList<>();
    private final ZabContext zab = ZabFixture.zab(effects::add, NOW);
    private final History history = zab.history();

    @Test
    void commitBeyondTheLog_appliesNothing() {
        history.append(proposal(1));
        assertThatIllegalStateException()
                .isThrownBy(() -> history.commitThrough(NOW, Zxid.of(5, 2)))
                .withMessageContainingAll("0x500000002", "0x500000001");
        assertThat(history.appliedCount()).isZero();
    }

    @Test
    void truncationBeyondTheLog_doesNotAdvanceIt() {
        history.append(proposal(1));
        assertThatIllegalStateException().isThrownBy(() -> history.truncate(Zxid.of(5, 2)));
        assertThat(history.lastLogged()).isEqualTo(Zxid.of(5, 1));
        assertThat(effects).singleElement().isInstanceOf(Effect.Append.class);
    }

    @Test
    void duringAReload_theHistoryCannotChange() {
        history.reload(effects::add);
        assertThatIllegalStateException().isThrownBy(() -> history.append(proposal(1)));
        assertThatIllegalStateException().isThrownBy(() -> history.commitAll(NOW));
        assertThatIllegalStateException().isThrownBy(() -> history.truncate(history.lastLogged()));
        assertThatIllegalStateException().isThrownBy(() -> history.takeSnapshot(NOW, new DataTree(), Zxid.of(5, 1)));
        assertThatIllegalStateException().isThrownBy(() -> zab.epochs().enter(5, history));
        assertThat(effects).singleElement().isInstanceOf(Effect.ReloadDatabase.class);
    }

    @Test
    void anAppendThatLeavesAGap_logsNothing() {
        history.append(proposal(1));
        assertThatIllegalStateException()
                .isThrownBy(() -> history.append(proposal(3)))
                .withMessageContainingAll("0x500000003", "0x500000001");
        assertThat(effects).hasSize(1);
    }

    @Test
    void aDamagedHistory_changesOnlyByASnapshot() {
        history.repairedUpTo(new Damage("a record is corrupt", "restore a backup", null));
        assertThatIllegalStateException().isThrownBy(() -> history.append(proposal(1)));
        assertThatIllegalStateException().isThrownBy(() -> zab.epochs().enter(5, history));
        history.takeSnapshot(NOW, new DataTree(), Zxid.of(5, 0));
        history.append(proposal(1));
        assertThat(history.lastLogged()).isEqualTo(Zxid.of(5, 1));
    }

    @Test
    void aTreeWithATruncatedTransaction_mustBeReloadedFirst() {
        history.reload(effects::add);
        history.reloaded(NOW, new MemoryDisk().log(Entries.entries(5, 1, 2)).recovered());
        assertThat(history.truncate(Zxid.of(5, 1))).isTrue();
        assertThatIllegalStateException()
                .isThrownBy(() -> history.append(proposal(2)))
                .withMessageContaining("truncated transaction 0x500000002");
    }

    @Test
    void aReloadThatWasNotRequested_replacesNothing() {
        Recovered other = new MemoryDisk().log(Entries.entries(5, 1, 2)).recovered();
        assertThatIllegalStateException().isThrownBy(() -> history.reloaded(NOW, other));
        assertThat(history.lastLogged()).isEqualTo(Zxid.ZERO);
    }

    @Test
    void aReservedEpoch_isEnteredOnlyAfterThePromise() {
        zab.epochs().reserveFor(new ServerId(2));
        assertThatIllegalStateException().isThrownBy(() -> zab.epochs().enter(6, history));
        zab.epochs().enter(5, history);
        zab.epochs().accept(6);
        zab.epochs().enter(6, history);
        assertThat(zab.epochs().current()).isEqualTo(6);
    }

    @Test
    void anEpochBelowTheLog_isNotEntered() {
        zab.epochs().accept(7);
        history.takeSnapshot(NOW, new DataTree(), Zxid.of(7, 0));
        assertThatIllegalStateException()
                .isThrownBy(() -> zab.epochs().enter(6, history))
                .withMessageContainingAll("epoch 6", "0x700000000");
    }

    private static Proposal proposal(int counter) {
        return Proposal.of(
                new Txn(new TxnHeader(1, counter, Zxid.of(5, counter), 0, OpCode.ERROR), new ErrorTxn(-101), null));
    }
}
