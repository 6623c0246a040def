package io.matriarch.sim.net;

import io.matriarch.wire.Bytes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;

/** The output that a socket has not accepted yet. It drains at the {@link Bandwidth}, and only while the receiver reads. */
public final class SendBuffer {
    private static final long SECOND = 1_000_000_000;
    private static final long SLICE_NANOS = 50_000_000;

    /** The beginning of a slow message. The receiver gets one for each slice, and then the message itself. */
    public record Part(Object message, int receivedBytes) {}

    private record Unsent(Object message, int sizeBytes, List<Runnable> listeners) {}

    private final Stream stream;
    private final int side;
    private final VirtualNetwork network;
    private final ArrayDeque<Unsent> queue = new ArrayDeque<>();
    private LongConsumer stallListener = millis -> {};
    /** The transmitted bytes of the first message; -1 before its transmission starts. */
    private int sentBytes = -1;

    private long stalledNanos;

    public SendBuffer(Stream stream, int side) {
        this.stream = stream;
        this.side = side;
        this.network = stream.network();
    }

    /** Reports the duration of a stall in milliseconds, once a second while it lasts. */
    public void onStall(LongConsumer listener) {
        stallListener = listener;
    }

    /** Sends a message after all earlier ones. Its size is computed only if the connection is slow. */
    public void send(Object message, IntSupplier sizeBytes) {
        if (queue.isEmpty() && bytesPerSecond() == Bandwidth.UNLIMITED) {
            stream.send(side, message);
            return;
        }
        queue.add(new Unsent(message, sizeBytes.getAsInt(), new ArrayList<>()));
        if (queue.size() == 1) {
            startSlice();
        }
    }

    public void send(Bytes frame) {
        send(frame, frame::length);
    }

    /** Runs {@code listener} when the socket has accepted everything sent so far, which can be now. */
    public void whenDrained(Runnable listener) {
        if (queue.isEmpty()) {
            listener.run();
        } else {
            queue.getLast().listeners.add(listener);
        }
    }

    /** Closes this side of the stream, at once if the output is discarded, and otherwise after it. */
    public void close(String reason, boolean discardsOutput) {
        if (discardsOutput) {
            stream.close(side, reason);
        } else {
            whenDrained(() -> stream.close(side, reason));
        }
    }

    private long bytesPerSecond() {
        return stream.isFull(1 - side) ? 0 : network.bandwidth().between(stream.node(side), stream.node(1 - side));
    }

    private void startSlice() {
        Unsent first = queue.element();
        long rate = bytesPerSecond();
        int leftBytes = first.sizeBytes - Math.max(0, sentBytes);
        int bytes = (int) Math.min(leftBytes, rate / (SECOND / SLICE_NANOS));
        long nanos = bytes < leftBytes ? SLICE_NANOS : bytes * SECOND / Math.max(1, rate);
        network.heap().after(nanos, () -> endSlice(first, bytes));
    }

    private void endSlice(Unsent first, int bytes) {
        if (!stream.isOpen(side)) {
            queue.clear();
            return;
        }
        boolean hasAdvanced = bytes > 0 || sentBytes < 0;
        sentBytes = Math.max(0, sentBytes) + bytes;
        stalledNanos = bytes > 0 ? 0 : stalledNanos + SLICE_NANOS;
        boolean isComplete = sentBytes == first.sizeBytes;
        if (isComplete) {
            sentBytes = -1;
            stream.send(side, queue.remove().message);
        } else if (hasAdvanced) {
            stream.send(side, new Part(first.message, sentBytes));
        }
        if (!queue.isEmpty()) {
            startSlice();
        }
        if (isComplete) {
            first.listeners.forEach(Runnable::run);
        } else if (stalledNanos > 0 && stalledNanos % SECOND == 0) {
            stallListener.accept(stalledNanos / SECOND * 1000);
        }
    }
}
