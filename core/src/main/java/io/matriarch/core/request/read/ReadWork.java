package io.matriarch.core.request.read;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.MultiReadLimits;
import io.matriarch.core.request.flow.ConnectionOutput;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.core.request.flow.SharedBuffers;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.watch.WatchKind;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The work of one read request: what its first step has done, and what is left for later steps. */
public final class ReadWork {
    /** The most znodes that the recursive lists of one request visit. */
    public static final int MAX_VISITED_ZNODES = 100_000;

    private final DataTree tree;
    private final SendWindow window;
    private final ConnectionOutput output;
    private final Sequence sequence;
    private final MultiReadLimits multiRead;
    private final int number;
    private long spentUnits;

    /** The limit that the first step found exceeded. */
    private @Nullable ReadLimit exceeded;
    /** The limit that leaves the fewest bytes to {@link #rest}; null for the heap's. */
    private @Nullable ReadLimit restLimit;

    private @Nullable SlicedRead rest;

    /** Numbers the reads of one connection as they take effect. The number may overflow. */
    public static final class Sequence {
        private int last;
    }

    public ReadWork(
            DataTree tree, SendWindow window, ConnectionOutput output, Sequence sequence, MultiReadLimits multiRead) {
        this.multiRead = multiRead;
        this.tree = tree;
        this.window = window;
        this.output = output;
        this.sequence = sequence;
        this.number = ++sequence.last;
    }

    public LinkId link() {
        return output.id();
    }

    /** Whether the first step can visit this many more znodes. */
    boolean allows(int units) {
        return spentUnits + units <= window.turns().budget().units();
    }

    /** The most heap that the response may take. */
    public long maxBytes() {
        return window.memory().maxResponseBytes();
    }

    SharedBuffers shared() {
        return window.memory().shared();
    }

    /** Returns {@link #maxBytes} as a limit. */
    public ReadLimit heapLimit() {
        return ReadLimit.ofBytes(maxBytes());
    }

    /** Records that the read would exceed a limit, and returns the error code for that. */
    public int tooLarge(ReadLimit limit) {
        exceeded = limit;
        return ErrorCode.BAD_ARGUMENTS;
    }

    /** Starts counting a multi-read against its limits. */
    public MultiReadSize multiRead() {
        return new MultiReadSize(this, multiRead);
    }

    public void spend(int units) {
        spentUnits += units;
    }

    /** Returns the part of the read that is done in slices. */
    public SlicedRead sliced() {
        rest = rest == null ? new SlicedRead(tree, maxBytes()) : rest;
        return rest;
    }

    /**
     * Removes a watch that this read added before it failed. The watch stays if the connection has started another read since, because that
     * read may rely on the same watch. A client ignores an event that it did not ask for, but would wait forever for a lost one.
     */
    public void revokeWatch(WatchTable watches, String path, WatchKind kind) {
        if (sequence.last == number) {
            watches.remove(link(), path, kind);
        }
    }

    /** Leaves the sliced part, if there is one, what remains of {@code limit} after {@code usedBytes}. */
    public void limitRest(ReadLimit limit, long usedBytes) {
        if (rest != null && limit.value() - usedBytes < rest.maxBytes()) {
            rest.limitTo(limit.value() - usedBytes);
            restLimit = limit;
        }
    }

    /** Whether a part of the read is done in slices. */
    public boolean isSliced() {
        return rest != null;
    }

    /**
     * Ends the first step and charges it to the connection. Returns the work that must complete {@code reply}, or null if there is none.
     *
     * @param rejected receives the limit if the response is too large, now or later
     */
    public @Nullable SlicedRead end(Reply reply, Consumer<ReadLimit> rejected) {
        if (exceeded != null) {
            rejected.accept(exceeded);
        } else if (rest != null) {
            ReadLimit limit = restLimit == null ? heapLimit() : restLimit;
            rest.ifTooLarge(() -> rejected.accept(limit));
        }
        window.turns().charge(output, spentUnits);
        if (rest != null && reply.err() != ErrorCode.OK) {
            rest.cancel();
            return null;
        }
        return rest;
    }
}
