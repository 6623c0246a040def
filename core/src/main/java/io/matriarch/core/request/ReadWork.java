package io.matriarch.core.request;

import io.matriarch.core.tree.DataTree;
import io.matriarch.core.watch.WatchKind;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The work of one read request: what its first step has done, and what is left for later steps. */
final class ReadWork {
    private final DataTree tree;
    private final OutputMemory memory;
    private final ConnectionTurns turns;
    private final ClientConnection link;
    private final int number;
    private long spentUnits;

    /** The limit that the first step found exceeded, or -1. */
    private long exceededBytes = -1;

    private @Nullable SlicedRead rest;

    ReadWork(DataTree tree, SendWindow window, ClientConnection link) {
        this.tree = tree;
        this.memory = window.memory();
        this.turns = window.turns();
        this.link = link;
        this.number = ++link.startedReads;
    }

    /** Whether the first step can visit this many more znodes. */
    boolean allows(int units) {
        return spentUnits + units <= turns.budget().units();
    }

    /** The most heap that the response may take. */
    long maxBytes() {
        return memory.maxResponseBytes();
    }

    SharedBuffers shared() {
        return memory.shared();
    }

    /** Records that the response would exceed a limit, and returns the error code for that. */
    int tooLarge(long limitBytes) {
        exceededBytes = limitBytes;
        return ErrorCode.BAD_ARGUMENTS;
    }

    void spend(int units) {
        spentUnits += units;
    }

    /** Returns the part of the read that is done in slices. */
    SlicedRead sliced() {
        rest = rest == null ? new SlicedRead(tree, maxBytes()) : rest;
        return rest;
    }

    /**
     * Removes a watch that this read added before it failed. The watch stays if the connection has started another read since, because that
     * read may rely on the same watch. A client ignores an event that it did not ask for, but would wait forever for a lost one.
     */
    void revokeWatch(WatchTable watches, String path, WatchKind kind) {
        if (link.startedReads == number) {
            watches.remove(link.id, path, kind);
        }
    }

    /** Limits the bytes that the sliced part, if there is one, may add to the response. */
    void limitRest(long maxBytes) {
        if (rest != null) {
            rest.limitTo(maxBytes);
        }
    }

    /** Whether a part of the read is done in slices. */
    boolean isSliced() {
        return rest != null;
    }

    /**
     * Ends the first step and charges it to the connection. Returns the work that must complete {@code reply}, or null if there is none.
     *
     * @param rejected receives the limit if the response is too large, now or later
     */
    @Nullable
    SlicedRead end(Reply reply, LongConsumer rejected) {
        if (exceededBytes >= 0) {
            rejected.accept(exceededBytes);
        } else if (rest != null) {
            long limitBytes = rest.maxBytes();
            rest.ifTooLarge(() -> rejected.accept(limitBytes));
        }
        turns.charge(link, spentUnits);
        if (rest != null && reply.err() != ErrorCode.OK) {
            rest.cancel();
            return null;
        }
        return rest;
    }
}
