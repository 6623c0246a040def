package io.matriarch.core.database;

import io.matriarch.core.port.Now;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.core.tree.TxnResult;
import io.matriarch.wire.txn.Txn;

/**
 * The committed state of a server. The log applies transactions to it, or replaces its tree with one loaded from disk or received from a
 * leader. The client service is notified of both.
 */
public final class Database {
    private final MemoryLimits memory;
    private final ReplicationMemory replication;
    private DataTree tree;
    private long incomingBytes;
    private Listener listener = Listener.NONE;

    /** Receives database changes on behalf of the client service. */
    public interface Listener {
        Listener NONE = new Listener() {
            @Override
            public TreeListener changes() {
                return TreeListener.NONE;
            }

            @Override
            public void applied(Now now, Txn txn, TxnResult result) {}

            @Override
            public void replaced(Now now) {}
        };

        /** Returns the listener that is called right after each change to the tree. */
        TreeListener changes();

        /** Called after {@code txn} has been fully applied to the tree. */
        void applied(Now now, Txn txn, TxnResult result);

        /** Called after the tree was replaced. The differences between the two trees are not reported. */
        void replaced(Now now);
    }

    /** A database without memory limits. */
    public Database(DataTree tree) {
        this(tree, MemoryBudget.UNLIMITED);
    }

    public Database(DataTree tree, MemoryBudget budget) {
        this.tree = tree;
        this.memory = new MemoryLimits(budget, () -> this.tree.heapBytes() + incomingBytes);
        this.replication = new ReplicationMemory(memory);
    }

    public MemoryLimits memory() {
        return memory;
    }

    public ReplicationMemory replication() {
        return replication;
    }

    /** Charges the ledger for a second tree that is being built. */
    public void setIncomingBytes(long bytes) {
        incomingBytes = bytes;
    }

    /** Sets the listener, replacing the previous one. */
    public void setListener(Listener other) {
        listener = other;
    }

    public DataTree tree() {
        return tree;
    }

    public void apply(Now now, Txn txn) {
        TxnResult result = tree.apply(txn, listener.changes());
        listener.applied(now, txn, result);
    }

    public void replace(Now now, DataTree other) {
        tree = other;
        listener.replaced(now);
    }
}
