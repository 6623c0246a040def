package io.matriarch.admin.verify;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleMembers;
import io.matriarch.admin.observer.ObserverConnection;
import io.matriarch.admin.observer.QuorumConnector;
import io.matriarch.admin.report.LimitHints;
import io.matriarch.admin.report.Progress;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.Txn;
import java.io.Closeable;
import java.io.IOException;

/** An observer that keeps the leader's tree in memory. */
public final class MemoryObserver implements Closeable {
    private static final long MAX_BACKLOG_BYTES =
            Math.min(64L << 20, Runtime.getRuntime().maxMemory() / 16);

    private final ObserverConnection connection;
    private final UnappliedTransactions backlog = new UnappliedTransactions(MAX_BACKLOG_BYTES);
    private final int timeoutMillis;
    private String method = "all transactions";
    private ShadowTree shadow = new ShadowTree(new DataTree());

    private MemoryObserver(ObserverConnection connection, int timeoutMillis) {
        this.connection = connection;
        this.timeoutMillis = timeoutMillis;
    }

    /**
     * Finds the leader and synchronizes with it.
     *
     * @throws CannotVerifyException if no server responds as a leader
     */
    public static MemoryObserver join(EnsembleMembers members, long ownId, QuorumConnector connector, Progress progress)
            throws CannotVerifyException {
        return ObserverConnection.join(members.quorumAddresses(), ownId, connector, connection -> {
            MemoryObserver observer = new MemoryObserver(connection, connector.timeoutMillis());
            connection.synchronize(Zxid.NONE, observer.new Synchronization(), progress);
            observer.shadow.tree().advanceTo(Zxid.of(connection.epoch(), 0));
            observer.startListening();
            return observer;
        });
    }

    /** Builds the tree from the leader's history. */
    private final class Synchronization implements ObserverConnection.SyncListener {
        @Override
        public void snapshot(DataTree tree) {
            shadow = new ShadowTree(tree);
            method = "a snapshot at " + tree.lastApplied();
        }

        @Override
        public void transaction(LogEntry entry) {
            shadow.apply(decode(entry));
        }

        @Override
        public void newLeader() {
            shadow.becomeExact();
        }
    }

    private static UnappliedTransactions.Entry decode(LogEntry entry) {
        return new UnappliedTransactions.Entry(
                entry.zxid(), Txn.decode(entry.payload()), entry.payload().length());
    }

    private void startListening() {
        Thread thread = new Thread(this::listen, "observer");
        thread.setDaemon(true);
        thread.start();
    }

    private void listen() {
        try {
            boolean isWanted = true;
            while (isWanted) {
                LogEntry entry = connection.next();
                isWanted = entry == null || backlog.put(decode(entry));
            }
        } catch (IOException | MalformedException e) {
            backlog.end("lost the leader " + leader() + " (" + e + "): retry when the ensemble is stable");
        } catch (InterruptedException e) {
            backlog.end("interrupted");
        } catch (OutOfMemoryError e) {
            backlog.end(LimitHints.outOfMemory());
        }
    }

    /** Applies incoming transactions up to and including {@code zxid}. */
    void advanceTo(Zxid zxid) throws CannotVerifyException, InterruptedException {
        long deadlineNanos = deadlineNanos();
        while (zxid.isAfter(shadow.tree().lastApplied())) {
            if (!applyNext(deadlineNanos)) {
                throw new CannotVerifyException("the leader " + leader() + " did not send transaction " + zxid
                        + " within "
                        + timeoutMillis + " ms, although a server has applied it; the last transaction received was "
                        + shadow.tree().lastApplied());
            }
        }
    }

    /** Applies the next transaction. Returns false if none arrives before the deadline. */
    boolean applyNext(long deadlineNanos) throws CannotVerifyException, InterruptedException {
        UnappliedTransactions.Entry entry = backlog.take(deadlineNanos);
        if (entry == null) {
            return false;
        }
        try {
            shadow.apply(entry);
        } catch (MalformedException e) {
            throw new CannotVerifyException("transaction " + entry.zxid() + " cannot be applied: " + e.getMessage());
        }
        return true;
    }

    long deadlineNanos() {
        return System.nanoTime() + timeoutMillis * 1_000_000L;
    }

    public ShadowTree shadow() {
        return shadow;
    }

    public Address leader() {
        return connection.leader();
    }

    public long leaderSid() {
        return connection.leaderSid();
    }

    public long epoch() {
        return connection.epoch();
    }

    /** Describes how the tree was received: as a snapshot or as the full transaction history. */
    public String method() {
        return method;
    }

    @Override
    public void close() {
        backlog.leave();
        connection.close();
    }
}
