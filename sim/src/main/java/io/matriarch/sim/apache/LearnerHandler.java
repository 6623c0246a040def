package io.matriarch.sim.apache;

import static java.util.Objects.requireNonNull;

import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Models ZooKeeper's LearnerHandler: the connection from a leader or observer master to one learner, and that learner's state. */
final class LearnerHandler implements StreamEnd {
    enum State {
        CONNECTED,
        AWAITING_EPOCH,
        AWAITING_ACKEPOCH,
        AWAITING_HISTORY,
        AWAITING_NEWLEADER_ACK,
        ACKED,
        ACTIVE,
        GONE
    }

    final ApacheLink link;
    private final LearnerMaster master;
    /** Packets that are queued while a snapshot is being sent. */
    private final ArrayDeque<QuorumPacket> behindSnapshot = new ArrayDeque<>();

    State state = State.CONNECTED;
    int sid;
    boolean isObserver;
    /** True if the learner has reconnected and may have truncated its log. Acks still in flight on this connection no longer count. */
    boolean isSuperseded;

    Zxid history = Zxid.ZERO;
    boolean isForwarding;
    private boolean isSnapshotInFlight;

    long heardNanos;
    /** The send times of the unacknowledged proposals, oldest first. */
    final ArrayDeque<Long> unackedSinceNanos = new ArrayDeque<>();

    long pingsSent;
    long pingsAnswered;

    LearnerHandler(LearnerMaster master, ApacheServer server, Stream stream) {
        this.master = master;
        this.link = new ApacheLink(server, stream, 1);
    }

    @Override
    public void received(Object message) {
        if (state != State.GONE) {
            QuorumPacket packet = (QuorumPacket) message;
            link.received(packet);
            master.received(this, packet);
        }
    }

    @Override
    public void closed(String reason) {
        if (state != State.GONE) {
            master.gone(this, reason);
        }
    }

    void send(int type, long zxid, @Nullable Bytes data) {
        send(new QuorumPacket(type, zxid, data, null));
    }

    void send(QuorumPacket packet) {
        if (isSnapshotInFlight) {
            behindSnapshot.addLast(packet);
        } else {
            link.send(packet);
        }
    }

    /** Queues packets until {@link #snapshotWritten}. */
    void snapshotBegins() {
        isSnapshotInFlight = true;
    }

    void snapshotWritten() {
        isSnapshotInFlight = false;
        while (!behindSnapshot.isEmpty() && state != State.GONE) {
            link.send(requireNonNull(behindSnapshot.pollFirst()));
        }
    }

    boolean isPinged() {
        return isForwarding && !isSnapshotInFlight;
    }
}
