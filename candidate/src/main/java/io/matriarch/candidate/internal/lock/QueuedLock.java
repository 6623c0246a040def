package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.blocking.LockWaiters;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.election.CampaignGoal;
import io.matriarch.candidate.internal.election.CampaignSettings;
import io.matriarch.candidate.internal.election.Candidate;
import io.matriarch.candidate.internal.election.CandidateOptions;
import io.matriarch.candidate.internal.election.FollowUp;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A fair lock. Each caller is a candidate that leads once. Thread-safe. */
public final class QueuedLock {
    /** The time that a failed attempt waits for the deletion of its znode. */
    private static final long WITHDRAWAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Session session;
    private final String path;
    private final ZnodeNaming naming;
    private final boolean isShared;

    /** @param isShared whether holders with the same naming admit each other */
    public QueuedLock(Session session, String path, ZnodeNaming naming, boolean isShared) {
        this.session = session;
        this.path = path;
        this.naming = naming;
        this.isShared = isShared;
    }

    String path() {
        return path;
    }

    /** Waits until the lock is held, and returns empty after the timeout. */
    public Optional<LockGrant> tryAcquire(Duration timeout) throws InterruptedException {
        return tryAcquire(new TimeLimit(session, timeout));
    }

    Optional<LockGrant> tryAcquire(TimeLimit limit) throws InterruptedException {
        return tryAcquire(limit, null);
    }

    Optional<LockGrant> tryAcquire(TimeLimit limit, @Nullable FollowUp followUp) throws InterruptedException {
        WriteLocks writeLocks = WriteLocks.of(session);
        Optional<LockGrant> held = isShared ? writeLocks.shareWithReader(path) : Optional.empty();
        if (held.isEmpty() && LocalLocks.of(session).isEnabled()) {
            held = LocalLocks.of(session).tryAcquire(path, isShared, 1, limit);
        } else if (held.isEmpty()) {
            LockWaiters waiters = LockWaiters.of(session);
            try (LockWaiters.Ticket ticket = isShared ? waiters.joinShared(path) : waiters.join(path)) {
                if (ticket.awaitTurn(limit)) {
                    held = enter(
                            new CandidateOptions(path)
                                    .naming(naming)
                                    .followUp(followUp)
                                    .goal(CampaignGoal.LEAD_ONCE, blocks()),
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
    static Optional<LockGrant> enter(CandidateOptions options, Session session, TimeLimit limit, Runnable onQueued)
            throws InterruptedException {
        while (true) {
            Candidate candidate = options.start(session);
            CompletableFuture<Void> _ = candidate.whenQueued().thenRun(onQueued);
            Optional<LockGrant> held = enterOnce(candidate, session, limit);
            if (held.isEmpty() || held.get().isHeld()) {
                return held;
            }
            held.get().undo();
            if (!limit.allowsReply()) {
                return Optional.empty();
            }
        }
    }

    private static Optional<LockGrant> enterOnce(Candidate candidate, Session session, TimeLimit limit)
            throws InterruptedException {
        CompletableFuture<Leadership> granted = candidate.nextLeadershipOnSession();
        CompletableFuture<Void> _ = candidate
                .whenRefused()
                .thenAccept(why -> granted.completeExceptionally(new IllegalStateException(why)));
        boolean isHeld = false;
        try {
            if (limit.awaitReply(CompletableFuture.anyOf(granted, candidate.whenQueued())) && limit.await(granted)) {
                LockGrant held = new LockGrant(candidate, TimeLimit.result(granted), session.userThreads());
                isHeld = true;
                return Optional.of(held);
            }
            // The caller's next attempt, or another client's, should not find this znode in its way.
            TimeLimit.await(candidate.closeAsync(), session.keeper().isReachable() ? WITHDRAWAL_NANOS : 0);
            return Optional.empty();
        } finally {
            if (!isHeld) {
                candidate.leave();
            }
        }
    }

    private Predicate<String> blocks() {
        // A reader also waits for names that it does not know.
        return isShared
                ? name -> !ZnodeNaming.of(name).map(ZnodeNaming::isReader).orElse(false)
                : CampaignSettings.ALL;
    }
}
