package io.matriarch.server.link;

import io.matriarch.wire.Bytes;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.function.Consumer;

/** The part of a connection's output that waits for later turns of the event loop, and the actions that wait for it. Core thread only. */
final class PacedOutput {
    /** One turn is at most 256 KB. It is shorter when many clients are connected, because all of them may read at once. */
    private static final int CHUNKS_PER_TURN = 8;

    /** A full socket gets this much to queue, so that it reports when it is writable again. */
    private static final int PROBE_BYTES = 1024;

    /** Gathers the pieces for one write. All connections of an event loop share it. */
    private static final ThreadLocal<byte[]> GATHERED = ThreadLocal.withInitial(() -> new byte[64 * 1024]);

    /** Each entry is {@link Bytes} or a {@link Runnable}. */
    private final Deque<Object> entries = new ArrayDeque<>();

    private long bytes;

    /** Appends bytes that never change. */
    void add(Bytes piece) {
        if (piece.length() > 0) {
            entries.add(piece);
            bytes += piece.length();
        }
    }

    /** Appends an action for the time when all earlier bytes have been passed to the connection. */
    void add(Runnable action) {
        entries.add(action);
    }

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    void forEachPiece(Consumer<Bytes> action) {
        for (Object entry : entries) {
            if (entry instanceof Bytes piece) {
                action.accept(piece);
            }
        }
    }

    /**
     * Sends one turn's part of the output, or less if the socket is full.
     *
     * @param chunkBytes the size of each write with TLS; a blocked connection keeps the last one in direct memory
     */
    void sendTo(Conduit conduit, int chunkBytes) {
        byte[] buffer = GATHERED.get();
        long endBytes = Math.max(0, bytes - (long) CHUNKS_PER_TURN * chunkBytes);
        boolean isFull = false;
        while (!isFull && bytes > endBytes && conduit.waitingBytes() == 0) {
            int leftBytes = (int) Math.min(buffer.length, bytes - endBytes);
            if (conduit.canWriteNow()) {
                int count = copyTo(buffer, leftBytes);
                int sent = conduit.writeNow(buffer, count);
                skip(sent);
                isFull = sent < count;
                if (isFull) {
                    queueIn(conduit, buffer, PROBE_BYTES);
                }
            } else {
                queueIn(conduit, buffer, Math.min(leftBytes, chunkBytes));
            }
            runDueActions();
        }
    }

    private void queueIn(Conduit conduit, byte[] buffer, int maxBytes) {
        int count = copyTo(buffer, maxBytes);
        skip(count);
        conduit.write(Arrays.copyOf(buffer, count), 0, count);
        conduit.flush();
    }

    /** Copies the oldest bytes, up to the next action, and returns their number. */
    private int copyTo(byte[] target, int maxBytes) {
        int end = 0;
        for (Object entry : entries) {
            if (end == maxBytes || !(entry instanceof Bytes piece)) {
                break;
            }
            int count = Math.min(piece.length(), maxBytes - end);
            System.arraycopy(piece.array(), piece.offset(), target, end, count);
            end += count;
        }
        return end;
    }

    private void skip(int count) {
        bytes -= count;
        int left = count;
        while (left > 0) {
            Bytes piece = (Bytes) entries.remove();
            if (left < piece.length()) {
                entries.addFirst(piece.slice(left, piece.length()));
            }
            left -= piece.length();
        }
    }

    /** Runs the actions that no bytes precede. */
    private void runDueActions() {
        while (entries.peek() instanceof Runnable action) {
            entries.remove();
            action.run();
        }
    }
}
