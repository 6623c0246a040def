package io.matriarch.core.zab.leader;

import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Zxid;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Proposes the closeSessions of many sessions in rounds (ZAB-R37). A closeSession is a small request that can delete much of the tree. Other
 * requests run between the rounds, and watchers read their events. Sessions with few ephemeral znodes go first, so that failover stays fast.
 */
final class SessionCloses {
    /** A round ends when its sessions own ephemeral znodes of this size, or less if the buffers are small. */
    private static final int ROUND_BYTES = 1 << 20;

    /** The deletion of this much takes about a millisecond on a busy machine. */
    private static final int BYTES_PER_MILLI = 30 << 10;

    /** A longer closeSession could make the servers give up on each other. */
    private static final int LONG_MILLIS = 500;

    private record Close(
            long sessionId, long heapBytes, @Nullable LearnerLink origin, Runnable proposal) {}

    private final ZabContext zab;
    private final History history;
    private final Proposer proposer;
    private final Map<Long, Close> bySession = new HashMap<>();
    private final TreeSet<Close> waiting =
            new TreeSet<>(Comparator.comparingLong(Close::heapBytes).thenComparingLong(Close::sessionId));

    private long roundBytes;
    private Zxid roundEnd = Zxid.ZERO;
    private @Nullable Close announced;
    private long announcedUntilNanos;

    SessionCloses(ZabContext zab, Proposer proposer) {
        this.zab = zab;
        this.history = zab.history();
        this.proposer = proposer;
    }

    /** Runs {@code proposal} now or in a later round. {@code origin} is the learner that forwarded the request, if any. */
    void submit(@Nullable LearnerLink origin, long sessionId, Runnable proposal) {
        proposeNow(sessionId);
        Close close = new Close(sessionId, history.tree().ephemeralHeapBytes(sessionId), origin, proposal);
        if (close.heapBytes == 0) {
            proposal.run();
        } else if (waiting.isEmpty() && hasRoom() && isReady(close)) {
            propose(close);
        } else {
            bySession.put(sessionId, close);
            waiting.add(close);
        }
    }

    /** Proposes the session's closeSession if it waits. Called before each later request of the session, which must not overtake it. */
    void proposeNow(long sessionId) {
        Close close = isEmpty() ? null : bySession.remove(sessionId);
        if (close != null) {
            waiting.remove(close);
            propose(close);
        }
    }

    /** Starts the next round if the previous one is committed. Called after each step; every heartbeat causes one. */
    void advance() {
        while (!isEmpty() && hasRoom() && isReady(waiting.first())) {
            proposeNow(waiting.first().sessionId);
        }
    }

    private boolean hasRoom() {
        if (!roundEnd.isAfter(history.lastCommitted())) {
            roundBytes = 0;
        }
        return roundBytes < Math.min(ROUND_BYTES, history.buffers().shareBytes() / 2);
    }

    /** A long closeSession waits until heartbeats with a longer timeout have reached the followers. */
    private boolean isReady(Close close) {
        long millis = close.heapBytes / BYTES_PER_MILLI;
        if (millis < LONG_MILLIS || !zab.limits().heartbeat().isEnabled()) {
            return true;
        }
        if (!close.equals(announced)) {
            announced = close;
            announcedUntilNanos = zab.now().plusMillis(2 * LinkHeartbeats.intervalMillis(zab.limits()));
            zab.lateness().expectPause(millis);
        }
        return zab.now().isAtOrAfter(announcedUntilNanos);
    }

    private void propose(Close close) {
        roundBytes += close.heapBytes;
        close.proposal.run();
        roundEnd = proposer.lastProposed();
    }

    /** Discards the requests of a closed connection. */
    void forget(LearnerLink link) {
        waiting.removeIf(close -> close.origin == link);
        bySession.values().removeIf(close -> close.origin == link);
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }
}
