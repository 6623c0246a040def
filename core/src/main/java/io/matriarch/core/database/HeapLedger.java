package io.matriarch.core.database;

import io.matriarch.core.port.Now;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.tree.HeapLayout;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The one account of a server's heap, from which every memory limit follows (ADR 14). <i>State</i> is the tree and the {@link Reservation}s
 * for clients; it is never evicted for other state. <i>Buffers</i> share all that the state leaves, so their limits change with the tree.
 *
 * <p>The tree gets less than its default share in a heap below 128 MB, or if watches and connections need the room. Their room stays
 * reserved for up to two minutes after they are gone, so that clients can return, unless their sessions have ended. A multi counts by its
 * net effect. The error is BadArguments because clients before 3.7 do not know QuotaExceeded. ZooKeeper servers report no limit, and count
 * as large enough.
 *
 * <p>The reserve holds ephemeral znodes of up to about 4 KB, their empty parents, and small updates such as counters. One session gets only
 * a part of it. The last part is for sessions that have taken almost nothing, under parents with fewer than 256 children.
 *
 * <p>When watches and identities do not fit, the session that has added most since room became scarce ends. If watches use more than the
 * tree, the session with the most ends. A connection counts as 1.5 KB, or 12 KB with TLS. TLS also needs direct memory, so there is at most
 * one TLS connection for each 48 KB of heap. Four-letter words, and addresses with at most four or a tenth of all connections, have a
 * reserve. Applications that share an address are refused together.
 *
 * <p>A large read waits for output memory. After 0.8 s, another reader yields to it if that reader reads nothing for 1 s (3 s if its
 * session would end), needs over two thirds of its session timeout, or holds eight times as much. Slow requests, large proposals, HTTP and
 * {@code dump} each borrow unused output memory, and their peaks can overlap.
 *
 * <p>When unstored transactions and the old data of its snapshot fill the replication buffer, a server takes no more transactions until its
 * disk has advanced. If the old data alone fills it, the snapshot is abandoned with a warning. A snapshot for another server starts again.
 * Data that is deleted during a snapshot counts as state until the snapshot has released it. A server that releases its tree to receive
 * another serves no clients meanwhile. An online restore is rejected if the distinct ACLs of the backup need more than three quarters of
 * the buffers.
 *
 * <p>A server that the launcher has started compares this account with the live heap. If two full collections in a row find more, it warns
 * and lowers its limits by {@code matriarch_heap_correction_bytes} until the difference is gone. The warning can also appear while a server
 * reloads a large tree.
 */
public final class HeapLedger {
    /** A kind of buffer. The parts add up to one. */
    public enum Buffer {
        /** Requests of clients, from their first byte to their response. */
        REQUESTS(1),
        /** Responses and events that clients have not read, and the old data that only they retain. */
        OUTPUT(4),
        /** Transactions on their way to disks and peers, and the old data that snapshots retain. */
        REPLICATION(3);

        private final int eighths;

        Buffer(int eighths) {
            this.eighths = eighths;
        }
    }

    private final MemoryBudget budget;
    private final LongSupplier treeBytes;
    private final Reservation watches;
    private final Reservation connections;
    private final OverloadLog overload = new OverloadLog();
    private HeapLayout layout = HeapLayout.STANDARD;
    private @Nullable Supplier<DataTree> tree;
    private long correctionBytes;
    private long peakProposalBytes;
    private long openOutputBytes;
    private long hostOutputBytes;

    /** Creates the ledger of a server whose tree currently uses {@code treeBytes}. */
    public HeapLedger(MemoryBudget budget, LongSupplier treeBytes) {
        this.budget = budget;
        this.treeBytes = treeBytes;
        this.watches = new Reservation(this, 2 * budget.marginBytes(), budget.marginBytes());
        this.connections = new Reservation(this, budget.marginBytes(), 0);
    }

    /** Counts the tree and its sessions as a JVM with {@code layout} stores them. */
    public void setLayout(HeapLayout layout, Supplier<DataTree> tree) {
        this.layout = layout;
        this.tree = tree;
    }

    private long layoutBytes() {
        return tree == null ? 0 : tree.get().extraHeapBytes(layout);
    }

    /** The tree, and what was deleted from it while a snapshot is open. */
    private long heldTreeBytes() {
        return treeBytes.getAsLong() + (tree == null ? 0 : tree.get().unreleasedBytes());
    }

    /** The sessions of the ensemble. No more clients than that can return to this server. */
    public long sessionCount() {
        return tree == null ? 0 : tree.get().sessionCount();
    }

    /** Converts the tree's size or limit from {@link HeapLayout#STANDARD} to bytes of this JVM. */
    public long localBytes(long standardBytes) {
        return localBytes(standardBytes, layoutBytes());
    }

    private static long localBytes(long standardBytes, long layoutBytes) {
        return standardBytes == MemoryBudget.NO_LIMIT ? standardBytes : Math.max(1, standardBytes + layoutBytes);
    }

    /** The heap use of the tree, sessions, watches, identities, connections, and deleted data that a snapshot holds. */
    public long stateBytes() {
        return heldTreeBytes()
                + layoutBytes()
                + sessionCount() * HeapEstimate.SESSION_BYTES
                + watches.usedBytes()
                + connections.usedBytes();
    }

    /** The live heap that nothing accounts for, according to {@link LiveHeapCheck}. It counts like state. */
    public long correctionBytes() {
        return correctionBytes;
    }

    void setCorrectionBytes(long bytes) {
        correctionBytes = bytes;
    }

    /** Records the heap use of uncommitted proposals, which may borrow from {@link Buffer#OUTPUT}. */
    public void proposed(long bytes) {
        peakProposalBytes = Math.max(peakProposalBytes, bytes);
    }

    /** Lets the peak of the proposals fade, because their transactions stay in other buffers for a while. */
    void agePeak() {
        peakProposalBytes = peakProposalBytes / 8 * 7;
    }

    /** The most that can be live if the ledger is right. It assumes that the buffers whose use it does not know are full. */
    long explainedBytes() {
        long bufferBytes = Math.max(budget.minBufferBytes(), budget.usableBytes() - stateBytes());
        return MemoryBudget.BASE_BYTES
                + stateBytes()
                + peakProposalBytes
                + openOutputBytes
                + hostOutputBytes
                + bufferBytes / 8 * (8 - Buffer.OUTPUT.eighths);
    }

    /** The delays, rejections and disconnects that the limits have caused. */
    public OverloadLog overload() {
        return overload;
    }

    /** The part of {@link Buffer#OUTPUT} that other buffers may borrow while output uses {@code outputBytes}. */
    public long spareBytes(long outputBytes) {
        return Math.max(0, limitBytes(Buffer.OUTPUT) / 4 * 3 - outputBytes);
    }

    /** The reservation for watches and identities. */
    public Reservation watches() {
        return watches;
    }

    /** The reservation for the fixed costs of connections. */
    public Reservation connections() {
        return connections;
    }

    /** Lets the reservations shrink as time passes. */
    public void tick(Now now) {
        watches.tick(now);
        connections.tick(now);
    }

    /** This server's limit for {@link DataTree#heapBytes()}, without the reserve for coordination. */
    public long treeLimitBytes() {
        return treeLimitBytes(layoutBytes());
    }

    private long treeLimitBytes(long layoutBytes) {
        if (budget.treeLimitBytes() == MemoryBudget.NO_LIMIT) {
            return MemoryBudget.NO_LIMIT;
        }
        long configuredBytes = budget.treeLimitBytes() - layoutBytes;
        return Math.max(
                1,
                budget.isTreeLimitRaised() ? configuredBytes : Math.min(configuredBytes, unreservedBytes(layoutBytes)));
    }

    /** Whether a tree of this size has reached a percentage of this server's limit or of a lower one. Runs after every step. */
    boolean reaches(long standardBytes, int percent, long otherLimitBytes) {
        long layoutBytes = layoutBytes();
        long limitBytes = Math.min(otherLimitBytes, treeLimitBytes(layoutBytes));
        return localBytes(standardBytes, layoutBytes) >= localBytes(limitBytes, layoutBytes) / 100 * percent;
    }

    /** The size up to which overwrites that add no data may grow the tree. They may take a quarter of the minimum for buffers. */
    long overwriteLimitBytes() {
        return Math.max(treeLimitBytes(), unreservedBytes() + budget.minBufferBytes() / 4);
    }

    /** The current limit of one kind of buffer. */
    public long limitBytes(Buffer buffer) {
        long leftBytes = budget.usableBytes() - stateBytes() - correctionBytes;
        return Math.max(budget.minBufferBytes() / 2, leftBytes) / 8 * buffer.eighths;
    }

    /** The most that one response may currently take, apart from the data that it shares with the tree. */
    public long maxResponseBytes() {
        return maxResponseBytes(limitBytes(Buffer.OUTPUT));
    }

    /** Like {@link #maxResponseBytes()}, for a known limit of {@link Buffer#OUTPUT}. */
    public static long maxResponseBytes(long outputBytes) {
        return outputBytes / 8 * 5;
    }

    /** The part of {@link Buffer#OUTPUT} that the core holds for open connections. */
    public long openOutputBytes() {
        return openOutputBytes;
    }

    public void setOpenOutputBytes(long bytes) {
        openOutputBytes = bytes;
    }

    /** The part of {@link Buffer#OUTPUT} that only the host knows, such as the last responses of closed connections. */
    public long hostOutputBytes() {
        return hostOutputBytes;
    }

    public void setHostOutputBytes(long bytes) {
        hostOutputBytes = bytes;
    }

    /** The room for larger reservations. They leave the tree a margin, so that they alone never make it full. */
    long reservableBytes() {
        return Math.max(0, unreservedBytes() - heldTreeBytes() - 2 * budget.marginBytes());
    }

    /** The room for state that another server has already accepted, which may take half of the minimum for buffers. */
    long overdraftBytes() {
        return Math.max(0, unreservedBytes() - heldTreeBytes() + budget.minBufferBytes() / 2);
    }

    private long unreservedBytes() {
        return unreservedBytes(layoutBytes());
    }

    private long unreservedBytes(long layoutBytes) {
        return budget.usableBytes()
                - budget.minBufferBytes()
                - layoutBytes
                - sessionCount() * HeapEstimate.SESSION_BYTES
                - correctionBytes
                - budget.reserveBytes()
                - watches.reservedBytes()
                - connections.reservedBytes();
    }
}
