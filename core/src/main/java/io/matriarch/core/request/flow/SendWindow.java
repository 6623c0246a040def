package io.matriarch.core.request.flow;

import io.matriarch.core.database.Overload;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.WorkBudget;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Flow control for the output of each connection. A connection may have a window of unread data. Further replies and events are queued in
 * order, and its further requests are held. While memory is scarce, the window is one large response, or a few small ones.
 *
 * <p>Output that adds to the heap is admitted before it is built: a large read before it starts, and a large event before it is encoded.
 * Output that is built already never waits for other connections, because sending it is what frees its memory.
 *
 * <p>The same queue keeps the order when work is deferred. A reply waits in it while its connection has no {@link WorkBudget} left, or
 * while a {@link ReplyFiller} fills it. Later events and replies then wait behind it.
 */
public final class SendWindow {
    /** A writability notification is requested from the host after at most this many bytes. */
    private static final int MARK_BYTES = 64 * 1024;

    /** With this many sliced reads in progress, further large reads wait before they start. */
    private static final int USUAL_SLICED_READS = 4;

    /** A read that cannot wait is not sliced beyond this number, because each holds a view of the tree, which slows down writes. */
    private static final int MAX_SLICED_READS = 16;

    private final ClientQueueLimits bounds;
    private final ConnectionTurns turns;
    private final OutputMemory memory;
    private final FairQueue<ConnectionOutput> waiting = new FairQueue<>();
    private final EffectSink out;

    /** Oldest first. Only the oldest advances. */
    private final ArrayDeque<Filling> slicedReads = new ArrayDeque<>();

    /** The connection that has just left the queue, and does not line up again if its output fits. */
    private @Nullable ConnectionOutput woken;

    private Runnable overflowListener = () -> {};

    private record Filling(ConnectionOutput output, UnsentReply unsent, ReplyFiller read) {}

    public SendWindow(ClientQueueLimits bounds, OutputMemory memory, EffectSink out) {
        this.bounds = bounds;
        this.turns = new ConnectionTurns(bounds.work());
        this.memory = memory;
        this.out = out;
    }

    /** Sets the listener that must free memory, with {@link #drop}, when output that cannot wait has exceeded the limit. */
    public void setOverflowListener(Runnable listener) {
        overflowListener = listener;
    }

    public ConnectionTurns turns() {
        return turns;
    }

    public OutputMemory memory() {
        return memory;
    }

    public FairQueue<ConnectionOutput> waiting() {
        return waiting;
    }

    // --- admission -----------------------------------------------------------------------------------------------

    /** Whether all but the smallest output must be admitted, and windows are small. */
    public boolean isScarce() {
        long limitBytes = memory.limitBytes();
        return memory.responseBytes() >= Math.min(bounds.unreadBytesInAll(), limitBytes / 4)
                || memory.usedBytes() >= limitBytes / 2
                || (!waiting.isEmpty()
                        && waiting.peek(next ->
                                        memory.missingBytes(next.wanted().heapBytes()) > 0)
                                != null);
    }

    /** Whether output of this cost may be built now. If not, {@link #taken} or {@link #nextWaiting} triggers the retry. */
    public boolean admits(ConnectionOutput output, ReadCost cost) {
        if (cost.heapBytes() <= markBytes() && !needsView(cost)) {
            return true;
        } else if (output.isWaitingForOthers() || !isWindowOpen(output)) {
            return false;
        }
        boolean isWoken = output == woken;
        woken = isWoken ? null : woken;
        output.setWanted(cost);
        if ((isWoken && fits(cost)) || waiting.admit(output, cost.weight(), next -> fits(next.wanted()))) {
            output.setWanted(null);
            return true;
        }
        memory.overload().add(Overload.RESPONSE_DELAYED);
        return false;
    }

    private boolean fits(ReadCost cost) {
        return memory.missingBytes(cost.heapBytes()) <= 0
                && (!needsView(cost) || slicedReads.size() < USUAL_SLICED_READS);
    }

    private boolean needsView(ReadCost cost) {
        return cost.znodes() > 0
                && cost.znodes() + cost.heapBytes() / WorkBudget.BYTES_PER_UNIT
                        > bounds.work().units();
    }

    /**
     * Removes and returns the next connection that waits for other clients. Returns null if there is none or no room.
     *
     * @param currentCost gives the cost of a waiter, which falls when another read has built the same list
     */
    public @Nullable ConnectionOutput nextWaiting(Function<ConnectionOutput, ReadCost> currentCost) {
        woken = waiting.isEmpty() ? null : waiting.poll(next -> fits(next.wanted()) || fits(currentCost.apply(next)));
        if (woken != null) {
            woken.setWanted(null);
        }
        return woken;
    }

    // --- queuing -------------------------------------------------------------------------------------------------

    /** Sends the reply or event after all earlier ones, or queues it if the window is full. */
    public void send(ConnectionOutput output, Reply reply) {
        // The xid does not tell, because a client can give a request the xid of events.
        if (!(reply.body() instanceof WatchEvent)) {
            UnsentReply last = new UnsentReply(reply, true);
            last.count(memory, output, 0);
            if (!output.hasUnsent() && maySend(output)) {
                emit(output, last);
            } else {
                output.queue(last);
            }
        } else if (!output.hasUnsent() && maySendEvent(output, reply)) {
            emitEvent(output, reply);
        } else {
            output.queueEvent(memory.events(), reply);
        }
        checkOverflow();
    }

    /**
     * Sends the reply when {@code read} has filled it, and reserves its {@code cost} until then. The first slice is done at once, which
     * completes a small read.
     */
    public void send(ConnectionOutput output, Reply started, ReplyFiller read, ReadCost cost) {
        UnsentReply last = new UnsentReply(started, false);
        last.count(memory, output, Math.min(cost.heapBytes(), memory.maxResponseBytes()));
        output.queue(last);
        Filling filling = new Filling(output, last, read);
        turns.charge(
                output,
                read.advance(
                        slicedReads.size() < MAX_SLICED_READS ? bounds.work().units() : Long.MAX_VALUE));
        if (advance(filling, 0)) {
            sendWaiting(output);
        } else {
            slicedReads.add(filling);
        }
        checkOverflow();
    }

    private void checkOverflow() {
        if (memory.usedBytes() > memory.limitBytes()) {
            overflowListener.run();
        }
    }

    // --- sliced reads --------------------------------------------------------------------------------------------

    public boolean hasSlicedReads() {
        return !slicedReads.isEmpty();
    }

    /** Does one slice of the oldest sliced read. Returns its connection if that completed the reply, and otherwise null. */
    public @Nullable ConnectionOutput advanceRead() {
        Filling oldest = slicedReads.peek();
        return oldest != null && advance(oldest, bounds.work().units()) ? slicedReads.remove().output : null;
    }

    /** Completes sliced reads at once while writes make their views retain too much old state. */
    public void releaseViews() {
        while (hasSlicedReads()
                && slicedReads.stream()
                                .mapToLong(each -> each.read.retainedBytes())
                                .sum()
                        > memory.limitBytes() / 8) {
            Filling oldest = slicedReads.remove();
            advance(oldest, Long.MAX_VALUE);
            turns.schedule(oldest.output);
        }
    }

    private boolean advance(Filling filling, long units) {
        ReplyFiller read = filling.read;
        UnsentReply unsent = filling.unsent;
        read.advance(units);
        if (!read.isDone()) {
            unsent.charge(memory, filling.output, Math.max(unsent.heapBytes(), read.sizeBytes()));
            return false;
        }
        unsent.complete(read);
        unsent.count(memory, filling.output, 0);
        read.offerListings(memory.shared());
        return true;
    }

    // --- sending -------------------------------------------------------------------------------------------------

    /** Handles the notification that the client has read the awaited bytes. */
    public void taken(ConnectionOutput output) {
        memory.charge(output, -output.unread().taken(memory.shared()));
        awaitIfDue(output);
        sendWaiting(output);
    }

    /** Sends the connection's queued output while the window has room. */
    public void sendWaiting(ConnectionOutput output) {
        while (true) {
            Unsent next = output.first();
            if (next instanceof EventLog.Run run && maySendEvent(output, run.first())) {
                emitEvent(output, output.removeEvent(memory.events()));
            } else if (next instanceof UnsentReply reply && reply.isComplete() && maySend(output)) {
                emit(output, output.removeReply());
            } else {
                return;
            }
        }
    }

    /**
     * Sends the queued output regardless of the window, before the connection is closed. It stops at a long run of events, whose encoding
     * for many connections would not fit. No later reply may be sent then, because its zxid would hide those events from setWatches.
     */
    public void flush(ConnectionOutput output) {
        slicedReads.removeIf(filling -> filling.output == output && advance(filling, Long.MAX_VALUE));
        long leftBytes = memory.allowanceBytes();
        while (output.hasUnsent()) {
            leftBytes -= output.first() instanceof EventLog.Run run ? ReplySize.of(run.first()) : 0;
            if (leftBytes < 0) {
                return;
            }
            out.emit(new Effect.SendReply(output.id(), release(output)));
        }
    }

    /** Discards the output of a connection that is being closed. */
    public void drop(ConnectionOutput output) {
        for (Iterator<Filling> all = slicedReads.iterator(); all.hasNext(); ) {
            Filling filling = all.next();
            if (filling.output == output) {
                filling.read.cancel();
                all.remove();
            }
        }
        turns.drop(output);
        waiting.remove(output);
        output.setWanted(null);
        memory.charge(output, -output.unread().discard(memory.shared()));
        while (output.hasUnsent()) {
            release(output);
        }
    }

    /** Removes and returns the first queued reply or event, and stops counting it. */
    private Reply release(ConnectionOutput output) {
        if (output.first() instanceof EventLog.Run) {
            return output.removeEvent(memory.events());
        }
        UnsentReply first = output.removeReply();
        first.charge(memory, output, 0);
        memory.shared().unpin(first.pins());
        return first.reply();
    }

    /**
     * Sends a ping response ahead of queued replies, so that a blocked client knows that the server is alive. The response must carry no
     * zxid, because a reconnecting client requests the events after the last zxid that it received.
     */
    public void overtake(ConnectionOutput output, Reply pong) {
        emit(output, pong, ReplySize.FIXED_BYTES, ReplySize.FIXED_BYTES);
    }

    private void emitEvent(ConnectionOutput output, Reply event) {
        long bytes = ReplySize.of(event);
        emit(output, event, bytes, bytes);
    }

    private void emit(ConnectionOutput output, UnsentReply next) {
        memory.charge(output, -next.heapBytes());
        output.unread().keep(next.pins());
        // The host keeps only the encoding.
        emit(output, next.reply(), next.sizeBytes(), Math.min(next.heapBytes(), next.sizeBytes()));
    }

    private void emit(ConnectionOutput output, Reply reply, long sizeBytes, long heapBytes) {
        out.emit(new Effect.SendReply(output.id(), reply));
        output.unread().add(sizeBytes, heapBytes);
        turns.charge(output, sizeBytes / WorkBudget.BYTES_PER_UNIT);
        if (output.unread().isAwaited()) {
            memory.charge(output, heapBytes);
        } else {
            awaitIfDue(output);
        }
    }

    private void awaitIfDue(ConnectionOutput output) {
        if (output.unread().needsNotification(markBytes())) {
            memory.charge(output, output.unread().await());
            out.emit(new Effect.AwaitWritable(output.id()));
        }
    }

    private long markBytes() {
        return Math.min(Math.min(MARK_BYTES, bounds.unreadBytes()), memory.allowanceBytes());
    }

    private boolean isWindowOpen(ConnectionOutput output) {
        return !output.unread().isAwaited() || (output.unread().hasRoom(bounds.unreadBytes()) && !isScarce());
    }

    /** Whether built output can be sent now. If not, {@link #taken} or the connection's next turn triggers the retry. */
    private boolean maySend(ConnectionOutput output) {
        return isWindowOpen(output) && turns.mayContinue(output);
    }

    private boolean maySendEvent(ConnectionOutput output, Reply event) {
        return maySend(output) && admits(output, new ReadCost(ReplySize.of(event), 0, 0));
    }
}
