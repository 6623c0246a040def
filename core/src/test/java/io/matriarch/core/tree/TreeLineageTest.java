package io.matriarch.core.tree;

import static io.matriarch.core.peer.Entries.both;
import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.path;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.DeleteTxn;
import io.matriarch.wire.txn.SetAclTxn;
import io.matriarch.wire.txn.SetDataTxn;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TreeLineageTest {
    private static final List<LogEntry> SHARED = entries(1, 1, 2);

    static List<LogEntry> changes() {
        String path = path(z(1, 1));
        return List.of(
                entry(2, 1),
                entry(0, 0, z(2, 1), OpCode.SET_DATA, new SetDataTxn(path, Bytes.utf8("x"), 1)),
                entry(0, 0, z(2, 1), OpCode.SET_ACL, new SetAclTxn(path, Acl.READ, 1)),
                entry(0, 0, z(2, 1), OpCode.DELETE, new DeleteTxn(path)));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aLaterTreeMustHaveTheLastChangeOfAnyKind(LogEntry change) {
        List<LogEntry> written = both(SHARED, List.of(change));
        DataTree own = MemoryDisk.tree(written);
        List<LogEntry> later =
                List.of(entry(0, 0, z(5, 1), OpCode.SET_DATA, new SetDataTxn(path(z(1, 2)), Bytes.utf8("y"), 1)));

        assertThat(new TreeLineage(own).isIncludedIn(MemoryDisk.tree(both(written, later))))
                .isTrue();
        assertThat(new TreeLineage(own).isIncludedIn(MemoryDisk.tree(both(SHARED, later))))
                .isFalse();
        assertThat(new TreeLineage(own).isIncludedIn(new DataTree())).isFalse();
    }
}
