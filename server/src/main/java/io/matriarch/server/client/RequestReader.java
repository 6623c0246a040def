package io.matriarch.server.client;

import io.matriarch.server.link.ReceiveBuffer;
import io.matriarch.wire.BigEndian;
import io.matriarch.wire.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Cuts the input of one connection into frames, as {@link RequestMemory} admits them. A frame that arrives in parts is read directly into
 * an array of its final size. Core thread only.
 */
final class RequestReader implements RequestMemory.Owner {
    /** The xid and the opcode. */
    private static final int HEADER_BYTES = 8;

    private static final int NO_OPCODE = 0;
    private static final int SPARE_BYTES = 128;

    final Connection connection;
    final RequestMemory.Account account;
    private final RequestMemory memory;
    private final SlowRequests slowRequests;
    private final ReceiveBuffer readAhead = new ReceiveBuffer();
    private int countedBytes;

    /** The request whose header has been read and whose frame has not been delivered. */
    private @Nullable RequestSize current;

    private byte @Nullable [] frame;
    private int filledBytes;
    private long receivedBytes;
    private long deliveredFrames;

    /** Whether {@link SlowRequests} has found the current request slow. */
    private boolean isSlow;

    /** The input that a waiting connection could not refuse, because TLS decrypts whole records. It is kept outside the heap. */
    private @Nullable ByteBuf overflow;

    private boolean isClosed;

    /** The connection that a reader serves. */
    interface Connection {
        /** Whether a valid frame starts at {@code input}, which has at least four bytes. The connection handles any other input. */
        boolean startsFrame(ReceiveBuffer input);

        boolean hasHandshake();

        void received(Bytes frame, long nowNanos);

        /** The reader may have started or stopped waiting for memory. */
        void waitingChanged();

        /** Keeps the session alive while the reader waits. */
        void keepAlive();

        boolean isOutputBlocked();

        /** Whether the core has stopped reads. */
        boolean isPaused();

        int timeoutMillis();

        /** Whether the last large request arrived quickly. The connection stores this, because it outlives its reader. */
        boolean isFastSender();

        void setFastSender(boolean isFast);

        /** Logs that a request has waited long for memory. */
        void reportDelay(String description);

        void evict(String reason);
    }

    RequestReader(Connection connection, RequestMemory memory, SlowRequests slowRequests) {
        this.connection = connection;
        this.memory = memory;
        this.slowRequests = slowRequests;
        this.account = memory.open(this);
    }

    /** The most that the next read from the socket should return. */
    int readLimitBytes() {
        return Math.max(memory.readLimitBytes(), frame == null ? 0 : frame.length - filledBytes);
    }

    /** Consumes all of {@code input}. */
    void take(ByteBuffer input) {
        receivedBytes += input.remaining();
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
        while (input.hasRemaining() && !isClosed && !account.isWaiting()) {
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
        while (!isClosed && !account.isWaiting()) {
            RequestSize size = current == null ? admitNext() : current;
            Bytes complete = size == null ? null : completeFrame(size);
            if (complete == null) {
                return;
            }
            if (complete.length() > RequestMemory.MEDIUM_FRAME_BYTES) {
                connection.setFastSender(!isSlow);
            }
            isSlow = false;
            current = null;
            frame = null;
            deliveredFrames++;
            connection.received(complete, nowNanos);
        }
    }

    /** Returns the next request if its header is complete and it is admitted at once. */
    private @Nullable RequestSize admitNext() {
        if (readAhead.length() < Integer.BYTES || !connection.startsFrame(readAhead)) {
            return null;
        }
        int length = readAhead.peekInt();
        if (readAhead.length() < Integer.BYTES + Math.min(length, HEADER_BYTES)) {
            return null;
        }
        readAhead.skip(Integer.BYTES);
        Bytes header = readAhead.view();
        int opcode = length >= HEADER_BYTES && connection.hasHandshake()
                ? BigEndian.getInt(header.array(), header.offset() + Integer.BYTES)
                : NO_OPCODE;
        current = new RequestSize(length, opcode);
        return account.admit(current) ? current : null;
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
        boolean isReady = filledBytes == frame.length && (!account.hasParkedFrame() || account.admit(size));
        return isReady ? Bytes.wrap(frame) : null;
    }

    private void settle() {
        if (isClosed) {
            return;
        }
        readAhead.compact(Math.max(SPARE_BYTES, readAhead.length()));
        count(readAhead.length() == 0 ? 0 : readAhead.capacity());
        if (needsScans()) {
            slowRequests.watch(this);
        }
        connection.waitingChanged();
    }

    private void count(int bytes) {
        memory.addReadAhead((long) bytes - countedBytes);
        countedBytes = bytes;
    }

    @Override
    public void granted() {
        resume();
    }

    @Override
    public boolean isOutputBlocked() {
        return connection.isOutputBlocked();
    }

    /** The request that has memory and whose frame is still arriving, if any. */
    @Nullable
    RequestSize incomplete() {
        return account.isWaiting() ? null : current;
    }

    /** The request that waits in the queue of a lane, if any. */
    @Nullable
    RequestSize queued() {
        return account.isQueued() ? current : null;
    }

    void markSlow() {
        isSlow = true;
    }

    long receivedBytes() {
        return receivedBytes;
    }

    long deliveredFrames() {
        return deliveredFrames;
    }

    boolean needsScans() {
        return current != null || account.isInLane() || account.isParked();
    }

    /** Whether this object holds nothing, and can be discarded. */
    boolean isIdle() {
        return current == null && readAhead.length() == 0 && account.heldBytes() == 0;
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
        account.close();
    }
}
