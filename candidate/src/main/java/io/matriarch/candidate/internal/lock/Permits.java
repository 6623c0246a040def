package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.LockLayout;
import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.election.CampaignGoal;
import io.matriarch.candidate.internal.election.CandidateOptions;
import io.matriarch.candidate.internal.election.ForeignZnodes;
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
import org.apache.zookeeper.ZooKeeper;

/** The permits of a semaphore. A lock orders the callers, and its holder waits for a free permit. Thread-safe. */
public final class Permits {
    private final Session session;
    private final String path;
    private final int permits;
    private final QueuedLock queue;
    private final String root;
    private final Znodes znodes;

    /** The children of the semaphore's path in one layout: the callers' queue and the permits. */
    private enum Znodes {
        MATRIARCH("/line", ZnodeNaming.WRITE, "/permits", ZnodeNaming.WRITE),
        CURATOR("/locks", ZnodeNaming.CURATOR_MUTEX, "/leases", ZnodeNaming.CURATOR_LEASE);

        private final String queue;
        private final ZnodeNaming queueNaming;
        private final String permits;
        private final ZnodeNaming naming;

        Znodes(String queue, ZnodeNaming queueNaming, String permits, ZnodeNaming naming) {
            this.queue = queue;
            this.queueNaming = queueNaming;
            this.permits = permits;
            this.naming = naming;
        }
    }

    public Permits(Session session, String path, int permits, LockLayout layout) {
        if (layout == LockLayout.KAZOO) {
            throw new IllegalArgumentException(
                    "Invalid layout KAZOO for the semaphore at " + path + ": expected MATRIARCH or CURATOR.");
        }
        if (permits < 1) {
            throw new IllegalArgumentException("a semaphore needs at least one permit, not " + permits);
        }
        this.session = session;
        this.root = path;
        this.znodes = layout == LockLayout.CURATOR ? Znodes.CURATOR : Znodes.MATRIARCH;
        this.path = path + znodes.permits;
        this.permits = permits;
        this.queue = new QueuedLock(session, path + znodes.queue, znodes.queueNaming, false);
    }

    /** Waits for a permit, and returns empty after the timeout. */
    public Optional<LockGrant> tryAcquire(Duration timeout) throws InterruptedException {
        TimeLimit limit = new TimeLimit(session, timeout);
        warnOfOtherLayout();
        while (true) {
            Optional<LockGrant> first = queue.tryAcquire(limit);
            if (first.isEmpty()) {
                return Optional.empty();
            }
            LockGrant turn = first.get();
            Optional<LockGrant> permit;
            try {
                boolean hasRoom = awaitRoom(turn, limit);
                if (hasRoom && !turn.isHeld()) {
                    turn.close();
                    continue; // outside the queue, this caller would lose every permit to those in it
                }
                permit = hasRoom ? take(limit) : Optional.empty();
            } catch (Throwable e) {
                turn.undo();
                throw e;
            }
            if (permit.isPresent() && !turn.isHeld()) {
                // Another caller may have had its turn in the meantime and taken the last permit.
                permit.get().close();
            }
            turn.close();
            if (permit.isEmpty() || permit.get().isHeld()) {
                return permit;
            }
        }
    }

    /** The layouts keep their permits under different paths, so {@link ForeignZnodes} cannot see the other one. Does not wait. */
    private void warnOfOtherLayout() {
        Znodes other = znodes == Znodes.CURATOR ? Znodes.MATRIARCH : Znodes.CURATOR;
        ZooKeeper client = session.keeper().present();
        if (client != null) {
            client.exists(
                    root + other.permits,
                    false,
                    (code, p, context, stat) -> {
                        if (stat != null && stat.getNumChildren() > 0) {
                            session.warn(ForeignZnodes.warning(
                                    root, other.naming.family().description(), znodes.naming.family()));
                        }
                    },
                    null);
        }
    }

    /** No other permit blocks this one, because there was room. */
    private Optional<LockGrant> take(TimeLimit limit) throws InterruptedException {
        return QueuedLock.enter(
                new CandidateOptions(path)
                        .naming(znodes.naming)
                        .privatePath()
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
                    CompletableFuture<Void> unused = turn.whenReleased().thenRun(signal::wake);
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
