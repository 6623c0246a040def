package io.matriarch.core.zab.leader;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Orders SYNC responses among the commits sent to a ZooKeeper learner. Each SYNC directly follows the commit of the last proposal made
 * before the sync request arrived (ZAB-13).
 *
 * <p>Compat: ZooKeeper matches commits and SYNCs to its clients' requests in the order in which it forwarded them. If a commit overtakes a
 * SYNC, it is applied but its client never gets a response. So while a SYNC waits for leadership to be confirmed (ZAB-R27), later commits
 * wait too. Matriarch learners match each request individually and do not need this.
 */
final class SyncOrder {
    private final LearnerLink link;
    private final Deque<Sync> syncs = new ArrayDeque<>();
    private final Deque<QuorumPacket> waiting = new ArrayDeque<>();

    /** A SYNC that was requested and has not been sent yet. */
    final class Sync {
        /** The zxid that the SYNC follows; null while only the leader knows it, in which case all commits wait. */
        private @Nullable Zxid after;

        private boolean isAnswered;

        private Sync(@Nullable Zxid after) {
            this.after = after;
        }

        /** Releases the SYNC after {@code last}. All commits up to that zxid must have been passed to {@link #committed}. */
        void answered(Zxid last) {
            after = last;
            isAnswered = true;
            flush();
        }
    }

    SyncOrder(LearnerLink link) {
        this.link = link;
    }

    /**
     * Registers a sync request. Later commits wait until it is answered.
     *
     * @param after the last proposed zxid; null if this server does not know it
     */
    Sync asked(@Nullable Zxid after) {
        Sync sync = new Sync(after);
        syncs.addLast(sync);
        return sync;
    }

    /** Sends a COMMIT, an INFORM or their activating variants, after any SYNC that must precede it. */
    void committed(QuorumPacket packet) {
        if (syncs.isEmpty()) {
            link.send(packet);
        } else {
            waiting.addLast(packet);
            flush();
        }
    }

    private void flush() {
        for (Sync head = syncs.peekFirst(); head != null; head = syncs.peekFirst()) {
            if (head.after == null) {
                return;
            }
            sendThrough(head.after);
            if (!head.isAnswered) {
                return;
            }
            syncs.removeFirst();
            link.send(PacketType.SYNC, 0, null);
        }
        sendThrough(null);
    }

    private void sendThrough(@Nullable Zxid last) {
        while (!waiting.isEmpty()
                && (last == null || !new Zxid(waiting.peekFirst().zxid()).isAfter(last))) {
            link.send(waiting.removeFirst());
        }
    }
}
