package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.sim.history.ClientHistory;
import io.matriarch.sim.history.WatchedReads;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks the one-time watches of one connection (CLIENT-13). An event must report the first change after its watch was set, and must arrive
 * before any reply that reflects the change.
 */
public final class ConnectionWatches {
    private record Watch(String path, boolean isOfChildren) implements Comparable<Watch> {
        @Override
        public int compareTo(Watch other) {
            int byPath = path.compareTo(other.path);
            return byPath != 0 ? byPath : Boolean.compare(isOfChildren, other.isOfChildren);
        }
    }

    private final int client;
    private final DeliveredHistory history;
    private final ClientHistory seen;
    private final PersistentWatches persistent;
    /** Maps each watch to the zxid at which it was set. */
    private final Map<Watch, Long> armed = new TreeMap<>();

    /** The exists watches of an unanswered setWatches. The server may set them after the znode was created and deleted again. */
    private final Set<Watch> reclaiming = new TreeSet<>();

    /** An answered setWatches. Its reply has an old zxid, so only the next reply shows up to when it restored the watches. */
    private Request.@Nullable SetWatches answeredClaim;

    /** Compat: setWatches reports a deletion once for the data watch and once for the child watch of a path. */
    private final Set<String> deletedTwice = new TreeSet<>();

    private boolean isReclaiming;

    ConnectionWatches(int client, DeliveredHistory history, ClientHistory seen) {
        this.client = client;
        this.history = history;
        this.seen = seen;
        this.persistent = new PersistentWatches(client, history.tree().watchedChanges());
    }

    /** Returns the connection's persistent watches, which are on other paths than its one-time watches. */
    public PersistentWatches persistent() {
        return persistent;
    }

    /** Returns the paths that existed when their data watch was set. */
    public List<String> dataPaths() {
        return armed.entrySet().stream()
                .filter(entry -> !entry.getKey().isOfChildren && existed(entry))
                .map(entry -> entry.getKey().path)
                .toList();
    }

    /** Returns the paths that are watched for creation. */
    public List<String> existPaths() {
        return armed.entrySet().stream()
                .filter(entry -> !entry.getKey().isOfChildren && !existed(entry))
                .map(entry -> entry.getKey().path)
                .toList();
    }

    /** Returns the paths with a child watch. */
    public List<String> childPaths() {
        return armed.keySet().stream()
                .filter(Watch::isOfChildren)
                .map(Watch::path)
                .toList();
    }

    private boolean existed(Map.Entry<Watch, Long> entry) {
        return history.tree().node(entry.getKey().path).at(entry.getValue()).exists();
    }

    /** Takes over the watches of an old connection, as setWatches does, relative to {@code zxid}. */
    public void claim(ConnectionWatches old, long zxid) {
        for (Watch watch : old.armed.keySet()) {
            armed.put(watch, zxid);
        }
        persistent.claim(old.persistent);
        isReclaiming = true;
        old.existPaths().forEach(path -> reclaiming.add(new Watch(path, false)));
    }

    /** Checks an event. {@code zxid} is that of the transaction, or -1 if setWatches triggered the event. */
    public void event(long zxid, WatchEvent event) {
        if (AccessRules.covers(event.path())) {
            persistent.event(zxid, event);
            return;
        }
        seen.told(client, zxid, event);
        boolean isOfChildren = event.type() == WatchEvent.NODE_CHILDREN_CHANGED;
        boolean isKnown = take(new Watch(event.path(), isOfChildren), zxid, event);
        if (event.type() == WatchEvent.NODE_DELETED) {
            // A sliced setWatches may not have restored the child watch yet, and then reports the deletion later (seed
            // 203682).
            boolean hadChildWatch = take(new Watch(event.path(), true), isKnown && isReclaiming ? -1 : zxid, event);
            if (isKnown && hadChildWatch) {
                deletedTwice.add(event.path());
            }
            isKnown = isKnown || hadChildWatch || (zxid == -1 && deletedTwice.remove(event.path()));
        } else if (isOfChildren && zxid == -1 && !isKnown) {
            // The znode was created again between two slices of a setWatches (seed 49001227).
            isKnown = deletedTwice.remove(event.path());
        }
        require(
                isKnown,
                Invariant.TRUE_WATCH_EVENT,
                () -> "client " + client + " receives " + event + " at " + Zxids.show(zxid) + " but watches only "
                        + armed);
    }

    private boolean take(Watch watch, long zxid, WatchEvent event) {
        Long since = armed.remove(watch);
        if (since == null) {
            return false;
        }
        if (zxid != -1 && !(reclaiming.contains(watch) && event.type() == WatchEvent.NODE_CREATED)) {
            NodeHistory.Change first = firstChange(watch, since);
            require(
                    first != null && first.zxid() == zxid && first.type() == event.type(),
                    Invariant.TRUE_WATCH_EVENT,
                    () -> "client " + client + " receives " + event + " at " + Zxids.show(zxid) + " for a watch set at "
                            + Zxids.show(since) + "; the first change after it is " + first);
        }
        return true;
    }

    void replied(Operation operation, Reply reply) {
        persistent.replied(operation, reply);
        Iterator<Map.Entry<Watch, Long>> entries = armed.entrySet().iterator();
        Request.SetWatches claim = reply.zxid() > 0 ? answeredClaim : null;
        if (operation.request() instanceof Request.SetWatches set) {
            claim = set;
            answeredClaim = set;
        } else if (claim != null) {
            answeredClaim = null;
            isReclaiming = false;
            reclaiming.clear();
            deletedTwice.clear();
        }
        while (entries.hasNext()) {
            Map.Entry<Watch, Long> entry = entries.next();
            NodeHistory.Change missed = firstChange(entry.getKey(), entry.getValue());
            if (missed == null || missed.zxid() > reply.zxid()) {
                continue;
            }
            if (claim != null && isUnseenByReclaim(entry.getKey(), claim, reply.zxid())) {
                entry.setValue(reply.zxid());
                continue;
            }
            throw new InvariantViolation(
                    Invariant.WATCH_BEFORE_REPLY,
                    operation + " gets a reply at " + Zxids.show(reply.zxid()) + " before the event for " + missed
                            + " of "
                            + entry.getKey() + ", watched since " + Zxids.show(entry.getValue()));
        }
        WatchedReads.forEach(
                operation.request(),
                reply,
                (path, isOfChildren) -> armed.put(new Watch(path, isOfChildren), reply.zxid()));
    }

    /** Describes the events up to {@code zxid} that are outstanding. No request may be in flight. */
    public List<String> outstanding(long zxid) {
        List<String> events = new ArrayList<>();
        persistent.outstanding(zxid).forEach(change -> events.add(change.toString()));
        armed.forEach((watch, since) -> {
            NodeHistory.Change change = firstChange(watch, since);
            if (change != null && change.zxid() <= zxid && !reclaiming.contains(watch)) {
                events.add(change + " of " + watch);
            }
        });
        return events;
    }

    /** A restored exists watch does not fire if the znode was created and deleted again in the meantime (CLIENT-13.7). */
    private boolean isUnseenByReclaim(Watch watch, Request.SetWatches request, long zxid) {
        return !watch.isOfChildren
                && request.exist().contains(watch.path)
                && !history.tree().node(watch.path).at(zxid).exists();
    }

    private NodeHistory.@Nullable Change firstChange(Watch watch, long since) {
        List<NodeHistory.Change> changes = history.tree().node(watch.path).changes(watch.isOfChildren);
        // Search backward, because watches are short-lived and the change is near the end.
        NodeHistory.Change first = null;
        for (int i = changes.size() - 1; i >= 0 && changes.get(i).zxid() > since; i--) {
            first = changes.get(i);
        }
        return first;
    }
}
