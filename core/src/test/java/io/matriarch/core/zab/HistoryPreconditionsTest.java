package io.matriarch.core.zab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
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
    private final History history = ZabFixture.zab(effects::add, NOW).history();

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
        assertThat(effects).singleElement().isInstanceOf(Effect.ReloadDatabase.class);
    }

    private static Proposal proposal(int counter) {
        return Proposal.of(
                new Txn(new TxnHeader(1, counter, Zxid.of(5, counter), 0, OpCode.ERROR), new ErrorTxn(-101), null));
    }
}
