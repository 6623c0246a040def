package io.matriarch.server.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** The unsent output of one connection, and the callbacks that wait for it to be sent. Core thread only. */
final class Backlog {
    /** Either bytes to send, or a callback that runs when all earlier bytes are sent. */
    private static final class Entry {
        final byte[] array;
        final int end;
        int taken;

        final Conduit.@Nullable Outcome outcome;

        Entry(byte[] array, int from, int end, Conduit.@Nullable Outcome outcome) {
            this.array = array;
            this.taken = from;
            this.end = end;
            this.outcome = outcome;
        }
    }

    private static final byte[] NOTHING = new byte[0];

    private final Queue<Entry> entries = new ArrayDeque<>();
    private long bytes;

    void add(byte[] array, int offset, int length) {
        entries.add(new Entry(array, offset, offset + length, null));
        bytes += length;
    }

    /** Calls {@code outcome} when all earlier bytes have been sent or discarded. */
    void add(Conduit.Outcome outcome) {
        entries.add(new Entry(NOTHING, 0, 0, outcome));
    }

    long bytes() {
        return bytes;
    }

    /** Writes as much as {@code socket} accepts, copying through {@code scratch}. Returns whether the backlog is now empty. */
    boolean drainTo(WritableByteChannel socket, ByteBuffer scratch) throws IOException {
        Entry first = entries.peek();
        while (first != null) {
            int taken = DirectSocket.write(socket, scratch, first.array, first.taken, first.end - first.taken);
            first.taken += taken;
            bytes -= taken;
            if (first.taken < first.end) {
                return false;
            }
            entries.remove();
            if (first.outcome != null) {
                first.outcome.told(true);
            }
            first = entries.peek();
        }
        return true;
    }

    /** Discards the backlog and fails its callbacks. */
    void fail() {
        bytes = 0;
        Entry first = entries.poll();
        while (first != null) {
            if (first.outcome != null) {
                first.outcome.told(false);
            }
            first = entries.poll();
        }
    }
}
