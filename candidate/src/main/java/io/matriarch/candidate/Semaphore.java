package io.matriarch.candidate;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/**
 * A fixed number of permits that processes share. Each permit has a lease and a fencing token, like a lock. Callers wait in a queue, and
 * only the first watches the permits. All users of a path must pass the same number. Thread-safe.
 */
public final class Semaphore {
    private final ElectionSession session;
    private final String path;
    private final int permits;
    private final DistributedLock line;
    private final String root;
    private final Znodes znodes;

    /** The children of the semaphore's path in one layout: the callers' queue and the permits. */
    private enum Znodes {
        MATRIARCH("/line", "/permits", ZnodeNaming.WRITE),
        CURATOR("/locks", "/leases", ZnodeNaming.CURATOR_LEASE);

        private final String line;
        private final String permits;
        private final ZnodeNaming naming;

        Znodes(String line, String permits, ZnodeNaming naming) {
            this.line = line;
            this.permits = permits;
            this.naming = naming;
        }
    }

    Semaphore(ElectionSession session, String path, int permits, LockLayout layout) {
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
        this.line = new DistributedLock(session, path + znodes.line, layout.exclusive(), false);
    }

    /**
     * Waits for a permit, and returns empty after the timeout. A timeout of zero gets a free permit unless another caller is acquiring one
     * at the same moment.
     *
     * @throws IllegalStateException if the servers refuse, or the session is closed, with the reason
     */
    public Optional<HeldLock> tryAcquire(Duration timeout) throws InterruptedException {
        TimeLimit limit = new TimeLimit(session, timeout);
        warnOfOtherLayout();
        while (true) {
            Optional<HeldLock> first = line.tryAcquire(limit);
            if (first.isEmpty()) {
                return Optional.empty();
            }
            Optional<HeldLock> permit;
            try (HeldLock turn = first.get()) {
                if (!awaitRoom(turn, limit)) {
                    return Optional.empty();
                }
                if (!turn.isHeld()) {
                    continue; // outside the queue, this caller would lose every permit to those in it
                }
                permit = take(limit);
                if (permit.isPresent() && !turn.isHeld()) {
                    // Another caller may have had its turn in the meantime and taken the last permit.
                    permit.get().close();
                }
            }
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
    private Optional<HeldLock> take(TimeLimit limit) throws InterruptedException {
        return DistributedLock.enter(
                session.candidacy(path).naming(znodes.naming).privatePath().aim(CampaignGoal.LEAD_ONCE, name -> false),
                session,
                limit,
                () -> {});
    }

    /** Waits until a permit is free or the turn is lost. Returns false after the timeout. */
    private boolean awaitRoom(HeldLock turn, TimeLimit limit) throws InterruptedException {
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
