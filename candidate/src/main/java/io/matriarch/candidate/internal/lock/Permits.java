package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.LockLayout;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.election.CampaignGoal;
import io.matriarch.candidate.internal.election.CandidateOptions;
import io.matriarch.candidate.internal.session.ChangeSignal;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.ZnodeNaming;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException;

/** The permits of a semaphore. A lock orders the callers, and its holder waits for a free permit. Thread-safe. */
public final class Permits {
    private final Session session;
    private final String path;
    private final int permits;
    private final QueuedLock queue;
    private final ZnodeNaming naming;
    private final ForeignPermits foreign;

    public Permits(Session session, String path, int permits, LockLayout layout) {
        if (layout == LockLayout.KAZOO) {
            throw new IllegalArgumentException(
                    "Invalid layout KAZOO for the semaphore at " + path + ": expected MATRIARCH or CURATOR.");
        }
        if (permits < 1) {
            throw new IllegalArgumentException("a semaphore needs at least one permit, not " + permits);
        }
        this.session = session;
        boolean isCurator = layout == LockLayout.CURATOR;
        PermitLayout own = isCurator ? PermitLayout.CURATOR : PermitLayout.MATRIARCH;
        this.path = path + "/" + own.permits();
        this.permits = permits;
        this.queue = new QueuedLock(session, path + "/" + own.queue(), own.queueNaming(), false);
        this.naming = own.naming();
        this.foreign = new ForeignPermits(session, path, isCurator ? PermitLayout.MATRIARCH : PermitLayout.CURATOR);
    }

    /** Waits for a permit, and returns empty after the timeout. */
    public Optional<LockGrant> tryAcquire(Duration timeout) throws InterruptedException {
        TimeLimit limit = new TimeLimit(session, timeout);
        if (LocalLocks.of(session).isEnabled()) {
            return LocalLocks.of(session).tryAcquire(path, false, permits, limit);
        }
        while (true) {
            Optional<LockGrant> first = queue.tryAcquire(limit);
            if (first.isEmpty()) {
                return Optional.empty();
            }
            LockGrant turn = first.get();
            Optional<LockGrant> taken;
            try {
                boolean hasRoom = awaitRoom(turn, limit);
                if (hasRoom && !turn.isHeld()) {
                    turn.close();
                    continue; // outside the queue, this caller would lose every permit to those in it
                }
                taken = hasRoom ? take(limit) : Optional.empty();
            } catch (Throwable e) {
                turn.undo();
                throw e;
            }
            if (taken.isEmpty()) {
                turn.close();
                return taken;
            }
            if (!turn.isHeld()) {
                // Another caller may have had its turn in the meantime and taken the last permit.
                taken.get().close();
                turn.close();
                continue;
            }
            endTurn(turn, taken.get(), limit);
            if (taken.get().isHeld()) {
                return taken;
            }
            taken.get().undo();
            if (limit.isOver()) {
                return Optional.empty();
            }
        }
    }

    /** Releases the turn, and looks for {@link ForeignPermits} in the same round trip. */
    private void endTurn(LockGrant turn, LockGrant permit, TimeLimit limit) throws InterruptedException {
        try {
            CompletableFuture<Boolean> isPathOwn = foreign.isPathOwn();
            turn.close();
            if (!limit.awaitReply(isPathOwn) || !isPathOwn.join()) {
                foreign.keepOrYield(permit, limit);
            }
        } catch (Throwable e) {
            permit.undo();
            throw e;
        }
    }

    /** No other permit blocks this one, because there was room. */
    private Optional<LockGrant> take(TimeLimit limit) throws InterruptedException {
        return QueuedLock.enter(
                new CandidateOptions(path).naming(naming).rivals(foreign).goal(CampaignGoal.LEAD_ONCE, name -> false),
                session,
                limit,
                () -> {});
    }

    /** Waits until a permit is free or the turn is lost. Returns false after the timeout. */
    private boolean awaitRoom(LockGrant turn, TimeLimit limit) throws InterruptedException {
        BlockingRequests calls = new BlockingRequests(session).within(limit);
        try (ChangeSignal signal = new ChangeSignal(session)) {
            // The first look sets no watch, because there usually is room.
            WatchScope scope = null;
            while (turn.isHeld()
                    && Contenders.of(calls.children(path, scope).orElse(List.of()))
                                    .names()
                                    .size()
                            >= permits) {
                if (limit.isOver() || (scope != null && !signal.await(limit.remainingNanos()))) {
                    return false;
                }
                if (scope == null) {
                    CompletableFuture<Void> _ = turn.whenReleased().thenRun(signal::wake);
                    scope = signal.scope();
                }
            }
            return true;
        } catch (KeeperException.RequestTimeoutException e) {
            return false;
        } catch (KeeperException e) {
            throw new IllegalStateException("listing " + path + ": " + ResultCodes.text(e.code()), e);
        }
    }
}
