package io.matriarch.server.client;

import io.matriarch.core.port.RequestSize;
import io.matriarch.server.link.ReceiveBuffer;
import io.matriarch.wire.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the input of one connection into frames, as the core admits them. A frame that arrives in parts is read directly into
 * an array of its final size. Core thread only.
 */
final class RequestReader {

    private static final int SPARE_BYTES = 128;

    /** Once the batch is full, a connection delivers at most this many requests before it yields. */
    private static final int REQUESTS_PER_TURN = 16;

    private final Connection connection;
    private final ReadAhead memory;
    private final ReceiveBuffer readAhead = new ReceiveBuffer();
    private int countedBytes;

    /** The request whose header has been read and whose frame has not been delivered. */
    private @Nullable RequestSize current;

    private byte @Nullable [] frame;
    private int filledBytes;

    /** Whether the core has yet to admit the current request, or the next request waits for the next turn. */
    private boolean isWaiting;

    private int deliveredCount;

    /** The input that a waiting connection could not refuse, because TLS decrypts whole records. It is kept outside the heap. */
    private @Nullable ByteBuf overflow;

    private boolean isClosed;

    /** The connection that a reader serves. */
    interface Connection {
        /** Whether a valid frame starts at {@code input}, which has at least four bytes. The connection handles any other input. */
        boolean startsFrame(ReceiveBuffer input);

        /** Returns whether a complete request may be delivered without asking the core. */
        boolean takeCredit(RequestSize size);

        /** Asks the core to admit a request, or reports a further part of it. */
        void arriving(RequestSize size, int receivedBytes);

        void received(Bytes frame, long nowNanos);

        /** If the core's batch is full, arranges a call of {@link RequestReader#admitted} in the next turn, and returns true. */
        boolean yieldTurn();

        /** The reader may have started or stopped waiting. */
        void waitingChanged();
    }

    /** The bytes that all connections together have read beyond their admitted requests. */
    static final class ReadAhead {
        private static final int MIN_READ_BYTES = 256;
        private static final int MAX_READ_BYTES = 64 * 1024;

        private final LongSupplier limitBytes;
        private long usedBytes;

        ReadAhead(LongSupplier limitBytes) {
            this.limitBytes = limitBytes;
        }

        /** How much a connection may read ahead. It falls as waiting connections keep such bytes. */
        int readLimitBytes() {
            return (int) Math.max(MIN_READ_BYTES, Math.min(MAX_READ_BYTES, (limitBytes.getAsLong() - usedBytes) / 4));
        }
    }

    RequestReader(Connection connection, ReadAhead memory) {
        this.connection = connection;
        this.memory = memory;
    }

    /** The most that the next read from the socket should return. */
    int readLimitBytes() {
        return Math.max(memory.readLimitBytes(), frame == null ? 0 : frame.length - filledBytes);
    }

    /** Consumes all of {@code input}. */
    void take(ByteBuffer input) {
        if (overflow == null) {
            consume(input);
        }
        if (input.hasRemaining() && !isClosed) {
            overflow = overflow == null ? ByteBufAllocator.DEFAULT.directBuffer(input.remaining()) : overflow;
            overflow.writeBytes(input);
        }
        settle();
    }

    /** Continues with the input that has been read already. */
    void resume() {
        decode();
        ByteBuf kept = overflow;
        if (kept != null) {
            overflow = null;
            ByteBuffer input = kept.nioBuffer();
            consume(input);
            if (input.hasRemaining() && !isClosed) {
                overflow = kept.skipBytes(kept.readableBytes() - input.remaining());
            } else {
                kept.release();
            }
        }
        settle();
    }

    private void consume(ByteBuffer input) {
        int end = input.limit();
        while (input.hasRemaining() && !isClosed && !isWaiting) {
            if (frame == null) {
                readAhead.append(input.limit(Math.min(end, input.position() + memory.readLimitBytes())));
                input.limit(end);
            } else {
                int count = Math.min(input.remaining(), frame.length - filledBytes);
                input.get(frame, filledBytes, count);
                filledBytes += count;
            }
            decode();
        }
    }

    private void decode() {
        long nowNanos = System.nanoTime();
        while (!isClosed && !isWaiting) {
            RequestSize size = current == null ? admitNext() : current;
            Bytes complete = size == null ? null : completeFrame(size);
            if (complete == null) {
                return;
            }
            current = null;
            frame = null;
            connection.received(complete, nowNanos);
            isWaiting = ++deliveredCount % REQUESTS_PER_TURN == 0 && readAhead.length() > 0 && connection.yieldTurn();
        }
    }

    /** Returns the next request if its header is complete and it is admitted at once. */
    private @Nullable RequestSize admitNext() {
        if (readAhead.length() < Integer.BYTES || !connection.startsFrame(readAhead)) {
            return null;
        }
        int length = readAhead.peekInt();
        if (readAhead.length() < Integer.BYTES + Math.min(length, RequestSize.HEADER_BYTES)) {
            return null;
        }
        readAhead.skip(Integer.BYTES);
        RequestSize size = RequestSize.of(length, readAhead.view());
        current = size;
        if (readAhead.length() >= length && connection.takeCredit(size)) {
            return size;
        }
        isWaiting = true;
        connection.arriving(size, Math.min(length, readAhead.length()));
        return null;
    }

    private @Nullable Bytes completeFrame(RequestSize size) {
        if (frame == null) {
            if (readAhead.length() >= size.frameBytes()) {
                return readAhead.take(size.frameBytes());
            }
            Bytes start = readAhead.view();
            frame = new byte[size.frameBytes()];
            filledBytes = start.length();
            System.arraycopy(start.array(), start.offset(), frame, 0, filledBytes);
            readAhead.skip(filledBytes);
        }
        return filledBytes == frame.length ? Bytes.wrap(frame) : null;
    }

    private void settle() {
        if (isClosed) {
            return;
        }
        readAhead.compact(Math.max(SPARE_BYTES, readAhead.length()));
        count(readAhead.length() == 0 ? 0 : readAhead.capacity());
        if (current != null && frame != null) {
            connection.arriving(current, filledBytes);
        }
        connection.waitingChanged();
    }

    private void count(int bytes) {
        memory.usedBytes += (long) bytes - countedBytes;
        countedBytes = bytes;
    }

    /** Continues with the request that the core has admitted, or that has waited for its turn. */
    void admitted() {
        isWaiting = false;
        resume();
    }

    boolean isWaiting() {
        return isWaiting;
    }

    /** Whether this object holds nothing, and can be discarded. */
    boolean isIdle() {
        return current == null && readAhead.length() == 0;
    }

    /** Frees everything. */
    void close() {
        isClosed = true;
        current = null;
        frame = null;
        count(0);
        if (overflow != null) {
            overflow.release();
            overflow = null;
        }
    }
}
