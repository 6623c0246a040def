package io.matriarch.server.http;

import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Holds the decoded parts of requests that a connection has not handled yet. One read from the socket can decode to thousands of
 * objects, so the queue drops everything after a limit.
 */
final class InboundQueue {
    /** In units of about 100 bytes of heap: room for 100 pipelined requests. */
    private static final int MAX_WEIGHT = 1400;

    private static final int HEAD_WEIGHT = 8;

    private final Deque<Object> messages = new ArrayDeque<>();
    /** The total weight of all messages added since the queue was last empty. */
    private int weight;

    private boolean hasOverflowed;

    /** Takes ownership of {@code message}. */
    void add(Object message) {
        weight = (messages.isEmpty() ? 0 : weight) + weightOf(message);
        hasOverflowed |= weight > MAX_WEIGHT;
        if (hasOverflowed) {
            ReferenceCountUtil.release(message);
        } else {
            messages.add(message);
        }
    }

    private static int weightOf(Object message) {
        if (message instanceof HttpMessage head) {
            return HEAD_WEIGHT + head.headers().size();
        }
        return message instanceof LastHttpContent last
                ? 1 + last.trailingHeaders().size()
                : 1;
    }

    /** Returns whether a message was dropped. The connection cannot continue after the queued messages. */
    boolean hasOverflowed() {
        return hasOverflowed;
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    @Nullable
    Object peek() {
        return messages.peek();
    }

    /** Passes the oldest message to the caller, who must release it. */
    Object remove() {
        return messages.remove();
    }

    /** Releases all messages. */
    void clear() {
        messages.forEach(ReferenceCountUtil::release);
        messages.clear();
    }
}
