package io.matriarch.admin.verify;

import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.observer.LeaderSearch;
import io.matriarch.admin.observer.LeaderSearch.Target;
import io.matriarch.admin.observer.ObserverConnection;
import io.matriarch.admin.observer.QuorumConnector;
import io.matriarch.admin.report.Progress;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import java.io.Closeable;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An observer that keeps the leader's tree in memory, and follows one leader after the other. Only {@link #summary} is thread-safe. */
public final class MemoryObserver implements Closeable {
    private static final long MAX_SNAPSHOT_PAUSE_MILLIS = 600_000;

    /** A shorter connection counts as a failure, so that a leader that keeps dropping the observer is contacted less often. */
    private static final long STABLE_NANOS = 5_000_000_000L;

    /** An election explains fewer failures than this. From here on, a failure is reported whenever their number has doubled. */
    private static final int FIRST_REPORTED_FAILURE = 16;

    private final FollowedEnsemble ensemble;
    private final LeaderSearch search;
    private final VerifyListener listener;
    private final Progress progress;
    private final ShadowTree shadow;
    private final ConnectionCounts connections = new ConnectionCounts();
    private final Pacer snapshots = new Pacer(MAX_SNAPSHOT_PAUSE_MILLIS);
    private final int timeoutMillis;
    private long ownId;
    private @Nullable LeaderFeed feed;
    private long retryNanos;
    private String lastProblem = "not connected";

    /** Creates an observer that is not connected yet. */
    public MemoryObserver(FollowedEnsemble ensemble, VerifyListener listener, Progress progress) {
        this.ensemble = ensemble;
        this.search = new LeaderSearch(ensemble);
        this.listener = listener;
        this.progress = progress;
        this.shadow = new ShadowTree(listener);
        this.timeoutMillis = ensemble.network().timeoutMillis();
    }

    /**
     * Joins the leader for the first time. A failure is not retried, because the settings may be wrong.
     *
     * @param id the observer's server id; null for an unused one
     * @throws CannotVerifyException if no server responds as a leader
     */
    public void join(@Nullable Long id) throws CannotVerifyException {
        if (id != null && ensemble.isMember(id)) {
            throw new CannotVerifyException("server " + id + " is a member of the ensemble: choose an unused --id");
        }
        ownId = id != null ? id : ensemble.candidates().unusedId();
        try {
            connect();
        } catch (CannotVerifyException e) {
            if (!ensemble.isMember(ownId)) {
                throw ensemble.explainJoinFailure(e);
            }
            join(id); // The leader knows more members than the configuration file.
        }
    }

    private void connect() throws CannotVerifyException {
        QuorumConnector connector = search.target().connector();
        if (ensemble.isMember(ownId)) {
            ownId = ensemble.candidates().unusedId();
        }
        Synchronization done = search.join(new Target(ensemble.candidates(), connector), ownId, true, connection -> {
            Synchronization synchronization = new Synchronization(connection);
            synchronization.run();
            feed = LeaderFeed.start(connection, timeoutMillis);
            return synchronization;
        });
        ObserverConnection leader = done.connection;
        connections.joined(leader.epoch());
        listener.joined(new VerifyListener.Join(
                leader.leader(),
                leader.leaderSid(),
                leader.epoch(),
                ownId,
                done.method,
                shadow.tree().nodeCount()));
    }

    /** Brings the tree up to date with one leader. */
    private final class Synchronization implements ObserverConnection.SyncListener {
        private final ObserverConnection connection;
        private String method = "all transactions";
        private boolean isWholeTree;

        Synchronization(ObserverConnection connection) {
            this.connection = connection;
        }

        void run() throws IOException {
            Zxid from = shadow.resumePoint();
            if (from.equals(Zxid.NONE)) {
                // Compat: a ZooKeeper leader that has its whole history may send that instead of a snapshot.
                snapshotStarts();
            } else {
                method = "the transactions after " + from;
            }
            long startNanos = System.nanoTime();
            try {
                // An older epoch means that the ensemble has lost its history or was replaced.
                if (from.epoch() > connection.epoch() || !connection.synchronize(from, this, progress)) {
                    listener.truncated(shadow.resumePoint());
                    shadow.discard();
                    throw new IOException("its history lacks a transaction that was received before");
                }
            } finally {
                if (isWholeTree) {
                    snapshots.ran(startNanos, System.nanoTime());
                }
            }
            shadow.enterEpoch(connection.epoch());
        }

        @Override
        public void snapshotStarts() {
            isWholeTree = true;
            shadow.discard();
        }

        @Override
        public void snapshot(DataTree tree) {
            shadow.load(tree);
            method = "a snapshot at " + tree.lastApplied();
        }

        @Override
        public void transaction(LogEntry entry) {
            shadow.apply(entry);
        }

        @Override
        public void configuration(String text) throws IOException {
            announce(text);
        }

        @Override
        public void newLeader() {
            shadow.becomeExact();
        }
    }

    /** A ZooKeeper leader would count the observer's acknowledgment and pings for a member with the same id. */
    private void announce(String configuration) throws IOException {
        ensemble.announce(configuration);
        if (ensemble.isMember(ownId)) {
            throw new IOException("the observer's id " + ownId + " now belongs to a member");
        }
    }

    /** Applies the next transaction, or tries to rejoin if that is due. Waits for either until the deadline. */
    void step(long deadlineNanos) throws InterruptedException {
        long nowNanos = System.nanoTime();
        if (feed != null) {
            try {
                applyNext(deadlineNanos);
            } catch (CannotVerifyException lost) {
                // It has been reported, and the next step rejoins.
            }
        } else if (!snapshots.isReady(nowNanos)) {
            TimeUnit.NANOSECONDS.sleep(deadlineNanos - nowNanos);
        } else if (nowNanos - retryNanos < 0) {
            TimeUnit.NANOSECONDS.sleep(Math.min(retryNanos - nowNanos, deadlineNanos - nowNanos));
        } else {
            rejoin();
        }
    }

    private void rejoin() {
        try {
            connect();
        } catch (CannotVerifyException e) {
            int failures = retryLater(String.valueOf(e.getMessage()));
            if (failures >= FIRST_REPORTED_FAILURE && Integer.bitCount(failures) == 1) {
                listener.disconnected(lastProblem);
            }
        }
    }

    private int retryLater(String problem) {
        lastProblem = problem;
        int failures = search.failed();
        retryNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(search.retryMillis());
        return failures;
    }

    /** Applies incoming transactions up to and including {@code zxid}. */
    void advanceTo(Zxid zxid) throws CannotVerifyException, InterruptedException {
        long deadlineNanos = deadlineNanos();
        while (zxid.isAfter(shadow.tree().lastApplied())) {
            if (!applyNext(deadlineNanos)) {
                throw new CannotVerifyException("the leader did not send transaction " + zxid + " within "
                        + timeoutMillis + " ms, although a server has applied it; the last transaction received was "
                        + shadow.tree().lastApplied());
            }
        }
    }

    /** Applies the next transaction. Returns false if none arrives before the deadline. */
    private boolean applyNext(long deadlineNanos) throws CannotVerifyException, InterruptedException {
        requireConnection();
        LeaderFeed current = Objects.requireNonNull(feed);
        try {
            LogEntry entry = current.take(deadlineNanos);
            Txn txn = entry == null ? null : shadow.apply(entry);
            if (txn != null
                    && txn.header().type() == OpCode.RECONFIG
                    && txn.body() instanceof SetDataTxn change
                    && change.data() != null) {
                announce(change.data().asUtf8());
            }
            return entry != null;
        } catch (CannotVerifyException | MalformedException | IOException e) {
            leave("lost the leader, " + current.leader() + ": " + e.getMessage());
            listener.disconnected(lastProblem);
            throw new CannotVerifyException(lastProblem);
        }
    }

    private void leave(String why) {
        LeaderFeed current = feed;
        if (current == null) {
            return;
        }
        feed = null;
        boolean hasFallenBehind = current.hasFallenBehind();
        current.close();
        if (connections.left(hasFallenBehind) >= STABLE_NANOS) {
            search.succeeded();
        }
        if (hasFallenBehind) {
            // The leader must queue the missing transactions again, which can cost as much as a snapshot.
            long nowNanos = System.nanoTime();
            snapshots.ran(nowNanos, nowNanos);
        }
        retryLater(why);
    }

    /** Disconnects and discards the tree, so that the next step requests a new one. Check {@link #mayReplaceTree} first. */
    void replaceTree() {
        leave("disconnected to request a new snapshot");
        shadow.discard();
    }

    boolean mayReplaceTree() {
        return snapshots.isReady(System.nanoTime());
    }

    boolean isConnected() {
        return feed != null;
    }

    /** Throws the last problem if the observer has no leader. */
    void requireConnection() throws CannotVerifyException {
        if (feed == null) {
            throw new CannotVerifyException(lastProblem);
        }
    }

    long deadlineNanos() {
        return System.nanoTime() + timeoutMillis * 1_000_000L;
    }

    ShadowTree shadow() {
        return shadow;
    }

    /** Returns the results so far, or null before the first synchronization. Also works after {@link #close}. */
    public @Nullable FollowSummary summary() {
        return connections.hasJoined() ? shadow.summary(connections.summary()) : null;
    }

    /** Disconnects, and releases the tree. */
    @Override
    public void close() {
        shadow.discard();
        leave("closed");
    }
}
