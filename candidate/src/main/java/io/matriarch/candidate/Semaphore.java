package io.matriarch.candidate;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/**
 * A fixed number of permits that processes share. Each permit has a lease and a fencing token, like a lock. Callers wait in a queue, and
 * only the first watches the permits. All users of a path must pass the same number. Thread-safe.
 */
public final class Semaphore {
    private final ElectionSession session;
    private final String path;
    private final int permits;
    private final DistributedLock line;

    Semaphore(ElectionSession session, String path, int permits) {
        if (permits < 1) {
            throw new IllegalArgumentException("a semaphore needs at least one permit, not " + permits);
        }
        this.session = session;
        this.path = path + "/permits";
        this.permits = permits;
        this.line = new DistributedLock(session, path + "/line", Layout.WRITE);
    }

    /**
     * Waits for a permit, and returns empty after the timeout. A timeout of zero gets a free permit unless another caller is acquiring one
     * at the same moment.
     *
     * @throws IllegalStateException if the servers refuse, or the session is closed, with the reason
     */
    public Optional<HeldLock> tryAcquire(Duration timeout) throws InterruptedException {
        TimeLimit limit = new TimeLimit(session, timeout);
        while (true) {
            Optional<HeldLock> first = line.tryAcquire(limit);
            if (first.isEmpty()) {
                return Optional.empty();
            }
            Optional<HeldLock> permit;
            try (HeldLock turn = first.get()) {
                permit = awaitRoom(limit) ? take(limit) : Optional.empty();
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

    /** No other permit blocks this one, because there was room. */
    private Optional<HeldLock> take(TimeLimit limit) throws InterruptedException {
        return DistributedLock.enter(
                session.candidacy(path).layout(Layout.WRITE).aim(CampaignGoal.LEAD_ONCE, name -> false),
                session,
                limit);
    }

    /** Waits until a permit is free. */
    private boolean awaitRoom(TimeLimit limit) throws InterruptedException {
        BlockingRequests calls = new BlockingRequests(session).within(limit);
        try (ChangeSignal signal = new ChangeSignal(session)) {
            // The first look sets no watch, because there usually is room.
            WatchScope scope = null;
            while (Contenders.of(calls.children(path, scope).orElse(List.of()))
                            .names()
                            .size()
                    >= permits) {
                if (limit.isOver() || (scope != null && !signal.await(limit.remainingNanos()))) {
                    return false;
                }
                scope = signal.scope();
            }
            return true;
        } catch (KeeperException.RequestTimeoutException e) {
            return false;
        } catch (KeeperException e) {
            throw new IllegalStateException("listing " + path + ": " + ResultCodes.text(e.code()), e);
        }
    }
}
