package io.matriarch.cli.restore;

import io.matriarch.cli.subtree.CounterAdvancer;
import io.matriarch.cli.subtree.SourceZnode;
import io.matriarch.cli.subtree.SparseTree;
import io.matriarch.cli.subtree.ZnodePaths;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.txn.CreateTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnBody;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds in the log the queue items that an earlier run has restored, so that a repeated command does not deliver them twice.
 *
 * <p>A producer can create an item with the same name and data by chance, and that one must not count. A session counts as a restore's
 * only after a transaction that no producer sends: a step of a counter, several of the items at once, or a name out of sequence.
 */
final class EarlierRuns {
    private final SparseTree found;

    /** The items that are not known to be restored, by their parent with their prefix, and by their data. */
    private final Map<List<Object>, Set<String>> missing = new HashMap<>();

    private final Set<Long> restoring = new HashSet<>();

    /** Marks the items in {@code found} as {@link #take} recognizes them. */
    EarlierRuns(SparseTree found) throws IOException {
        this.found = found;
        for (String path : found.paths()) {
            SparseTree.Node node = found.at(path);
            if (ZnodePaths.sequenceOf(path) >= 0
                    && node.role() == SourceZnode.Role.RESTORED
                    && node.children().isEmpty()) {
                byte[] data = node.data();
                missing.computeIfAbsent(keyOf(path, data == null ? null : Bytes.wrap(data)), key -> new TreeSet<>())
                        .add(path);
            }
        }
    }

    private static List<Object> keyOf(String path, @Nullable Bytes data) {
        return List.of(ZnodePaths.prefixOf(path), Optional.ofNullable(data));
    }

    void take(Txn txn) {
        List<TxnBody> parts = txn.body() instanceof MultiTxn multi
                ? multi.parts().stream().map(part -> part.body()).toList()
                : List.of(txn.body());
        List<CreateTxn> creates = parts.stream()
                .filter(CreateTxn.class::isInstance)
                .map(CreateTxn.class::cast)
                .toList();
        List<CreateTxn> exact = creates.stream()
                .filter(create -> candidates(create).contains(create.path()))
                .toList();
        long session = txn.header().clientId();
        if (exact.size() > 1
                || exact.stream()
                        .anyMatch(create -> ZnodePaths.sequenceOf(create.path()) != create.parentCVersion() - 1L)
                || creates.stream().anyMatch(create -> create.path().endsWith("/" + CounterAdvancer.CHILD))) {
            restoring.add(session);
        }
        for (CreateTxn create : restoring.contains(session) ? creates : List.<CreateTxn>of()) {
            Set<String> same = candidates(create);
            // A renumbered item stands for the first one with its data.
            String item = same.contains(create.path())
                    ? create.path()
                    : same.stream().findFirst().orElse(null);
            if (item != null) {
                same.remove(item);
                found.at(item).markDelivered();
            }
        }
    }

    private Set<String> candidates(CreateTxn create) {
        return ZnodePaths.sequenceOf(create.path()) < 0
                ? Set.of()
                : missing.getOrDefault(keyOf(create.path(), create.data()), Set.of());
    }
}
