package io.matriarch.backup.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.report.Progress;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.wire.Acl;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CloseSessionTxn;
import io.matriarch.wire.txn.CreateContainerTxn;
import io.matriarch.wire.txn.CreateSessionTxn;
import io.matriarch.wire.txn.CreateTtlTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnHeader;
import java.io.StringWriter;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Deletions whose transaction does not tell the whole story. */
class HistoryScanTest {
    private final StringWriter text = new StringWriter();
    private final HistoryPrinter printer = new HistoryPrinter() {
        @Override
        public void change(ZnodeChange change, Previous previous, @Nullable SessionClient client) {
            text.append(change.operation() + " " + change.path() + " " + change.detail() + " by "
                    + change.header().clientId());
        }
    };
    private final DataTree tree = new DataTree();
    private final HistoryScan scan = new HistoryScan(
            new HistoryScan.Query("/", true, new Period(null, null)),
            new SessionClients(),
            new HistoryOutput(printer, note -> {}, Progress.NONE, () -> false));

    /** Returns the output for one transaction. */
    private String apply(long session, int type, TxnBody body) {
        text.getBuffer().setLength(0);
        Txn txn = new Txn(new TxnHeader(session, 0, tree.lastApplied().next(), 0, type), body, null);
        scan.visit(txn, tree);
        tree.apply(txn, TreeListener.NONE);
        return text.toString();
    }

    @Test
    void tellsAnEmptyContainerFromAnExpiredTtl() {
        apply(1, OpCode.CREATE_CONTAINER, new CreateContainerTxn("/c", null, Acl.OPEN, 1));
        apply(1, OpCode.CREATE_TTL, new CreateTtlTxn("/t", null, Acl.OPEN, 2, 100));

        assertThat(apply(0, OpCode.DELETE_CONTAINER, new DeleteTxn("/c"))).isEqualTo("DELETE /c EMPTY_CONTAINER by 0");
        assertThat(apply(0, OpCode.DELETE_CONTAINER, new DeleteTxn("/t"))).isEqualTo("DELETE /t TTL_EXPIRED by 0");
        assertThat(scan.incidents().shown()).isEmpty();
    }

    @Test
    void findsTheEphemeralZnodesThatAnOldCloseSessionDoesNotList() {
        apply(1, OpCode.CREATE_SESSION, new CreateSessionTxn(4000));
        apply(1, OpCode.CREATE, new CreateTxn("/lock", null, Acl.OPEN, true, 1));

        assertThat(apply(1, OpCode.CLOSE_SESSION, new CloseSessionTxn(null)))
                .isEqualTo("DELETE /lock SESSION_EXPIRED by 1");
    }
}
