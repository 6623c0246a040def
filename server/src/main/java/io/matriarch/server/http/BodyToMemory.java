package io.matriarch.server.http;

import io.matriarch.wire.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.EOFException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;

/**
 * Collects the body of a request, within a limit of its own and the budget of all requests. A body with a declared length is accepted
 * or rejected before any of it is read. A chunked body is charged as it arrives.
 */
final class BodyToMemory implements BodyConsumer {
    private final int maxBytes;
    private final int expansion;
    private final RequestBudget.Reservation reservation;
    private final CompletableFuture<Bytes> whole = new CompletableFuture<>();
    private byte[] buffer = new byte[0];
    private int size;

    /**
     * @param declaredBytes the Content-Length; 0 if there is none
     * @param expansion the memory to reserve for each byte of the body
     */
    BodyToMemory(long declaredBytes, int maxBytes, int expansion, RequestBudget.Reservation reservation) {
        this.maxBytes = maxBytes;
        this.expansion = expansion;
        this.reservation = reservation;
        ensureCapacity(declaredBytes);
    }

    /** Completes with the body. Fails with {@link BodyTooLargeException} or {@link OverloadedException}, or if the client leaves. */
    CompletableFuture<Bytes> whole() {
        return whole;
    }

    @Override
    public boolean needsInput() {
        return !whole.isDone();
    }

    @Override
    public void take(HttpContent part) {
        try {
            ByteBuf content = part.content();
            int length = content.readableBytes();
            if (whole.isDone()) {
                return;
            } else if (part.decoderResult().isFailure()) {
                whole.completeExceptionally(new EOFException("the request body is malformed"));
            } else if (ensureCapacity((long) size + length)) {
                content.readBytes(buffer, size, length);
                size += length;
                if (part instanceof LastHttpContent) {
                    whole.complete(Bytes.wrap(buffer, 0, size));
                }
            }
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    /** Grows the buffer, or fails the body and returns false. */
    private boolean ensureCapacity(long bytes) {
        if (bytes > maxBytes) {
            whole.completeExceptionally(new BodyTooLargeException(maxBytes));
            return false;
        } else if (bytes > buffer.length) {
            int capacity = (int) Math.min(maxBytes, Math.max(bytes, 2L * buffer.length));
            try {
                reservation.add((long) (capacity - buffer.length) * expansion);
            } catch (OverloadedException e) {
                whole.completeExceptionally(e);
                return false;
            }
            buffer = Arrays.copyOf(buffer, capacity);
        }
        return true;
    }

    @Override
    public void ended() {
        whole.completeExceptionally(new EOFException("the client disconnected before the end of the request body"));
    }
}
