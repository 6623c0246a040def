package io.matriarch.core.request.flow;

import io.matriarch.wire.client.Reply;

/** The work that completes a reply over several turns, while the reply keeps its place in the connection's output. */
public interface ReplyFiller {
    /** Does about {@code units} of work, and returns the amount that it did. */
    long advance(long units);

    boolean isDone();

    /** The size of the response so far. */
    long sizeBytes();

    /** The heap use of old state of the tree that only this work needs. */
    long retainedBytes();

    /** Ends work that {@link #isDone}, and returns its reply. {@code started} is the reply that the first step created. */
    Reply finish(Reply started);

    /** Offers the reply's lists to other reads, after the complete reply has been pinned. */
    void offerListings(SharedBuffers shared);

    /** Abandons the work, and releases its view of the tree. */
    void cancel();
}
