package io.matriarch.core.request.flow;

import io.matriarch.wire.client.Reply;
import java.util.List;

/** A response that the host does not have yet, and the memory that it holds. */
final class UnsentReply implements Unsent {
    private Reply reply;
    private boolean isComplete;
    private long sizeBytes;
    private long heapBytes;
    private List<SharedBuffers.Pin> pins = List.of();

    UnsentReply(Reply reply, boolean isComplete) {
        this.reply = reply;
        this.isComplete = isComplete;
    }

    Reply reply() {
        return reply;
    }

    /** False while a {@link ReplyFiller} works on the response. */
    boolean isComplete() {
        return isComplete;
    }

    /** The estimated size of the encoding. */
    long sizeBytes() {
        return sizeBytes;
    }

    /** The heap that only this response uses. */
    long heapBytes() {
        return heapBytes;
    }

    /** The large data and lists that it shares with the tree or with other responses. */
    List<SharedBuffers.Pin> pins() {
        return pins;
    }

    void complete(ReplyFiller filler) {
        reply = filler.finish(reply);
        isComplete = true;
    }

    /** Measures the new or changed response, pins its buffers, and charges at least {@code reservedBytes} for it. */
    void count(OutputMemory memory, ConnectionOutput output, long reservedBytes) {
        List<SharedBuffers.Pin> before = pins;
        pins = memory.shared().pin(reply.body());
        memory.shared().unpin(before);
        sizeBytes = ReplySize.of(reply);
        charge(memory, output, Math.max(reservedBytes, ReplySize.heapBytes(reply.body())));
    }

    /** Replaces the previous charge for this response. */
    void charge(OutputMemory memory, ConnectionOutput output, long bytes) {
        memory.charge(output, bytes - heapBytes);
        heapBytes = bytes;
    }
}
