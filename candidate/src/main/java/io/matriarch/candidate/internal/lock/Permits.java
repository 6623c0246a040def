package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.LockLayout;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.election.CampaignGoal;
import io.matriarch.candidate.internal.election.CandidateOptions;
import io.matriarch.candidate.internal.election.FollowUp;
import io.matriarch.candidate.internal.session.ChangeSignal;
import io.matriarch.candidate.internal.session.ChildLists;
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
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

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
            CompletableFuture<Boolean> isFree = new CompletableFuture<>();
            FollowUp look = new FollowUp(client -> lookForRoom(client, isFree));
            Optional<LockGrant> first = queue.tryAcquire(limit, look);
            if (first.isEmpty()) {
                return Optional.empty();
            }
            LockGrant turn = first.get();
            EarlyEnd early = new EarlyEnd(turn);
            CompletableFuture<Void> inUse = new CompletableFuture<>();
            Optional<LockGrant> taken;
            try {
                boolean isUncontended = look.isBehind(turn.leadership()) && limit.awaitReply(isFree) && isFree.join();
                boolean hasRoom = isUncontended || awaitRoom(turn, limit);
                if (hasRoom && !turn.isHeld()) {
                    turn.close();
                    continue; // outside the queue, this caller would lose every permit to those in it
                }
                taken = hasRoom ? take(limit, isUncontended ? early.followUp : null, inUse) : Optional.empty();
            } catch (Throwable e) {
                turn.undo();
                throw e;
            }
            if (taken.isEmpty()) {
                turn.close();
                return taken;
            }
            boolean isEndedEarly = early.followUp.isSent();
            if (isEndedEarly ? !early.isAfterCreateOf(taken.get(), look) : !turn.isHeld()) {
                // Another caller may have had its turn in the meantime and taken the last permit.
                taken.get().close();
                turn.close();
                continue;
            }
            endTurn(turn, taken.get(), isEndedEarly ? early.isPathOwn : foreign.isPathOwn(), limit);
            if (taken.get().isHeld()) {
                inUse.complete(null);
                return taken;
            }
            taken.get().undo();
            if (limit.isOver()) {
                return Optional.empty();
            }
        }
    }

    /** Completes {@code isFree} with true if a permit is free, and the parent of the permits exists. Does not block. */
    private void lookForRoom(ZooKeeper client, CompletableFuture<Boolean> isFree) {
        ChildLists lists = session.services().childLists();
        if (lists.lastCount(queue.path()) > 1) {
            isFree.complete(false); // the caller will probably wait for its turn, and then has to look again
            return;
        }
        lists.list(
                client,
                path,
                null,
                (code, names) -> isFree.complete(code == KeeperException.Code.OK
                        && Contenders.of(names).names().size() < permits));
    }

    /**
     * Releases the turn in the round trip that creates the permit. The servers apply a session's requests in order, so the next caller sees
     * the permit. If that create fails, the permit is created outside the turn and must be given back. A caller that has waited would lose
     * its place by that, so it keeps its turn until it has the permit.
     */
    private final class EarlyEnd {
        private final LockGrant turn;
        private final FollowUp followUp = new FollowUp(_ -> send());
        private final CompletableFuture<Boolean> isPathOwn = new CompletableFuture<>();

        /** Whether the turn was held after the create was sent. Its deletion is then behind the create. */
        private volatile boolean wasHeld;

        EarlyEnd(LockGrant turn) {
            this.turn = turn;
        }

        private void send() {
            wasHeld = turn.isHeld();
            CompletableFuture<Boolean> _ = foreign.isPathOwn().thenApply(isPathOwn::complete);
            turn.undo();
        }

        /** Waits for the end of the turn, and returns whether its znode is known to have existed when the permit was created. */
        boolean isAfterCreateOf(LockGrant permit, FollowUp ofTurn) {
            turn.close();
            return wasHeld && followUp.isBehind(permit.leadership()) && ofTurn.isDeletedByOwner();
        }
    }

    /** Releases the turn while {@code isPathOwn} is in flight, and looks for {@link ForeignPermits} unless that is true. */
    private void endTurn(LockGrant turn, LockGrant permit, CompletableFuture<Boolean> isPathOwn, TimeLimit limit)
            throws InterruptedException {
        try {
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
    private Optional<LockGrant> take(TimeLimit limit, @Nullable FollowUp followUp, CompletableFuture<Void> inUse)
            throws InterruptedException {
        return QueuedLock.enter(
                new CandidateOptions(path)
                        .naming(naming)
                        .rivals(foreign)
                        .followUp(followUp)
                        .inUse(inUse)
                        .goal(CampaignGoal.LEAD_ONCE, name -> false),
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
                    turn.onReleased(signal::wake);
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
