package io.matriarch.server.internal.inspection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CloseSessionTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnHeader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EphemeralListTest {
    private final DataTree tree = new DataTree();

    private void apply(long sessionId, int type, TxnBody body) {
        Zxid zxid = tree.lastApplied().next();
        tree.apply(new Txn(new TxnHeader(sessionId, 1, zxid, 0, type), body, null), TreeListener.NONE);
    }

    @Test
    void copiesTheFirstPathsInSlicesAsTheyWereAtTheStart() {
        for (int i = 0; i < 9; i++) {
            apply(1L + i / 3, OpCode.CREATE, new CreateTxn("/e" + i, Bytes.EMPTY, Acl.OPEN, true, -1));
        }
        EphemeralList list = new EphemeralList(tree, 5, Long.MAX_VALUE);

        assertThat(list.copyPaths(2)).isFalse();
        apply(1, OpCode.CLOSE_SESSION, new CloseSessionTxn(null));
        assertThat(list.copyPaths(2)).isFalse();
        assertThat(list.copyPaths(2)).isTrue();
        assertThat(list.paths()).isEqualTo(Map.of(1L, List.of("/e0", "/e1", "/e2"), 2L, List.of("/e3", "/e4")));
        assertThat(list.owners()).isEqualTo(3);
        assertThat(list.omitted()).isEqualTo(4);
    }
}
