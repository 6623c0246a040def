package io.matriarch.server.quorum;

import io.matriarch.server.link.Conduit;
import io.matriarch.server.link.Outbox;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.disk.SnapshotEncoder;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import java.util.concurrent.Executor;

/**
 * Sends packets and snapshot pieces to one peer in order. What the socket cannot take soon stays unencoded, so that a slow peer
 * holds references to shared payloads instead of copies in direct memory. For the core thread only.
 */
final class SendQueue {
    /** While this much waits for the socket, further messages are queued. */
    private static final int WINDOW_BYTES = 512 << 10;

    private final Outbox outbox;

    /** Runs a task after the event loop has polled its sockets, so that a long queue to a fast peer delays no client. */
    private final Executor nextTurn;

    private final PeerBacklogs backlogs;

    /** Packets, snapshot pieces and the callbacks of {@link #whenTaken}, oldest first. */
    private final ArrayDeque<Object> queue = new ArrayDeque<>();

    private long queuedBytes;
    private boolean isAwaitingSocket;

    SendQueue(Outbox outbox, Executor nextTurn, PeerBacklogs backlogs) {
        this.outbox = outbox;
        this.nextTurn = nextTurn;
        this.backlogs = backlogs;
    }

    /** @param message a {@link QuorumPacket} or a {@link SnapshotPiece} */
    void send(Object message, JuteWriter scratch) {
        if (queue.isEmpty() && outbox.backlogBytes() < WINDOW_BYTES) {
            encode(message, scratch);
            return;
        }
        queue.add(message);
        if (message instanceof QuorumPacket packet) {
            queuedBytes += PeerBacklogs.heapBytesOf(packet);
            backlogs.queued(packet);
        }
        awaitSocket();
    }

    /** Reports when the socket has taken everything sent so far. There is no report after {@link #discard}. */
    void whenTaken(Conduit.Outcome outcome) {
        if (queue.isEmpty()) {
            outbox.flushThen(outcome);
        } else {
            queue.add(outcome);
        }
    }

    /** The estimated heap use of the queued packets. */
    long queuedBytes() {
        return queuedBytes;
    }

    /** The encoded bytes that wait for the socket. */
    long encodedBytes() {
        return outbox.backlogBytes();
    }

    /** Drops everything; for a connection that is closed. */
    void discard() {
        while (!queue.isEmpty()) {
            dequeue();
        }
        outbox.discard();
    }

    private void encode(Object message, JuteWriter scratch) {
        scratch.resetToShare();
        if (message instanceof QuorumPacket packet) {
            packet.encode(scratch);
        } else {
            SnapshotEncoder.encode((SnapshotPiece) message, scratch);
            if (message instanceof SnapshotPiece.End) {
                SnapshotEncoder.encodeSignature(scratch);
            }
        }
        outbox.append(scratch);
    }

    private void awaitSocket() {
        if (!isAwaitingSocket) {
            isAwaitingSocket = true;
            // A task of its own: the socket may report from within this call.
            outbox.flushThen(isTaken -> {
                if (isTaken) {
                    nextTurn.execute(this::drain);
                }
            });
        }
    }

    /** Moves the next window of the queue to the socket. */
    private void drain() {
        isAwaitingSocket = false;
        JuteWriter scratch = new JuteWriter();
        while (!queue.isEmpty() && outbox.backlogBytes() < WINDOW_BYTES) {
            Object message = dequeue();
            if (message instanceof Conduit.Outcome outcome) {
                outbox.flushThen(outcome);
            } else {
                encode(message, scratch);
            }
        }
        if (!queue.isEmpty()) {
            awaitSocket();
        }
    }

    private Object dequeue() {
        Object message = queue.remove();
        if (message instanceof QuorumPacket packet) {
            queuedBytes -= PeerBacklogs.heapBytesOf(packet);
            backlogs.dequeued(packet);
        }
        return message;
    }
}
