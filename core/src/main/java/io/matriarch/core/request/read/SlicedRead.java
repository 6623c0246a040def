package io.matriarch.core.request.read;

import io.matriarch.core.request.WorkBudget;
import io.matriarch.core.request.flow.ReplyFiller;
import io.matriarch.core.request.flow.SharedBuffers;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeView;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.EncodedStrings;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The rest of a read that visits too many znodes for one step. The read takes effect in the step that starts it: that step checks
 * permissions, sets watches and chooses the reply's zxid. Later steps visit the znodes as they were at that zxid, and fill the response.
 */
public final class SlicedRead implements ReplyFiller {
    private final DataTree tree;
    private final Queue<Part> parts = new ArrayDeque<>();
    private @Nullable TreeView view;
    private long maxBytes;
    private long bytes;
    private UnaryOperator<Reply> finish = UnaryOperator.identity();
    private final List<Runnable> undo = new ArrayList<>();
    private final Map<SharedBuffers.ListingKey, EncodedStrings> listings = new LinkedHashMap<>();

    /** Adds a znode to a response. */
    @FunctionalInterface
    public interface Visitor {
        /** Returns the number of bytes by which the response has grown. */
        long visit(Znode node);

        /** Whether the remaining znodes are not needed. */
        default boolean isSatisfied() {
            return false;
        }
    }

    private record Part(Iterator<Znode> nodes, Visitor visitor) {}

    /** Creates a read that fails with BAD_ARGUMENTS if its visitors add more than {@code maxBytes}. */
    SlicedRead(DataTree tree, long maxBytes) {
        this.tree = tree;
        this.maxBytes = maxBytes;
    }

    /** Adds a visit of the children of {@code parent}, or of all its descendants. Call it in the step that starts the read, or from a visitor. */
    public void visitBelow(Znode parent, boolean isRecursive, Visitor visitor) {
        view = view == null ? tree.view() : view;
        visit(view.below(parent, isRecursive), visitor);
    }

    /** Adds a visit of znodes that may have changed by then. The visitor must read only their paths. */
    void visit(Iterator<Znode> nodes, Visitor visitor) {
        parts.add(new Part(nodes, visitor));
    }

    /** Marks a list that this read fills as reusable by other reads. */
    void share(SharedBuffers.ListingKey key, EncodedStrings names) {
        listings.put(key, names);
    }

    @Override
    public void offerListings(SharedBuffers shared) {
        listings.forEach(shared::offer);
    }

    @Override
    public long retainedBytes() {
        return view == null ? 0 : view.retainedBytes();
    }

    long maxBytes() {
        return maxBytes;
    }

    /** Ends the read as too large. */
    public void reject() {
        maxBytes = -1;
    }

    /** Lowers the size limit. */
    void limitTo(long lowerBytes) {
        maxBytes = Math.min(maxBytes, lowerBytes);
    }

    /** Sets the function that replaces the reply at the end, for a reply that cannot be created first and filled later. */
    public void finishWith(UnaryOperator<Reply> function) {
        finish = function;
    }

    /** Adds an action that reverts an effect of the read if the response turns out to be too large. */
    public void ifTooLarge(Runnable action) {
        undo.add(action);
    }

    @Override
    public long advance(long units) {
        long bytesBefore = bytes;
        long visited = 0;
        while (!isDone()) {
            Part part = parts.element();
            if (!part.nodes.hasNext() || part.visitor.isSatisfied()) {
                parts.remove();
            } else if (visited + (bytes - bytesBefore) / WorkBudget.BYTES_PER_UNIT >= units) {
                break;
            } else {
                bytes += part.visitor.visit(part.nodes.next());
                visited++;
            }
        }
        return visited;
    }

    @Override
    public boolean isDone() {
        return parts.isEmpty() || bytes > maxBytes;
    }

    @Override
    public long sizeBytes() {
        return bytes;
    }

    @Override
    public Reply finish(Reply started) {
        cancel();
        if (bytes > maxBytes) {
            undo.forEach(Runnable::run);
            return Reply.failed(started.xid(), started.zxid(), ErrorCode.BAD_ARGUMENTS);
        }
        return finish.apply(started);
    }

    @Override
    public void cancel() {
        parts.clear();
        if (view != null) {
            view.close();
            view = null;
        }
    }
}
