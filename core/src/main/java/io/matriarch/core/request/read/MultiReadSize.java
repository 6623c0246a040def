package io.matriarch.core.request.read;

import io.matriarch.core.request.MultiReadLimits;
import io.matriarch.core.request.flow.ReplySize;
import io.matriarch.wire.client.Response;
import org.jspecify.annotations.Nullable;

/** Counts the results of one multi-read against {@link MultiReadLimits} and the heap. */
public final class MultiReadSize {
    private final ReadWork work;
    private final int maxOps;
    private final ReadLimit maxBytes;
    private long bytes;
    private long heapBytes;

    MultiReadSize(ReadWork work, MultiReadLimits limits) {
        this.work = work;
        this.maxOps = limits.maxOps();
        this.maxBytes = new ReadLimit("multiRead.maxResponseBytes", limits.maxBytes());
    }

    /** Returns the limit that this many operations exceed, or null. */
    public @Nullable ReadLimit exceededBy(int ops) {
        return ops > maxOps ? new ReadLimit("multiRead.maxOps", maxOps) : null;
    }

    /** Counts a result. Returns the limit that the response now exceeds, or null. */
    public @Nullable ReadLimit add(@Nullable Response body) {
        // Compat: only the data and the lists count toward the setting.
        bytes += ReplySize.of(body) - ReplySize.FIXED_BYTES;
        heapBytes += ReplySize.RESULT_BYTES + ReplySize.heapBytes(body);
        if (bytes > maxBytes.value()) {
            return maxBytes;
        }
        return heapBytes > work.maxBytes() ? work.heapLimit() : null;
    }

    /** Leaves what remains of the limits to the lists that are filled in later steps. */
    public void limitRest() {
        work.limitRest(maxBytes, bytes);
        work.limitRest(work.heapLimit(), heapBytes);
    }
}
