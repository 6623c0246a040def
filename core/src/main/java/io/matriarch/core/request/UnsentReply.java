package io.matriarch.core.request;

import io.matriarch.wire.client.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A response that the host does not have yet, and the memory that it holds. */
final class UnsentReply implements Unsent {
    Reply reply;

    /** The estimated size of the encoding. */
    long sizeBytes;

    /** The heap that only this response uses. */
    long heapBytes;

    /** The large data and lists that it shares with the tree or with other responses. */
    List<SharedBuffers.Pin> pins = List.of();

    /** The read that is still filling the response, or null if it is complete. */
    @Nullable
    SlicedRead read;

    UnsentReply(Reply reply) {
        this.reply = reply;
    }
}
