package io.matriarch.backup.restore;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.subtree.QueuePositions;
import io.matriarch.backup.subtree.SourceZnode.Role;
import io.matriarch.backup.subtree.SparseTree;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.server.history.ZnodeChange.Operation;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.zookeeper.data.ACL;

/**
 * Collects what some sessions deleted or overwrote in a subtree, each znode as it was at that moment. Other clients keep working during a
 * deletion, so no single state of the tree has these znodes. What they deleted meanwhile, such as consumed queue items, stays deleted.
 *
 * <p>The effects of {@code --deleted-until} and {@code --written-until} are in docs/reference/history.md.
 */
final class UndoScan implements Archive.Visitor {
    private final String root;
    private final Zxid last;
    private final boolean isOfDeletes;
    private final SparseTree found = new SparseTree();

    /** The ACLs from before the session changed them. The shell's deleteall removes the CREATE permission from a busy queue. */
    private final Map<String, List<ACL>> originalAcls = new HashMap<>();

    /** The items of a queue that was created again, whose names earlier items have. */
    private final List<Map.Entry<String, SparseTree.Content>> secondItems = new ArrayList<>();

    private final Set<Long> sessions = new HashSet<>();
    private Zxid reached = Zxid.NONE;
    private boolean hasFound;

    private UndoScan(String root, Zxid last, boolean isOfDeletes) {
        this.root = root;
        this.last = last;
        this.isOfDeletes = isOfDeletes;
    }

    /** Reads the transactions after {@code point} up to {@code last}. The sessions are that of the first one, and {@code more}. */
    static SparseTree read(Archive archive, Zxid point, Zxid last, String root, boolean isOfDeletes, List<Long> more)
            throws IOException {
        UndoScan scan = new UndoScan(root, last, isOfDeletes);
        scan.sessions.addAll(more);
        archive.scan(point, scan);
        if (!scan.reached.equals(last)) {
            throw new RestoreException(archive + " has no transaction " + last + " after " + point
                    + ". Use a newer backup, or the source that 'matriarch history' has read.");
        } else if (!scan.hasFound) {
            throw new RestoreException("The session of the transaction after " + point
                    + (isOfDeletes ? " deleted" : " overwrote") + " nothing in " + root + " until " + last
                    + ". Use the command that 'matriarch history' prints.");
        }
        scan.secondItems.forEach(item -> scan.append(item.getKey(), item.getValue()));
        return scan.found;
    }

    private void append(String path, SparseTree.Content item) {
        SparseTree.Node parent = found.at(ZnodePath.parentOrRoot(path));
        long number = parent.nextSequence();
        found.at(ZnodePaths.prefixOf(path) + String.format(Locale.ROOT, "%010d", number))
                .set(Role.RESTORED, item);
        parent.raiseSequence(number + 1);
    }

    @Override
    public boolean visit(Txn txn, DataTree before) {
        TxnHeader header = txn.header();
        if (header.zxid().isAfter(last)) {
            return false;
        }
        if (reached.equals(Zxid.NONE)) {
            sessions.add(header.clientId());
        }
        reached = header.zxid();
        boolean isOwn = sessions.contains(header.clientId());
        ZnodeChange.forEach(txn, change -> {
            Znode znode = before.find(change.path());
            if (znode != null && QueuePositions.isAdvance(change, znode.data())) {
                return;
            }
            boolean isRestorable =
                    znode != null && znode.ephemeralOwner() == 0 && !ZnodePaths.isReserved(change.path());
            if (znode != null && isRestorable && isOwn && ZnodeChange.isWithin(change.path(), root)) {
                take(change, znode, before);
            } else if (!isOfDeletes
                    && !isOwn
                    && found.find(change.path()) != null
                    && found.at(change.path()).role() == Role.RESTORED
                    && znode != null) {
                // Another client has written the znode since, and that write stays.
                found.at(change.path()).set(Role.ANCESTOR, TreeZnode.of(znode).content());
            }
        });
        return true;
    }

    private void take(ZnodeChange change, Znode znode, DataTree before) {
        String path = change.path();
        TreeZnode state = TreeZnode.of(znode);
        Operation operation = change.operation();
        if (isOfDeletes && operation == Operation.SET_ACL) {
            originalAcls.putIfAbsent(path, state.acl());
        }
        if (operation == Operation.CREATE || isOfDeletes != (operation == Operation.DELETE)) {
            return;
        }
        SparseTree.Node node = found.at(path);
        // Clients can create a znode again, so that the session deletes it twice. The first one had the real state.
        boolean hasData = state.dataBytes() > 0 && !QueuePositions.matches(path, znode.data());
        if (node.role() != Role.RESTORED || (isOfDeletes && node.dataBytes() == 0 && hasData)) {
            PastContent content = state.content();
            node.set(Role.RESTORED, content.withAcl(originalAcls.getOrDefault(path, content.acl())));
        } else if (isOfDeletes && ZnodePaths.sequenceOf(path) >= 0 && znode.createdChildren() == 0) {
            secondItems.add(Map.entry(path, state.content()));
        }
        node.raiseSequence(state.nextSequence());
        hasFound = true;
        found.at(ZnodePath.parentOrRoot(path))
                .raiseSequence(Objects.requireNonNull(before.find(ZnodePath.parentOrRoot(path)))
                        .createdChildren());
        for (String above = ZnodePath.parentOrRoot(path);
                found.at(above).role() == Role.REQUIRED;
                above = ZnodePath.parentOrRoot(above)) {
            TreeZnode ancestor = TreeZnode.of(Objects.requireNonNull(before.find(above)));
            found.at(above).set(Role.ANCESTOR, ancestor.content());
            found.at(above).raiseSequence(ancestor.nextSequence());
        }
    }
}
