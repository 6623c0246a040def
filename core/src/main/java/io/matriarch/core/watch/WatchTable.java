package io.matriarch.core.watch;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.table.AncestorFilter;
import io.matriarch.core.table.DenseSet;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.Acl;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores the watches of all connections by connection and path, and fires them (CLIENT-13.2).
 *
 * <p>A change fires watches in steps, such as "NodeDeleted to data watches, then to child watches". A connection is notified once per step,
 * even if several of its watches match. A matching one-shot watch is consumed even if the sink drops the event.
 *
 * <p>One {@link Watch} per connection and path holds all kinds as bits. It is reachable from its path, in registration order, and from its
 * connection. Removing a connection therefore takes time proportional to its own watches.
 */
public final class WatchTable implements TreeListener {
    private static final int DATA_EVENTS =
            WatchKind.DATA.bit() | WatchKind.PERSISTENT.bit() | WatchKind.RECURSIVE.bit();
    private static final int CHILD_EVENTS = WatchKind.CHILD.bit() | WatchKind.PERSISTENT.bit();
    private static final int ONE_SHOT = WatchKind.DATA.bit() | WatchKind.CHILD.bit();

    private static final int LASTING = WatchKind.PERSISTENT.bit() | WatchKind.RECURSIVE.bit();

    private static final int WATCH_BYTES = 32;

    /** A slot in a {@link Watcher}, which stays when its watch is removed. */
    private static final int SLOT_BYTES = 14;

    /** A {@link Watcher}, its empty table and its map entry. */
    private static final int WATCHER_BYTES = 168;

    /** A {@link WatchedPath} and its map entry, without the path. */
    private static final int PLACE_BYTES = 72;

    /** This many new paths get consecutive hashes, so that a burst of watches causes few CPU cache misses. A power of two. */
    private static final int HASH_RUN = 64;

    private static final class Watcher {
        final LinkId link;
        final DenseSet<Watch> watches = new DenseSet<>(watch -> watch.place.hash);
        long notifiedInStep;
        long heapBytes;

        /** The most watches that it has had at once. */
        int slots;

        /** The number of its persistent and recursive watches. */
        int lasting;

        /** This watcher's share of {@link WatchTable#count}. */
        int count;

        /** The number of its watches that the four-letter words list. */
        int listed;

        /** Whether the connection is closed. Its watches never fire, and {@link #watches} no longer changes. */
        boolean isClosed;

        /** The number of its {@link #watches} that were released since it was closed. */
        int released;

        Watcher(LinkId link) {
            this.link = link;
        }

        @Nullable
        Watch find(WatchedPath place) {
            for (int position = watches.first(place.hash); position >= 0; position = watches.next(position)) {
                if (watches.at(position).place == place) {
                    return watches.at(position);
                }
            }
            return null;
        }
    }

    private static final class Watch {
        final Watcher watcher;
        final WatchedPath place;
        byte kinds;

        /** The neighbors in the list of watches on the same path. */
        @Nullable
        Watch older;

        @Nullable
        Watch newer;

        Watch(Watcher watcher, WatchedPath place) {
            this.watcher = watcher;
            this.place = place;
        }
    }

    /** One path and its watches, oldest first. */
    private static final class WatchedPath {
        final String path;
        /** Not derived from the path, so that a client cannot cause hash collisions. */
        final int hash;

        /** The number of its watches that the four-letter words list. */
        int listed;

        @Nullable
        Watch oldest;

        @Nullable
        Watch newest;

        WatchedPath(String path, int hash) {
            this.path = path;
            this.hash = hash;
        }

        void add(Watch watch) {
            if (newest == null) {
                oldest = watch;
            } else {
                newest.newer = watch;
            }
            watch.older = newest;
            newest = watch;
        }

        /** Unlinks the watch but keeps its {@code newer} pointer, so that the caller can continue iterating. */
        void remove(Watch watch) {
            if (watch.older == null) {
                oldest = watch.newer;
            } else {
                watch.older.newer = watch.newer;
            }
            if (watch.newer == null) {
                newest = watch.older;
            } else {
                watch.newer.older = watch.older;
            }
        }
    }

    private final WatchSink sink;
    private final Map<LinkId, Watcher> watchers = new HashMap<>();
    private final PathMap<WatchedPath> places = new PathMap<>();
    private final AncestorFilter recursivePaths = new AncestorFilter();
    private final Random hashes = new Random(0);
    private final Queue<Watcher> closed = new ArrayDeque<>();
    private int count;
    private int lastHash;
    private int listedWatches;
    private int listedPaths;
    private int listedLinks;
    private long heapBytes;
    private long step;

    /** Creates an empty table. The sink must not call back into it. */
    public WatchTable(WatchSink sink) {
        this.sink = sink;
    }

    // --- setting and removing ------------------------------------------------------------------------------------

    /** Sets a watch; setting it again changes nothing. */
    public void add(LinkId link, String path, WatchKind kind) {
        Watcher watcher = watchers.get(link);
        if (watcher == null) {
            watcher = new Watcher(link);
            watchers.put(link, watcher);
            heapBytes += WATCHER_BYTES;
        }
        WatchedPath place = places.get(path);
        Watch watch = place == null ? null : watcher.find(place);
        long placeBytes = watch == null ? heapBytesOf(path) : 0;
        if (place == null) {
            lastHash = (lastHash + 1) % HASH_RUN == 0 ? hashes.nextInt() * HASH_RUN : lastHash + 1;
            place = new WatchedPath(path, lastHash);
            places.add(path, place);
            heapBytes += placeBytes;
        }
        if (watch == null) {
            watch = new Watch(watcher, place);
            place.add(watch);
            watcher.watches.add(watch);
            if (watcher.watches.size() > watcher.slots) {
                watcher.slots++;
                heapBytes += SLOT_BYTES;
            }
            heapBytes += WATCH_BYTES;
            watcher.heapBytes += WATCH_BYTES + placeBytes;
        }
        setKinds(watch, watch.kinds | kind.bit());
    }

    /** Whether {@code link} has a watch of {@code kind}, or of any kind if that is null, on exactly {@code path}. */
    public boolean has(LinkId link, String path, @Nullable WatchKind kind) {
        Watch watch = find(link, path);
        return watch != null && (watch.kinds & bits(kind)) != 0;
    }

    /** Removes the watch of {@code kind}, or all kinds if it is null. Returns whether there was one. No event is sent. */
    public boolean remove(LinkId link, String path, @Nullable WatchKind kind) {
        Watch watch = find(link, path);
        if (watch == null || (watch.kinds & bits(kind)) == 0) {
            return false;
        }
        setKinds(watch, watch.kinds & ~bits(kind));
        if (watch.kinds == 0) {
            forget(watch);
        }
        return true;
    }

    /**
     * Cancels all watches of {@code link}. If there are more than {@code atOnce}, their memory is released by {@link #continueRemovals}.
     */
    public void removeLink(LinkId link, int atOnce) {
        Watcher watcher = watchers.remove(link);
        if (watcher == null) {
            return;
        }
        watcher.isClosed = true;
        heapBytes -= tableBytesOf(watcher);
        count -= watcher.count;
        listedWatches -= watcher.listed;
        listedLinks -= Integer.signum(watcher.listed);
        if (watcher.watches.size() <= atOnce) {
            release(watcher, atOnce);
        } else {
            closed.add(watcher);
        }
    }

    /** Whether watches of closed connections are left for {@link #continueRemovals}. */
    public boolean hasRemovals() {
        return !closed.isEmpty();
    }

    /** Releases up to {@code limit} watches of closed connections. */
    public void continueRemovals(int limit) {
        int left = limit;
        while (left > 0 && !closed.isEmpty()) {
            Watcher watcher = closed.element();
            left -= release(watcher, left);
            if (watcher.released == watcher.watches.size()) {
                closed.remove();
            }
        }
    }

    /** Releases up to {@code limit} more watches of a closed connection, and returns their number. */
    private int release(Watcher watcher, int limit) {
        int slice = Math.min(limit, watcher.watches.size() - watcher.released);
        for (int i = 0; i < slice; i++) {
            Watch watch = watcher.watches.at(watcher.released++);
            setKinds(watch, 0);
            leavePlace(watch);
        }
        return slice;
    }

    // --- counts --------------------------------------------------------------------------------------------------

    /**
     * Returns the number of watches as ZooKeeper counts them. A persistent watch counts twice, because ZooKeeper stores it in two tables.
     */
    public int count() {
        return count;
    }

    /** The estimated heap use of all watches. */
    public long heapBytes() {
        return heapBytes;
    }

    /** The estimated heap use of the watches of {@code link}, as though no other link shared their paths. */
    public long heapBytes(LinkId link) {
        Watcher watcher = watchers.get(link);
        return watcher == null ? 0 : watcher.heapBytes + tableBytesOf(watcher);
    }

    /** Whether {@code link} has a persistent or recursive watch. Such a watch misses the events during a reconnect. */
    public boolean hasPersistent(LinkId link) {
        Watcher watcher = watchers.get(link);
        return watcher != null && watcher.lasting > 0;
    }

    /** Returns the number of paths with at least one watch. */
    public int pathCount() {
        return places.size();
    }

    /** Returns the number of connections with at least one watch. */
    public int linkCount() {
        return watchers.size();
    }

    /**
     * Passes one in {@code stride} of the paths that {@code link} watches to {@code action}, and returns the number of all of them.
     *
     * @param offset selects the sample; each path is in the sample for exactly one offset below {@code stride}
     */
    public int sample(LinkId link, int offset, int stride, Consumer<String> action) {
        Watcher watcher = watchers.get(link);
        if (watcher == null) {
            return 0;
        }
        // A fixed stride could match a pattern in the order in which the client set its watches.
        Random shifts = new Random(0);
        for (int start = 0; start < watcher.watches.size(); start += stride) {
            int position = start + (offset + shifts.nextInt(stride)) % stride;
            if (position < watcher.watches.size()) {
                action.accept(watcher.watches.at(position).place.path);
            }
        }
        return watcher.watches.size();
    }

    /** Returns the number of paths that one connection watches, as {@link #sample} does. Takes constant time. */
    public int watchedPaths(LinkId link) {
        Watcher watcher = watchers.get(link);
        return watcher == null ? 0 : watcher.watches.size();
    }

    /** The numbers of data and existence watches, of their connections and of their paths. The last lags until removals are done. */
    public record Totals(int watches, int links, int paths) {}

    /** Counts the watches that {@link #visit} reports, in constant time. */
    public Totals totals() {
        return new Totals(listedWatches, listedLinks, listedPaths);
    }

    /** A callback that receives one watch at a time. */
    public interface Visitor {
        /** Reports that {@code link} watches the znode at {@code path}. */
        void watch(LinkId link, String path);

        /** Whether the remaining watches are not needed. */
        default boolean isSatisfied() {
            return false;
        }
    }

    /**
     * Visits the data and existence watches of {@code link}, including persistent ones, for the four-letter words wchs and wchc
     * (SURFACE-3.2).
     */
    public void visit(LinkId link, Visitor visitor) {
        Watcher watcher = watchers.get(link);
        for (int i = 0; watcher != null && i < watcher.watches.size() && !visitor.isSatisfied(); i++) {
            show(watcher.watches.at(i), visitor);
        }
    }

    /**
     * Visits a slice of the data and existence watches of all connections, grouped by path, for the four-letter word wchp. The table may
     * change between slices. No path is visited twice, and a watch that exists throughout is not missed.
     *
     * @param cursor 0, or the result of the previous slice
     * @param limit the number of watches after which the slice ends as soon as it can
     * @return the cursor of the next slice, or -1 if there is none
     */
    public int visitByPath(int cursor, int limit, Visitor visitor) {
        int shard = cursor;
        for (int visited = 0; shard < PathMap.SHARDS && visited < limit; shard++) {
            for (WatchedPath place : places.shard(shard)) {
                if (visitor.isSatisfied()) {
                    return -1;
                }
                for (Watch watch = place.oldest; watch != null; watch = watch.newer) {
                    show(watch, visitor);
                    visited++;
                }
            }
        }
        return shard < PathMap.SHARDS ? shard : -1;
    }

    private static void show(Watch watch, Visitor visitor) {
        if ((watch.kinds & DATA_EVENTS) != 0 && !watch.watcher.isClosed) {
            visitor.watch(watch.watcher.link, watch.place.path);
        }
    }

    // --- firing --------------------------------------------------------------------------------------------------

    @Override
    public void created(String path, List<Acl> acl, List<Acl> parentAcl, long zxid) {
        dataStep(path, WatchEvent.NODE_CREATED, acl, zxid);
        childrenChanged(path, parentAcl, zxid);
    }

    @Override
    public void deleted(String path, List<Acl> acl, List<Acl> parentAcl, long zxid) {
        if (places.isEmpty()) {
            return;
        }
        dataStep(path, WatchEvent.NODE_DELETED, acl, zxid);
        // Same step: a connection that was notified for a data watch is not notified again for a child watch.
        match(path, CHILD_EVENTS, new WatchEvent(WatchEvent.NODE_DELETED, WatchEvent.SYNC_CONNECTED, path), acl, zxid);
        childrenChanged(path, parentAcl, zxid);
    }

    @Override
    public void dataChanged(String path, List<Acl> acl, long zxid) {
        dataStep(path, WatchEvent.NODE_DATA_CHANGED, acl, zxid);
    }

    private void dataStep(String path, int type, List<Acl> acl, long zxid) {
        step++;
        if (places.isEmpty()) {
            return;
        }
        WatchEvent event = new WatchEvent(type, WatchEvent.SYNC_CONNECTED, path);
        match(path, DATA_EVENTS, event, acl, zxid);
        for (String ancestor : recursivePaths.ancestorsOf(path)) {
            match(ancestor, WatchKind.RECURSIVE.bit(), event, acl, zxid);
        }
    }

    private void childrenChanged(String path, List<Acl> parentAcl, long zxid) {
        step++;
        if (places.isEmpty()) {
            return;
        }
        int end = path.lastIndexOf('/');
        String parent = end == 0 ? "/" : path.substring(0, end);
        WatchEvent event = new WatchEvent(WatchEvent.NODE_CHILDREN_CHANGED, WatchEvent.SYNC_CONNECTED, parent);
        match(parent, CHILD_EVENTS, event, parentAcl, zxid);
    }

    /** Notifies every connection that has a watch of one of {@code kinds} on {@code path} and was not yet notified in this step. */
    private void match(String path, int kinds, WatchEvent event, List<Acl> acl, long zxid) {
        WatchedPath place = places.get(path);
        if (place == null) {
            return;
        }
        for (Watch watch = place.oldest; watch != null; watch = watch.newer) {
            if ((watch.kinds & kinds) != 0 && !watch.watcher.isClosed) {
                if (watch.watcher.notifiedInStep != step) {
                    watch.watcher.notifiedInStep = step;
                    sink.fired(watch.watcher.link, event, acl, zxid);
                }
                setKinds(watch, watch.kinds & ~(kinds & ONE_SHOT));
            }
            if (watch.kinds == 0) {
                forget(watch);
            }
        }
    }

    /** Sends an event that the client missed while it was disconnected. Such an event has no zxid. */
    void fireMissed(LinkId link, int type, String path, List<Acl> acl) {
        sink.fired(link, new WatchEvent(type, WatchEvent.SYNC_CONNECTED, path), acl, -1);
    }

    // --- bookkeeping ---------------------------------------------------------------------------------------------

    private @Nullable Watch find(LinkId link, String path) {
        Watcher watcher = watchers.get(link);
        WatchedPath place = places.get(path);
        return watcher == null || place == null ? null : watcher.find(place);
    }

    private void setKinds(Watch watch, int kinds) {
        int listed = Integer.signum(kinds & DATA_EVENTS) - Integer.signum(watch.kinds & DATA_EVENTS);
        listedPaths += Integer.signum(watch.place.listed + listed) - Integer.signum(watch.place.listed);
        watch.place.listed += listed;
        if (!watch.watcher.isClosed) {
            listedWatches += listed;
            listedLinks += Integer.signum(watch.watcher.listed + listed) - Integer.signum(watch.watcher.listed);
            watch.watcher.listed += listed;
            int change = weight(kinds) - weight(watch.kinds);
            count += change;
            watch.watcher.count += change;
        }
        int recursive = isRecursive(kinds) - isRecursive(watch.kinds);
        if (recursive > 0) {
            recursivePaths.add(watch.place.path);
        } else if (recursive < 0) {
            recursivePaths.remove(watch.place.path);
        }
        heapBytes += (long) recursive * AncestorFilter.PATH_BYTES;
        watch.watcher.heapBytes += (long) recursive * AncestorFilter.PATH_BYTES;
        watch.watcher.lasting += Integer.signum(kinds & LASTING) - Integer.signum(watch.kinds & LASTING);
        watch.kinds = (byte) kinds;
    }

    private void leavePlace(Watch watch) {
        long placeBytes = heapBytesOf(watch.place.path);
        watch.place.remove(watch);
        heapBytes -= WATCH_BYTES;
        watch.watcher.heapBytes -= WATCH_BYTES + placeBytes;
        if (watch.place.oldest == null) {
            places.remove(watch.place.path);
            heapBytes -= placeBytes;
        }
    }

    private static long heapBytesOf(String path) {
        return PLACE_BYTES + HeapEstimate.ofString(path);
    }

    private static long tableBytesOf(Watcher watcher) {
        return WATCHER_BYTES + (long) watcher.slots * SLOT_BYTES;
    }

    private void forget(Watch watch) {
        leavePlace(watch);
        Watcher watcher = watch.watcher;
        watcher.watches.remove(watch);
        if (watcher.watches.size() == 0) {
            watchers.remove(watcher.link);
            heapBytes -= tableBytesOf(watcher);
        }
    }

    private static int bits(@Nullable WatchKind kind) {
        return kind == null ? WatchKind.ALL : kind.bit();
    }

    private static int weight(int kinds) {
        return Integer.bitCount(kinds) + ((kinds & WatchKind.PERSISTENT.bit()) == 0 ? 0 : 1);
    }

    private static int isRecursive(int kinds) {
        return (kinds & WatchKind.RECURSIVE.bit()) == 0 ? 0 : 1;
    }
}
