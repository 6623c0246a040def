package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Zxid;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The state of an up-to-date learner: UPTODATE has been sent, and it receives the broadcast (ZAB-R6). */
final class ActiveLearner implements LearnerState {
    final LearnerLink link;
    /** All commits to this learner go through this queue, which orders them with SYNC responses. */
    final SyncOrder order;

    final LinkHeartbeats heartbeats;
    /** Whether the learner receives fast heartbeats. */
    final boolean hasShortHeartbeats;

    final long sinceNanos;

    /** The highest zxid that the learner has acknowledged. Everything up to it is durable there. It never decreases. */
    Zxid ackedThrough;

    /** The last conditional commit that this learner was sent. */
    Zxid conditionalCommit = Zxid.NONE;
    /** Whether a proposal is unacknowledged. If so, {@code owesSinceNanos} is the time of the last progress (ZAB-10.3). */
    boolean owesAck;

    long owesSinceNanos;
    /** Whether the learner lacked a commit of half a tick before when {@link ReplicationLag} last checked. */
    boolean isBehind;
    /** The highest ping round that the learner has answered. */
    long echoedRound;

    /** When a slow packet was last seen on the connection (ZAB-R33); null if there was none. */
    @Nullable
    Now slowPacketAt;

    /** The history's applied bytes minus the feed's sent bytes when the feed was last seen empty, or first seen; null before that. */
    private @Nullable Long feedOffsetBytes;

    /** The last proposal that had reached the socket at one check. */
    private record Written(Zxid zxid, long nanos) {}

    /** Oldest first, and only those without an acknowledgment. The socket's buffers limit their number. */
    private final Deque<Written> unacknowledged = new ArrayDeque<>();

    EpochRollOver.Step rollOver = EpochRollOver.Step.NONE;

    ActiveLearner(LearnerLink link, Synchronizing before, Limits limits, Now now) {
        this.link = link;
        this.order = new SyncOrder(link);
        this.ackedThrough = before.acknowledged().pass().through();
        this.hasShortHeartbeats = limits.heartbeat().isEnabled() && link.has(Capabilities.HEARTBEATS);
        this.heartbeats = new LinkHeartbeats(limits);
        heartbeats.heardSince(
                before.heardNanos); // its ACK of NEWLEADER shows that it received a packet sent after that time
        this.sinceNanos = now.nanos();
    }

    /** Whether a slow packet was on the connection within the last {@code millis}. */
    boolean hasSlowPacket(Now now, long millis) {
        return slowPacketAt != null && now.millisSince(slowPacketAt.nanos()) < millis;
    }

    /** Called regularly, as the basis of {@link #unsentBytes} and {@link #ackDelayMillis}. */
    void checkFeed(Now now, History history) {
        unacknowledged.removeIf(written -> !written.zxid.isAfter(ackedThrough));
        Zxid timed = unacknowledged.isEmpty() ? ackedThrough : unacknowledged.getLast().zxid;
        if (!link.isObserver && link.feed.written().isAfter(timed)) {
            unacknowledged.addLast(new Written(link.feed.written(), now.nanos()));
        }
        if (feedOffsetBytes == null || link.feed.queued() == 0) {
            feedOffsetBytes = history.appliedBytes() - link.feed.sentBytes();
        }
    }

    /** Estimates the size of the committed transactions that wait in the feed, however old they are. */
    long unsentBytes(History history) {
        return feedOffsetBytes == null ? 0 : history.appliedBytes() - link.feed.sentBytes() - feedOffsetBytes;
    }

    /** A lower bound of the time that a follower takes to acknowledge a proposal, without the time in the feed. */
    long ackDelayMillis(Now now) {
        return unacknowledged.isEmpty() ? 0 : now.millisSince(unacknowledged.getFirst().nanos);
    }

    /** Restarts the timer for an outstanding acknowledgment. */
    void owes(Now now) {
        owesAck = true;
        owesSinceNanos = now.nanos();
    }
}
