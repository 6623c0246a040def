package io.matriarch.core.request;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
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
 * while a {@link SlicedRead} fills it. Later events and replies then wait behind it.
 */
final class SendWindow {
    /** A writability notification is requested from the host after at most this many bytes. */
    private static final int MARK_BYTES = 64 * 1024;

    /** With this many sliced reads in progress, further large reads wait before they start. */
    private static final int USUAL_SLICED_READS = 4;

    /** A read that cannot wait is not sliced beyond this number, because each holds a view of the tree, which slows down writes. */
    private static final int MAX_SLICED_READS = 16;

    private final ClientQueueLimits bounds;
    private final ConnectionTurns turns;
    private final OutputMemory memory;
    private final OutputQueue waiting = new OutputQueue();
    private final EffectSink out;

    /** Oldest first. Only the oldest advances. */
    private final ArrayDeque<Filling> slicedReads = new ArrayDeque<>();

    /** The connection that has just left the queue, and does not line up again if its output fits. */
    private @Nullable ClientConnection woken;

    private Runnable overflowListener = () -> {};

    private record Filling(ClientConnection link, UnsentReply unsent, SlicedRead read) {}

    SendWindow(ClientQueueLimits bounds, OutputMemory memory, EffectSink out) {
        this.bounds = bounds;
        this.turns = new ConnectionTurns(bounds.work());
        this.memory = memory;
        this.out = out;
    }

    /** Sets the listener that must free memory, with {@link #drop}, when output that cannot wait has exceeded the limit. */
    void setOverflowListener(Runnable listener) {
        overflowListener = listener;
    }

    ConnectionTurns turns() {
        return turns;
    }

    OutputMemory memory() {
        return memory;
    }

    OutputQueue waiting() {
        return waiting;
    }

    // --- admission -----------------------------------------------------------------------------------------------

    /** Whether all but the smallest output must be admitted, and windows are small. */
    boolean isScarce() {
        long limitBytes = memory.limitBytes();
        OutputQueue.Waiter first = waiting.first();
        return memory.responseBytes() >= Math.min(bounds.unreadBytesInAll(), limitBytes / 4)
                || memory.usedBytes() >= limitBytes / 2
                || (first != null && memory.missingBytes(first.cost.heapBytes()) > 0);
    }

    /** Whether output of this cost may be built now. If not, {@link #taken} or {@link #nextWaiting} triggers the retry. */
    boolean admits(ClientConnection link, ReadCost cost) {
        if (cost.heapBytes() <= markBytes() && !needsView(cost)) {
            return true;
        } else if (link.waiter != null || !isWindowOpen(link)) {
            return false;
        }
        boolean isWoken = link == woken;
        woken = isWoken ? null : woken;
        return (isWoken && fits(cost)) || waiting.admit(link, cost, fits(cost));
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
    @Nullable
    ClientConnection nextWaiting(Function<OutputQueue.Waiter, ReadCost> currentCost) {
        OutputQueue.Waiter first = waiting.first();
        woken = null;
        if (first != null && (fits(first.cost) || fits(currentCost.apply(first)))) {
            woken = first.link;
            waiting.remove(first.link);
            waiting.served(first.cost);
        }
        return woken;
    }

    // --- queuing -------------------------------------------------------------------------------------------------

    /** Sends the reply or event after all earlier ones, or queues it if the window is full. */
    void send(ClientConnection link, Reply reply) {
        // The xid does not tell, because a client can give a request the xid of events.
        if (!(reply.body() instanceof WatchEvent)) {
            UnsentReply last = new UnsentReply(reply);
            count(link, last, 0);
            if (link.unsent.isEmpty() && maySend(link)) {
                emit(link, last);
            } else {
                link.postpone(last);
            }
        } else if (link.unsent.isEmpty() && maySendEvent(link, reply)) {
            emitEvent(link, reply);
        } else {
            memory.events().add(link, reply);
        }
        checkOverflow();
    }

    /**
     * Sends the reply when {@code read} has filled it, and reserves its {@code cost} until then. The first slice is done at once, which
     * completes a small read.
     */
    void send(ClientConnection link, Reply started, SlicedRead read, ReadCost cost) {
        UnsentReply last = new UnsentReply(started);
        last.read = read;
        count(link, last, Math.min(cost.heapBytes(), memory.maxResponseBytes()));
        link.postpone(last);
        Filling filling = new Filling(link, last, read);
        turns.charge(
                link,
                read.advance(
                        slicedReads.size() < MAX_SLICED_READS ? bounds.work().units() : Long.MAX_VALUE));
        if (advance(filling, 0)) {
            sendWaiting(link);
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

    /** Counts a new or changed response. */
    private void count(ClientConnection link, UnsentReply unsent, long reservedBytes) {
        List<SharedBuffers.Pin> before = unsent.pins;
        unsent.pins = memory.shared().pin(unsent.reply.body());
        memory.shared().unpin(before);
        unsent.sizeBytes = ReplySize.of(unsent.reply);
        charge(link, unsent, Math.max(reservedBytes, ReplySize.heapBytes(unsent.reply.body())));
    }

    private void charge(ClientConnection link, UnsentReply unsent, long heapBytes) {
        memory.charge(link, heapBytes - unsent.heapBytes);
        unsent.heapBytes = heapBytes;
    }

    // --- sliced reads --------------------------------------------------------------------------------------------

    boolean hasSlicedReads() {
        return !slicedReads.isEmpty();
    }

    /** Does one slice of the oldest sliced read. Returns its connection if that completed the reply, and otherwise null. */
    @Nullable
    ClientConnection advanceRead() {
        Filling oldest = slicedReads.peek();
        return oldest != null && advance(oldest, bounds.work().units()) ? slicedReads.remove().link : null;
    }

    /** Completes sliced reads at once while writes make their views retain too much old state. */
    void releaseViews() {
        while (hasSlicedReads()
                && slicedReads.stream()
                                .mapToLong(each -> each.read.retainedBytes())
                                .sum()
                        > memory.limitBytes() / 8) {
            Filling oldest = slicedReads.remove();
            advance(oldest, Long.MAX_VALUE);
            turns.schedule(oldest.link);
        }
    }

    private boolean advance(Filling filling, long units) {
        SlicedRead read = filling.read;
        UnsentReply unsent = filling.unsent;
        read.advance(units);
        if (!read.isDone()) {
            charge(filling.link, unsent, Math.max(unsent.heapBytes, read.sizeBytes()));
            return false;
        }
        unsent.reply = read.finish(unsent.reply);
        unsent.read = null;
        count(filling.link, unsent, 0);
        read.offerListings(memory.shared());
        return true;
    }

    // --- sending -------------------------------------------------------------------------------------------------

    /** Handles the notification that the client has read the awaited bytes. */
    void taken(ClientConnection link) {
        link.isSlowReader &= link.awaitedSince != null;
        forgetAwaited(link);
        awaitIfDue(link);
        sendWaiting(link);
    }

    /** Sends the connection's queued output while the window has room. */
    void sendWaiting(ClientConnection link) {
        while (true) {
            Unsent next = link.unsent.peek();
            if (next instanceof EventLog.Run run && maySendEvent(link, run.first())) {
                emitEvent(link, memory.events().remove(link, run));
            } else if (next instanceof UnsentReply reply && reply.read == null && maySend(link)) {
                link.unsent.remove();
                emit(link, reply);
            } else {
                return;
            }
        }
    }

    /**
     * Sends the queued output regardless of the window, before the connection is closed. It stops at a long run of events, whose encoding
     * for many connections would not fit. No later reply may be sent then, because its zxid would hide those events from setWatches.
     */
    void flush(ClientConnection link) {
        slicedReads.removeIf(filling -> filling.link == link && advance(filling, Long.MAX_VALUE));
        long leftBytes = memory.allowanceBytes();
        while (!link.unsent.isEmpty()) {
            leftBytes -= link.unsent.peek() instanceof EventLog.Run run ? ReplySize.of(run.first()) : 0;
            if (leftBytes < 0) {
                return;
            }
            out.emit(new Effect.SendReply(link.id, release(link)));
        }
    }

    /** Discards the output of a connection that is being closed. */
    void drop(ClientConnection link) {
        for (Iterator<Filling> all = slicedReads.iterator(); all.hasNext(); ) {
            Filling filling = all.next();
            if (filling.link == link) {
                filling.read.cancel();
                all.remove();
            }
        }
        turns.drop(link);
        waiting.remove(link);
        forgetAwaited(link);
        memory.shared().unpin(link.sentPins);
        link.sentPins = List.of();
        while (!link.unsent.isEmpty()) {
            release(link);
        }
    }

    /** Removes and returns the first queued reply or event, and stops counting it. */
    private Reply release(ClientConnection link) {
        if (link.unsent.peek() instanceof EventLog.Run run) {
            return memory.events().remove(link, run);
        }
        UnsentReply first = (UnsentReply) link.unsent.remove();
        charge(link, first, 0);
        memory.shared().unpin(first.pins);
        return first.reply;
    }

    /**
     * Sends a ping response ahead of queued replies, so that a blocked client knows that the server is alive. The response must carry no
     * zxid, because a reconnecting client requests the events after the last zxid that it received.
     */
    void overtake(ClientConnection link, Reply pong) {
        emit(link, pong, ReplySize.FIXED_BYTES, ReplySize.FIXED_BYTES);
    }

    private void emitEvent(ClientConnection link, Reply event) {
        long bytes = ReplySize.of(event);
        emit(link, event, bytes, bytes);
    }

    private void emit(ClientConnection link, UnsentReply next) {
        memory.charge(link, -next.heapBytes);
        if (!next.pins.isEmpty()) {
            link.sentPins = link.sentPins.isEmpty() ? new ArrayList<>() : link.sentPins;
            link.sentPins.addAll(next.pins);
        }
        // The host keeps only the encoding.
        emit(link, next.reply, next.sizeBytes, Math.min(next.heapBytes, next.sizeBytes));
    }

    private void emit(ClientConnection link, Reply reply, long sizeBytes, long heapBytes) {
        out.emit(new Effect.SendReply(link.id, reply));
        link.sentBytes += sizeBytes;
        link.sentHeapBytes += heapBytes;
        turns.charge(link, sizeBytes / WorkBudget.BYTES_PER_UNIT);
        if (link.awaitedBytes > 0) {
            memory.charge(link, heapBytes);
        } else {
            awaitIfDue(link);
        }
    }

    private void awaitIfDue(ClientConnection link) {
        if (link.sentBytes >= markBytes() || !link.sentPins.isEmpty()) {
            link.awaitSent();
            memory.charge(link, link.awaitedHeapBytes);
            out.emit(new Effect.AwaitWritable(link.id));
        }
    }

    /** Stops counting the awaited output. Output below the mark counts only while a notification is pending. */
    private void forgetAwaited(ClientConnection link) {
        if (link.awaitedBytes > 0) {
            memory.charge(link, -link.awaitedHeapBytes - link.sentHeapBytes);
            memory.shared().unpin(link.awaitedPins);
            link.awaitedPins = List.of();
            link.awaitedBytes = 0;
            link.awaitedSince = null;
            link.stalledAt = null;
        }
    }

    private long markBytes() {
        return Math.min(Math.min(MARK_BYTES, bounds.unreadBytes()), memory.allowanceBytes());
    }

    private boolean isWindowOpen(ClientConnection link) {
        return link.awaitedBytes == 0
                || (link.awaitedBytes + link.sentBytes < bounds.unreadBytes() && !link.isSlowReader && !isScarce());
    }

    /** Whether built output can be sent now. If not, {@link #taken} or {@link DeferredWork} triggers the retry. */
    private boolean maySend(ClientConnection link) {
        return isWindowOpen(link) && turns.mayContinue(link);
    }

    private boolean maySendEvent(ClientConnection link, Reply event) {
        return maySend(link) && admits(link, new ReadCost(ReplySize.of(event), 0, 0));
    }
}
