package io.matriarch.server.history;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.PastLog;
import io.matriarch.storage.SnapshotScan;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.NodeRecord;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.txn.Txn;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reconstructs the ACLs that znodes had at a past zxid, from the preceding snapshot and the log. */
final class AclHistory {
    private final FileSystem files;
    private final PastLog log;

    AclHistory(FileSystem files, PastLog log) {
        this.files = files;
        this.log = log;
    }

    /**
     * The reconstructed ACLs.
     *
     * @param start null on success; otherwise the earliest zxid for which ACLs can be reconstructed
     */
    record Lists(Map<String, List<Acl>> byPath, @Nullable Zxid start) {}

    /**
     * Returns the ACLs of those {@code paths} that existed after {@code at} was applied.
     *
     * @param start the zxid at which the log starts
     * @param upTo the newest committed transaction
     */
    Lists at(Zxid at, Zxid start, Zxid upTo, Set<String> paths) throws IOException {
        Zxid later = upTo;
        for (StoredFile file : log.snapshots()) {
            Zxid named = file.zxidOrZero();
            if (start.isAfter(named)) {
                break;
            } else if (named.isAfter(at)) {
                later = named;
                continue;
            }
            Loaded loaded = new Loaded(paths);
            SnapshotScan scan = SnapshotScan.read(files, file, loaded::take);
            Zxid end = scan.endOf(named);
            // A fuzzy snapshot may lack znodes that were deleted after its zxid.
            if (scan.damage() == null && !end.isAfter(at)) {
                return replayed(loaded, named, at, later);
            }
            later = scan.damage() == null ? end : later;
        }
        if (!start.equals(Zxid.ZERO)) {
            return new Lists(Map.of(), later);
        }
        Loaded empty = new Loaded(paths);
        DataTree tree = new DataTree();
        for (String path : paths) {
            Znode node = tree.find(path);
            if (node != null) {
                empty.lists.put(path, node.acl());
            }
        }
        return replayed(empty, Zxid.ZERO, at, later);
    }

    /** @param later the next zxid at which the ACLs are known without this part of the log */
    private Lists replayed(Loaded loaded, Zxid from, Zxid at, Zxid later) throws IOException {
        try {
            log.read(from, at, entry -> {
                ZnodeChange.forEach(Txn.decode(entry.payload()), loaded::apply);
                return true;
            });
        } catch (PastLog.GapException e) {
            // An unreadable record may have changed an ACL.
            return new Lists(Map.of(), later);
        }
        return new Lists(loaded.lists, null);
    }

    /** Collects the requested ACLs from a snapshot and the transactions after it. */
    private static final class Loaded {
        private final Set<String> paths;
        private final Map<String, List<Acl>> lists = new HashMap<>();
        private final Map<Long, List<Acl>> table = new HashMap<>();

        Loaded(Set<String> paths) {
            this.paths = paths;
        }

        void take(SnapshotPiece piece) {
            if (piece instanceof SnapshotPiece.WithAcls part) {
                table.putAll(part.acls());
            } else if (piece instanceof SnapshotPiece.Nodes nodes) {
                for (NodeRecord node : nodes.nodes()) {
                    String path = node.path().isEmpty() ? "/" : node.path();
                    List<Acl> acl = node.aclId() == NodeRecord.OPEN_ACL_ID ? Acl.OPEN : table.get(node.aclId());
                    if (acl != null) {
                        aclSet(path, acl);
                    }
                }
            }
        }

        void apply(ZnodeChange change) {
            if (change.acl() != null) {
                aclSet(change.path(), change.acl());
            } else if (change.operation() == ZnodeChange.Operation.DELETE) {
                lists.remove(change.path());
            }
        }

        private void aclSet(String path, List<Acl> acl) {
            if (paths.contains(path)) {
                lists.put(path, acl);
            }
        }
    }
}
