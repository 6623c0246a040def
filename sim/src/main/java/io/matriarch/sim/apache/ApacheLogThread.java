package io.matriarch.sim.apache;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LogEntry;
import io.matriarch.sim.check.ServerChecks;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Models ZooKeeper's SyncRequestProcessor: it appends queued entries, fsyncs them in groups, and then triggers their acks (ZAB-10.2). If
 * the process dies, queued entries that are not yet written are lost.
 */
final class ApacheLogThread {
    private static final long WAKE_UP_NANOS = 20_000;

    /** A queued entry. {@code isPromised} means that NEWLEADER was acknowledged as if it were already on disk (ZOOKEEPER-4646). */
    private record Item(LogEntry entry, boolean isPromised, Runnable whenDurable) {}

    private final ApacheDisk disk;
    private final ApacheEnvironment around;
    private final ArrayDeque<Item> queue = new ArrayDeque<>();
    private List<Item> inFlight = List.of();
    private boolean isBusy;

    ApacheLogThread(ApacheDisk disk, ApacheEnvironment around) {
        this.disk = disk;
        this.around = around;
    }

    void append(LogEntry entry, Runnable whenDurable) {
        ServerChecks checks = around.checks();
        checks.emitted(new Effect.Append(0, entry), around.now().nanos());
        enqueue(new Item(entry, false, whenDurable));
    }

    /** Like {@link #append}, but the checks treat the entry as durable immediately. No crash is injected until it really is. */
    void appendPromised(LogEntry entry, Runnable whenDurable) {
        Effect.Append append = new Effect.Append(0, entry);
        ServerChecks checks = around.checks();
        checks.emitted(append, around.now().nanos());
        checks.begun(append);
        checks.done(append);
        checks.forced();
        enqueue(new Item(entry, true, whenDurable));
    }

    /** Returns whether this server has acknowledged an entry that is not durable yet. */
    boolean owesPromise() {
        return queue.stream().anyMatch(Item::isPromised) || inFlight.stream().anyMatch(Item::isPromised);
    }

    /** Writes and fsyncs all entries immediately, without running their callbacks. */
    void flush() {
        queue.forEach(this::write);
        queue.clear();
        inFlight = List.of();
        disk.force();
        around.checks().forced();
    }

    private void enqueue(Item item) {
        queue.addLast(item);
        if (!isBusy) {
            isBusy = true;
            around.after(WAKE_UP_NANOS, this::next);
        }
    }

    private void next() {
        if (queue.isEmpty()) {
            isBusy = false;
            return;
        }
        List<Item> group = new ArrayList<>(queue);
        queue.clear();
        group.forEach(this::write);
        inFlight = group;
        around.after(around.forceNanos(), () -> forced(group));
    }

    private void forced(List<Item> group) {
        if (inFlight == group) {
            inFlight = List.of();
            disk.force();
            around.checks().forced();
            group.forEach(item -> item.whenDurable.run());
        }
        next();
    }

    private void write(Item item) {
        disk.append(item.entry);
        if (!item.isPromised) {
            Effect.Append append = new Effect.Append(0, item.entry);
            around.checks().begun(append);
            around.checks().done(append);
        }
    }
}
