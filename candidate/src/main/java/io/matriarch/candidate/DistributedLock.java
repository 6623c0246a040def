package io.matriarch.candidate;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A fair lock across processes, implemented as a queue of ephemeral sequential znodes. Holding it is the same as leading an election: the
 * holder has a lease and a fencing token, and loses the lock when the ensemble is unreachable. Thread-safe.
 *
 * <p>Of the callers that wait on one session, the first four have a znode, and the others wait in the process in their order of arrival. A
 * caller in another process can overtake those.
 *
 * <pre>{@code
 * try (HeldLock held = session.lock("/locks/ledger").acquire()) {
 *     ledger.append(entry, held.fencingToken());
 * }
 * }</pre>
 */
public final class DistributedLock {
    /** The time that a failed attempt waits for the deletion of its znode. */
    private static final long WITHDRAWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final ElectionSession session;
    private final String path;
    private final ZnodeNaming naming;
    private final boolean isShared;

    /** @param isShared whether holders with the same naming admit each other */
    DistributedLock(ElectionSession session, String path, ZnodeNaming naming, boolean isShared) {
        this.session = session;
        this.path = path;
        this.naming = naming;
        this.isShared = isShared;
    }

    String path() {
        return path;
    }

    /**
     * Waits without a timeout until the lock is held. Unreachable servers are reported to {@link ElectionSession.Builder#onWarning}.
     *
     * @throws IllegalStateException if the servers reject the request or have lost their data, or the session is closed
     */
    public HeldLock acquire() throws InterruptedException {
        return tryAcquire(ChronoUnit.FOREVER.getDuration()).orElseThrow();
    }

    /**
     * Waits until the lock is held, and returns empty after the timeout. A free lock is acquired even with a timeout of zero: the attempt
     * gets up to 3 seconds while the servers are reachable. The lock is not reentrant: a thread that acquires it twice waits for itself.
     *
     * @throws IllegalStateException if the servers reject the request (no permission, no such chroot) or have lost their data, or the
     *     session is closed
     */
    public Optional<HeldLock> tryAcquire(Duration timeout) throws InterruptedException {
        return tryAcquire(new TimeLimit(session, timeout));
    }

    Optional<HeldLock> tryAcquire(TimeLimit limit) throws InterruptedException {
        WriteLocks writeLocks = session.services().writeLocks();
        Optional<HeldLock> held = isShared ? writeLocks.shareWithReader(path) : Optional.empty();
        if (held.isEmpty()) {
            LockWaiters waiters = session.services().lockWaiters();
            try (LockWaiters.Ticket ticket = isShared ? waiters.joinShared(path) : waiters.join(path)) {
                if (ticket.awaitTurn(limit)) {
                    held = enter(
                            session.candidacy(path).naming(naming).aim(CampaignGoal.LEAD_ONCE, blocks()),
                            session,
                            limit,
                            ticket::queued);
                }
            }
        }
        if (!isShared) {
            held.ifPresent(lock -> writeLocks.add(path, lock));
        }
        return held;
    }

    /**
     * Joins the queue under a path and waits for one leadership. Tries again if that is lost before it can be returned.
     *
     * @param onQueued runs when the znode waits behind another; must not block
     */
    static Optional<HeldLock> enter(CandidacyBuilder place, ElectionSession session, TimeLimit limit, Runnable onQueued)
            throws InterruptedException {
        while (true) {
            Candidacy candidacy = place.start();
            CompletableFuture<Void> unused = candidacy.whenQueued().thenRun(onQueued);
            Optional<HeldLock> held = enterOnce(candidacy, session, limit);
            if (held.isEmpty() || held.get().isHeld()) {
                return held;
            }
            if (!limit.allowsReply()) {
                return Optional.empty();
            }
        }
    }

    private static Optional<HeldLock> enterOnce(Candidacy candidacy, ElectionSession session, TimeLimit limit)
            throws InterruptedException {
        CompletableFuture<Leadership> granted = candidacy.nextLeadership();
        CompletableFuture<Void> unused = candidacy
                .whenRefused()
                .thenAccept(why -> granted.completeExceptionally(new IllegalStateException(why)));
        boolean isHeld = false;
        try {
            if (limit.awaitReply(CompletableFuture.anyOf(granted, candidacy.whenQueued())) && limit.await(granted)) {
                HeldLock held = new HeldLock(candidacy, TimeLimit.result(granted), session.userThreads());
                isHeld = true;
                return Optional.of(held);
            }
            // The caller's next attempt, or another client's, should not find this znode in its way.
            TimeLimit.await(candidacy.closeAsync(), session.keeper().isReachable() ? WITHDRAWAL_NANOS : 0);
            return Optional.empty();
        } finally {
            if (!isHeld) {
                unused = candidacy.closeAsync();
            }
        }
    }

    private Predicate<String> blocks() {
        // A reader also waits for names that it does not know.
        return isShared ? name -> !naming.isNameOf(name) : CampaignSettings.ALL;
    }
}
