package io.matriarch.backup.restore;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.RestorableRange;
import io.matriarch.backup.history.DeletionFinder;
import io.matriarch.backup.subtree.PlanPolicy;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.CreateContainerTxn;
import io.matriarch.wire.txn.CreateTtlTxn;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The facts about the restored znodes that the source's log holds after the restore point. Reading them needs no tree. */
final class LaterHistory implements PlanPolicy.Recreated {
    private final Predicate<String> isRestored;
    private final ObjLongConsumer<String> counters;
    private final List<RestorableRange> ranges;
    private final Zxid point;

    /** The czxid of each restored path that was last created as a container or TTL znode. */
    private final Map<String, Long> temporary = new HashMap<>();

    /** The latest delete of the deletion that starts right after the restore point; null if there is none, or after its end. */
    private @Nullable TxnHeader deleting;

    private boolean isFirst = true;
    private final Set<String> written = new HashSet<>();
    private final List<String> missed = new ArrayList<>();

    /**
     * Reads the log after {@code point}.
     *
     * @param counters receives the path of a restored znode and a value that its sequence counter has reached
     */
    LaterHistory(
            Archive archive, Zxid point, String root, Predicate<String> isRestored, ObjLongConsumer<String> counters)
            throws IOException {
        this.isRestored = isRestored;
        this.counters = counters;
        this.ranges = archive.ranges();
        this.point = point;
        archive.read(point, txn -> {
            take(txn.header(), txn.body());
            if (isFirst || deleting != null) {
                ZnodeChange.forEach(txn, change -> followDeletion(change, root));
            }
            isFirst = false;
        });
    }

    private void take(TxnHeader header, TxnBody body) {
        if (body instanceof MultiTxn multi && !multi.isFailed()) {
            multi.parts().forEach(part -> take(header, part.body()));
        } else if (body instanceof CreateTxn create) {
            created(create.path(), create.parentCVersion(), 0);
        } else if (body instanceof CreateContainerTxn create) {
            created(create.path(), create.parentCVersion(), header.zxid().value());
        } else if (body instanceof CreateTtlTxn create) {
            created(create.path(), create.parentCVersion(), header.zxid().value());
        }
    }

    private void created(String path, int parentCounter, long temporaryCzxid) {
        String parent = ZnodePath.parentOrRoot(path);
        if (isRestored.test(parent)) {
            counters.accept(parent, parentCounter);
        }
        if (temporaryCzxid != 0 && isRestored.test(path)) {
            temporary.put(path, temporaryCzxid);
        }
    }

    private void followDeletion(ZnodeChange change, String root) {
        TxnHeader header = change.header();
        TxnHeader last = deleting;
        if (last != null && header.timeMillis() - last.timeMillis() > DeletionFinder.MAX_PAUSE_MILLIS) {
            deleting = null;
        } else if (!ZnodeChange.isWithin(change.path(), root) || change.detail() == ZnodeChange.Detail.EPHEMERAL) {
            return;
        } else if (change.hasData()) {
            written.add(change.path());
        } else if (change.operation() == ZnodeChange.Operation.DELETE
                && change.detail() == null
                && (isFirst || (last != null && last.clientId() == header.clientId()))) {
            deleting = header;
            if (written.remove(change.path())) {
                missed.add(change.path());
            }
        }
    }

    /** The znodes that clients wrote while a deletion was in progress, if the restore point is the start of that deletion. */
    List<String> writtenDuringDeletion() {
        return missed;
    }

    @Override
    public PlanPolicy.Lifetime lifetimeOf(String path, long czxid) {
        Zxid created = new Zxid(czxid);
        if (temporary.getOrDefault(path, 0L) == czxid) {
            return PlanPolicy.Lifetime.TEMPORARY;
        }
        boolean isSeen = created.isAfter(point)
                && ranges.stream().anyMatch(range -> range.contains(created) && created.isAfter(range.first()));
        return isSeen ? PlanPolicy.Lifetime.PERSISTENT : PlanPolicy.Lifetime.UNKNOWN;
    }
}
