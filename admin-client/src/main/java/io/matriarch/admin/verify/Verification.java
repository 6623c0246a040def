package io.matriarch.admin.verify;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.ReadingSession;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.verify.DigestDifference.Finding;
import io.matriarch.wire.Zxid;
import java.util.Collection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs one {@code verify}: follows the leaders, decides each lasting difference by the znodes, and compares the servers at the end. */
public final class Verification {
    /** The maximum time to block on the next transaction before updating the progress and checking the deadline. */
    private static final long POLL_EVERY_NANOS = 200_000_000L;

    /** After this time with a difference, a session is opened to cause transactions. After this time again, the difference is lasting. */
    private static final long SETTLE_NANOS = 1_000_000_000L;

    private static final long MAX_COMPARISON_PAUSE_MILLIS = 3_600_000;

    /** Replaying transactions does not always repair a fuzzy snapshot (DISK-7). Another snapshot may be consistent. */
    private static final int MAX_DOUBTED_SNAPSHOTS = 2;

    private static final int MAX_FINAL_COMPARISONS = 3;

    private final MemoryObserver observer;
    private final ShadowTree shadow;
    private final FollowedEnsemble ensemble;
    private final VerifyListener listener;
    private final Progress progress;
    private final Pacer comparisons = new Pacer(MAX_COMPARISON_PAUSE_MILLIS);
    private int doubtedSnapshots;
    private @Nullable Suspicion suspicion;

    /** The difference that started at {@code first}, whose next stage is due at {@code dueNanos}. */
    private record Suspicion(Zxid first, long dueNanos, boolean isProbed) {}

    /**
     * The result of reading all servers once.
     *
     * @param servers the number of distinct members whose tree was read
     * @param members the number of members
     * @param isIncomplete whether a listed server could not be read
     * @param isAllReadable whether the ACLs allowed reading all znodes
     */
    public record Comparison(
            int servers, int members, boolean isDifferent, boolean isIncomplete, boolean isAllReadable) {
        /** Returns the outcome of a run that ends with this comparison. It is done only if all data of all members was equal. */
        public Outcome outcome(FollowSummary summary) {
            if (isDifferent || summary.areZnodesDifferent()) {
                return Outcome.NOT_DONE;
            }
            return servers == members && isAllReadable && !isIncomplete && !summary.hasDoubt()
                    ? Outcome.DONE
                    : Outcome.UNKNOWN;
        }
    }

    /** Creates the verification for an observer that has joined. */
    public Verification(
            MemoryObserver observer, FollowedEnsemble ensemble, VerifyListener listener, Progress progress) {
        this.observer = observer;
        this.shadow = observer.shadow();
        this.ensemble = ensemble;
        this.listener = listener;
        this.progress = progress;
    }

    /**
     * Follows the leaders for at least {@code millis}, and until one transaction has shown whether the leader sends digests.
     *
     * @throws CannotVerifyException if there is no leader at the end, also after the timeout
     */
    public void followLeader(long millis) throws CannotVerifyException, InterruptedException {
        long startNanos = System.nanoTime();
        openAndCloseSession();
        while (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos) < millis) {
            step();
            watchDifference();
        }
        if (millis > 0) {
            ensemble.rediscover();
        }
        awaitDigest(millis > 0);
        while (replaceDoubtfulTree()) {
            awaitDigest(true);
        }
    }

    private void step() throws InterruptedException {
        observer.step(System.nanoTime() + POLL_EVERY_NANOS);
        progress.show(this::progressText);
    }

    private String progressText() {
        FollowSummary summary = Objects.requireNonNull(observer.summary());
        long differences = summary.digests().counts().values().stream()
                .mapToLong(Long::longValue)
                .sum();
        return "followed to %s, %,d digests compared, %,d differences, %,d leader changes%s"
                .formatted(
                        summary.tree().zxid(),
                        summary.digests().compared(),
                        differences,
                        summary.connections().leaderChanges(),
                        observer.isConnected() ? "" : "; waiting to rejoin");
    }

    /** Waits for a leader, and for a transaction if the tree has had none. {@code probes} causes one on an idle ensemble. */
    private void awaitDigest(boolean probes) throws CannotVerifyException, InterruptedException {
        awaitLeader();
        if (probes && !shadow.hasAppliedSinceLoad()) {
            openAndCloseSession();
        }
        long deadlineNanos =
                ensemble.clientAddresses().isEmpty() ? System.nanoTime() + POLL_EVERY_NANOS : observer.deadlineNanos();
        while (!shadow.hasAppliedSinceLoad() && System.nanoTime() - deadlineNanos < 0) {
            step();
        }
        awaitLeader();
    }

    private void awaitLeader() throws CannotVerifyException, InterruptedException {
        long deadlineNanos = observer.deadlineNanos();
        while (!observer.isConnected() && System.nanoTime() - deadlineNanos < 0) {
            step();
        }
        observer.requireConnection();
    }

    private void openAndCloseSession() {
        for (Address address : ensemble.clientAddresses()) {
            try {
                ReadingSession.open(address, ensemble.network()).close();
                return;
            } catch (CannotVerifyException e) {
                progress.show(() -> String.valueOf(e.getMessage()));
            }
        }
    }

    /** Moves the open difference, if there is one, to its next stage when that is due. */
    private void watchDifference() throws InterruptedException {
        Zxid first = shadow.differsSince();
        long nowNanos = System.nanoTime();
        if (first == null || !observer.isConnected()) {
            suspicion = null;
            doubtedSnapshots = shadow.hasAppliedSinceLoad() && !shadow.isUnproven() ? 0 : doubtedSnapshots;
        } else if (suspicion == null || !suspicion.first().equals(first)) {
            suspicion = new Suspicion(first, nowNanos + SETTLE_NANOS, false);
        } else if (nowNanos - suspicion.dueNanos() >= 0 && !suspicion.isProbed()) {
            openAndCloseSession();
            suspicion = new Suspicion(first, System.nanoTime() + SETTLE_NANOS, true);
        } else if (nowNanos - suspicion.dueNanos() >= 0) {
            shadow.markLasting();
            if (!replaceDoubtfulTree() && comparisons.isReady(nowNanos)) {
                decideByZnodes(first);
            }
        }
    }

    /** Requests another snapshot if a fuzzy one may explain the open difference. Returns whether it did. */
    private boolean replaceDoubtfulTree() {
        Zxid first = shadow.differsSince();
        if (first == null
                || !shadow.isUnproven()
                || doubtedSnapshots >= MAX_DOUBTED_SNAPSHOTS
                || !observer.mayReplaceTree()) {
            return false;
        }
        doubtedSnapshots++;
        listener.doubtful(first);
        observer.replaceTree();
        return true;
    }

    private void decideByZnodes(Zxid first) throws InterruptedException {
        listener.lasting(first);
        long startNanos = System.nanoTime();
        try {
            ensemble.rediscover();
            // With a wrong znode in the tree, each write to it would be another difference.
            if (compareAndDecide().isDifferent() && observer.mayReplaceTree()) {
                observer.replaceTree();
            }
        } catch (CannotVerifyException e) {
            listener.notCompared(String.valueOf(e.getMessage()));
        }
        comparisons.ran(startNanos, System.nanoTime());
    }

    /**
     * Compares the full tree of every server with the leader's. Digests cannot replace this: a server updates its digest with each change
     * and never recomputes it, and ZooKeeper logs wrong ones for correct data. Starts again if a connection breaks.
     */
    public Comparison compareServers() throws CannotVerifyException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                Comparison comparison = compareAndDecide();
                // Servers refuse sessions during an election.
                if (attempt == MAX_FINAL_COMPARISONS || !comparison.isIncomplete() || keepsLeader()) {
                    // A difference that started during the comparison is not covered by it, but usually passes.
                    settle();
                    return comparison;
                }
            } catch (CannotVerifyException e) {
                if (attempt == MAX_FINAL_COMPARISONS || keepsLeader()) {
                    throw e;
                }
                listener.notCompared(e.getMessage() + "; comparing again");
            }
            awaitLeader();
        }
    }

    /** Continues until the open difference has its finding, or until the timeout after it has become lasting. */
    private void settle() throws InterruptedException {
        long deadlineNanos = observer.deadlineNanos() + 2 * SETTLE_NANOS;
        while (shadow.differsSince() != null && System.nanoTime() - deadlineNanos < 0) {
            step();
            watchDifference();
        }
    }

    /** Applies transactions for a moment, and returns whether the connection to the leader has survived. */
    private boolean keepsLeader() throws InterruptedException {
        long deadlineNanos = System.nanoTime() + POLL_EVERY_NANOS;
        while (observer.isConnected() && System.nanoTime() - deadlineNanos < 0) {
            observer.step(deadlineNanos);
        }
        return observer.isConnected();
    }

    /** Reads all servers. That decides the difference that is open at the start. */
    private Comparison compareAndDecide() throws CannotVerifyException, InterruptedException {
        boolean isOpen = shadow.differsSince() != null;
        shadow.startDeciding();
        try {
            Comparison comparison = compareAll();
            if (isOpen && comparison.isDifferent()) {
                shadow.decide(Finding.ZNODES_DIFFER);
            } else if (isOpen && comparison.servers() > 0 && comparison.isAllReadable()) {
                shadow.decide(Finding.ZNODES_EQUAL);
            } else if (isOpen && (comparison.servers() > 0 || !comparison.isIncomplete())) {
                // ACLs hide data, or no address is known. Another attempt would not help, but a match meanwhile does.
                shadow.markLasting();
                shadow.decide(Finding.UNDECIDED);
            }
            return comparison;
        } finally {
            if (isOpen) {
                shadow.markLasting();
            }
        }
    }

    private Comparison compareAll() throws CannotVerifyException, InterruptedException {
        Set<Integer> serverIds = new HashSet<>(); // Several addresses can lead to one server.
        boolean isDifferent = false;
        boolean isIncomplete = false;
        boolean isAllReadable = true;
        for (Address address : ensemble.clientAddresses()) {
            ReadingSession session;
            try {
                session = ReadingSession.open(address, ensemble.network());
            } catch (CannotVerifyException e) {
                listener.notCompared(String.valueOf(e.getMessage()));
                isIncomplete = true;
                continue;
            }
            try (session) {
                ServerComparison comparison = new ServerComparison(observer, session, progress);
                Collection<Difference> differences = comparison.run();
                if (!differences.isEmpty()) {
                    isDifferent = true;
                    shadow.recordDifferentZnodes();
                }
                isAllReadable &= comparison.unreadableCount() == 0;
                serverIds.add(session.serverIdByte());
                listener.server(
                        address,
                        comparison,
                        differences,
                        shadow.tree().lastApplied().toString());
            }
        }
        // A server that was removed can still serve, and does not stand in for a member.
        Set<Long> members = ensemble.memberIds();
        serverIds.retainAll(members.stream().map(sid -> (int) (sid & 0xff)).toList());
        int memberCount = members.size();
        if (ensemble.clientAddresses().isEmpty()) {
            listener.notCompared("no client address is known: list the servers with --servers");
        } else if (serverIds.size() < memberCount && !isIncomplete) {
            listener.notCompared((memberCount - serverIds.size()) + " of the " + memberCount
                    + " members are not serving or have no known client address: start them, or add them to --servers");
        }
        return new Comparison(serverIds.size(), memberCount, isDifferent, isIncomplete, isAllReadable);
    }
}
