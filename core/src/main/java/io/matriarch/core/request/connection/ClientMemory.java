package io.matriarch.core.request.connection;

import io.matriarch.core.database.Database;
import io.matriarch.core.database.Reservation;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.WorkBudget;
import io.matriarch.core.request.connection.RefusalLog.Cause;
import io.matriarch.core.request.flow.ConnectionOutput;
import io.matriarch.core.request.flow.OutputMemory;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.core.request.flow.UnreadOutput;
import io.matriarch.core.watch.WatchTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/**
 * Chooses the clients that pay when requests, output or watches reach their limit (ADR 14).
 *
 * <p>Deviation: ZooKeeper has no such limits, and runs out of memory. Rejecting new watches instead would let one client deny them to all
 * others, and a client does not notice a rejected setWatches.
 */
public final class ClientMemory {
    /** The interval of scans while memory is scarce. */
    private static final int SCAN_MILLIS = 100;

    /** A slow reader is closed before a fast one that holds up to this many times as much, which will soon be free. */
    private static final int SLOW_WEIGHT = 16;

    /** A client that is still reading is closed only for a response that is this many times smaller than what it holds. */
    private static final int SMALLER_FACTOR = 8;

    /** The stall that a client is allowed if closing its connection would end its session. */
    private static final int WATCHER_STALL_MILLIS = 2500;

    private final Database database;
    private final ClientConnections connections;
    private final WatchTable watches;
    private final SendWindow window;
    private final OutputMemory output;
    private final Evictions evictions;
    private final RequestAdmission admission;
    private long nextScanNanos = Long.MAX_VALUE;

    private record Holder(ClientConnection link, long bytes) {}

    public ClientMemory(
            Database database,
            ClientConnections connections,
            WatchTable watches,
            SendWindow window,
            Evictions evictions) {
        this.database = database;
        this.connections = connections;
        this.watches = watches;
        this.window = window;
        this.output = window.memory();
        this.evictions = evictions;
        this.admission = connections.admission();
        window.setOverflowListener(this::limitOutput);
    }

    /** Closes connections until the rest are within the limits. Takes constant time if they are. Ends every step that serves a client. */
    public void enforce(Now now) {
        window.releaseViews();
        if (output.usedBytes() > output.limitBytes()) {
            limitOutput();
        }
        evictions.complete(now);
        limitWatches(now);
        admission.admitQueued(now);
        database.memory().ledger().setOpenOutputBytes(output.usedBytes());
        if (nextScanNanos == Long.MAX_VALUE
                && (window.isScarce() || !window.waiting().isEmpty() || admission.needsScans())) {
            nextScanNanos = now.plusMillis(SCAN_MILLIS);
        }
    }

    /** Returns the time of the next {@link #scan} if memory is scarce, and otherwise Long.MAX_VALUE. */
    public long deadlineNanos() {
        return nextScanNanos;
    }

    /** Finds the slow clients, and records which watches were accepted while there was room. */
    public void scan(Now now) {
        nextScanNanos = Long.MAX_VALUE;
        output.refresh();
        boolean hasRoom = !database.memory().ledger().watches().isTight();
        for (ClientConnection link : connections.all()) {
            link.output().scan(now);
            connections.noteClaim(link);
            long acceptedBytes = hasRoom ? connections.stateBytes(link) : 0;
            if (acceptedBytes > 0) {
                link.watchClaim().accept(acceptedBytes);
            }
        }
        admission.scan(now, SCAN_MILLIS / 2);
        ClientConnection slow = admission.reclaim(now, connections.all());
        while (slow != null) {
            evictions.begin(slow, Cause.SLOW_CLIENT, admission.describe(slow));
            evictions.complete(now);
            slow = admission.reclaim(now, connections.all());
            admission.admitNewest(now);
        }
    }

    // --- output --------------------------------------------------------------------------------------------------

    private void limitOutput() {
        output.refresh();
        if (output.usedBytes() <= output.limitBytes()) {
            return;
        }
        List<Holder> holders =
                holders(link -> link.output().responseBytes() + link.output().unsentEventBytes());
        holders.sort(Comparator.comparingLong(
                each -> -each.bytes * (each.link.output().unread().isSlowReader() ? SLOW_WEIGHT : 1)));
        long limitBytes = output.limitBytes();
        // Free a little more than necessary, so that a burst does not sort the connections for each event.
        for (int i = 0; i < holders.size() && output.usedBytes() > limitBytes - limitBytes / 32; i++) {
            evict(holders.get(i), "all clients together exceed");
        }
    }

    /** Closes slow readers if that lets an overdue response be built. Returns whether any was closed. */
    public boolean makeRoom(Now now) {
        ConnectionOutput waiter =
                window.waiting().peek(next -> !obstaclesOf(now, next).isEmpty());
        if (waiter == null) {
            return false;
        }
        long wantedBytes = waiter.wanted().heapBytes();
        List<Holder> holders = obstaclesOf(now, waiter);
        for (int i = 0; i < holders.size() && output.missingBytes(wantedBytes) > 0; i++) {
            evict(holders.get(i), "other clients wait because of");
        }
        evictions.complete(now);
        return true;
    }

    /** The readers that must yield to an overdue response, largest first. Empty if closing all of them would not make room. */
    private List<Holder> obstaclesOf(Now now, ConnectionOutput waiter) {
        long wantedBytes = waiter.wanted().heapBytes();
        long missingBytes = output.missingBytes(wantedBytes);
        if (!waiter.isOverdue(now) || missingBytes <= 0) {
            return List.of();
        }
        List<Holder> holders = holders(
                link -> mustYield(now, link, wantedBytes) ? link.output().responseBytes() : 0);
        holders.sort(Comparator.comparingLong(each -> -each.bytes));
        return holders.stream().mapToLong(Holder::bytes).sum() < missingBytes ? List.of() : holders;
    }

    /** Handles a connection that the host closes because of one of its own limits. */
    public void closedByHost(Now now, LinkId id) {
        ClientConnection link = connections.get(id);
        if (link != null) {
            evictions.closedByHost(now, link);
        }
    }

    /** Records that a client reads nothing. */
    public void stalled(Now now, Event.ClientStalled report) {
        ClientConnection link = connections.get(report.link());
        if (link != null && (report.millis() >= WATCHER_STALL_MILLIS || !evictions.couldMissEvents(link))) {

            link.output().unread().stalled(now);
        }
    }

    /** Clients on a slow network wait for each other, because closing one would only make it read the same response again. */
    private static boolean mustYield(Now now, ClientConnection link, long wantedBytes) {
        UnreadOutput unread = link.output().unread();
        return unread.isSlowReader()
                && (unread.isStalled(now)
                        || unread.awaitedMillis(now) > link.timeoutMillis() * 2L / 3
                        || link.output().responseBytes() >= SMALLER_FACTOR * wantedBytes);
    }

    private List<Holder> holders(ToLongFunction<ClientConnection> bytesOf) {
        List<Holder> holders = new ArrayList<>();
        for (ClientConnection link : connections.all()) {
            long bytes = bytesOf.applyAsLong(link);
            if (bytes > 0) {
                holders.add(new Holder(link, bytes));
            }
        }
        return holders;
    }

    private void evict(Holder holder, String consequence) {
        String what = holder.link.output().unsentEventBytes() > holder.bytes / 2 ? "watch events" : "responses";
        evictions.begin(
                holder.link,
                Cause.SLOW_CLIENT,
                "its unread " + what + " use " + holder.bytes + " bytes of heap, and " + consequence + " the limit of "
                        + output.limitBytes() + " bytes for unread output");
    }

    // --- watches -------------------------------------------------------------------------------------------------

    private void limitWatches(Now now) {
        Reservation reservation = database.memory().ledger().watches();
        while (!reservation.use(watches.heapBytes() + connections.identityBytes())) {
            if (watches.hasRemovals()) {
                // Closed connections must not cause an open one to be closed.
                watches.continueRemovals(WorkBudget.DEFAULT.units());
                continue;
            }
            ClientConnection link = connections.all().stream()
                    .max(Comparator.comparingLong(this::blame))
                    .orElseThrow();
            long deservedBytes = database.tree().heapBytes() / (link.isRestoringWatches() ? 1 : 8);
            if (reservation.usedBytes() > deservedBytes || !reservation.overdraw()) {
                long bytes = connections.stateBytes(link);
                evictions.begin(
                        link,
                        Cause.WATCHES,
                        "its watches and identities use " + bytes
                                + " bytes of heap, and all clients together exceed the limit of "
                                + reservation.reservedBytes() + " bytes for watches");
                evictions.complete(now);
                connections.claims().ended(link.sessionId());
            }
        }
        if (!watches.hasRemovals() && connections.claims().takeEnded()) {
            reservation.releaseAbove(connections.claims().totalBytes());
        }
    }

    /** The watches that were added after room became scarce. Earlier ones count only if they, and not the tree, have filled the heap. */
    private long blame(ClientConnection link) {
        long bytes = connections.stateBytes(link);
        long limitBytes = database.memory().ledger().watches().reservedBytes();
        if (bytes == 0) {
            return Long.MIN_VALUE;
        }
        return limitBytes > database.tree().heapBytes()
                ? bytes
                : link.watchClaim().excessOf(bytes);
    }
}
