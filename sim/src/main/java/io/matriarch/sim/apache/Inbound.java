package io.matriarch.sim.apache;

import static java.util.Objects.requireNonNull;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.disk.SnapshotDecoder;
import io.matriarch.wire.disk.SnapshotPiece;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * The queue of messages from a leader. One thread reads them in order and also waits for the disk, so an fsync delays all later messages.
 */
final class Inbound {
    /** The last item that is read from a connection. */
    private record Closed(String reason) {}

    /** The consumer of the messages. */
    interface Reader {
        /** Returns whether reading has stopped. */
        boolean isOver();

        void packet(QuorumPacket packet);

        void piece(SnapshotPiece piece);

        void ended(String reason);
    }

    private final ApacheEnvironment around;
    private final Reader reader;
    private final ArrayDeque<Object> queue = new ArrayDeque<>();
    private @Nullable SnapshotDecoder decoder;
    private boolean isBusy;
    private long heardNanos;

    Inbound(ApacheEnvironment around, Reader reader) {
        this.around = around;
        this.reader = reader;
        hear();
    }

    void received(Object message) {
        if (!reader.isOver()) {
            queue.addLast(message);
            drain();
        }
    }

    void closed(String reason) {
        received(new Closed(reason));
    }

    /** Starts decoding raw bytes as snapshot pieces. */
    void snapshotBegins() {
        decoder = new SnapshotDecoder(SnapshotDecoder.Source.WIRE, QuorumPacket.DEFAULT_LENGTH_LIMIT);
    }

    /** Blocks the thread for {@code nanos}, runs {@code work}, and then continues reading. */
    void afterWait(long nanos, Runnable work) {
        isBusy = true;
        around.after(nanos, () -> {
            isBusy = false;
            if (!reader.isOver()) {
                work.run();
                drain();
            }
        });
    }

    /** Resets the read timeout. */
    void hear() {
        heardNanos = around.now().nanos();
    }

    /** Returns whether the thread has waited for a message for longer than {@code nanos}. */
    boolean isSilentFor(long nanos) {
        return !isBusy && around.now().nanos() - heardNanos > nanos;
    }

    private void drain() {
        while (!isBusy && !reader.isOver() && !queue.isEmpty()) {
            hear();
            Object message = queue.removeFirst();
            if (message instanceof QuorumPacket packet) {
                reader.packet(packet);
            } else if (message instanceof SnapshotPiece piece) {
                reader.piece(piece);
            } else if (message instanceof Closed closed) {
                reader.ended(closed.reason);
            } else {
                SnapshotDecoder pieces = requireNonNull(decoder);
                pieces.feed((Bytes) message);
                for (SnapshotPiece piece = pieces.next(); piece != null; piece = pieces.next()) {
                    reader.piece(piece);
                }
            }
        }
    }
}
