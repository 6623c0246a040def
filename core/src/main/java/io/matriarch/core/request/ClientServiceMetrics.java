package io.matriarch.core.request;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.session.Expiry;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Id;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Exposes the metrics, sessions and watches of a {@code ClientService} to operators. */
public abstract class ClientServiceMetrics {
    private final WatchTable watches;

    /** For the core's implementation only. */
    protected ClientServiceMetrics(WatchTable watches) {
        this.watches = watches;
    }

    /** Visits the open connections, oldest first. */
    protected abstract void forEachConnection(Consumer<LinkId> action);

    /** Returns the connection of the session, or null if it is not connected to this server. */
    protected abstract @Nullable LinkId connectionOf(long sessionId);

    /** Returns the session of a connection, or 0 if the connection is closed or has none. */
    protected abstract long sessionOf(LinkId link);

    /** Returns the identities of the session's connection, or an empty list if it is not connected to this server. */
    public abstract List<Id> identitiesOf(long sessionId);

    /** Returns the current metrics. */
    public abstract ClientStats stats();

    /** Returns the current metrics with one entry per connection. */
    public abstract ClientStats.Detailed detailed();

    /** Resets the counters and latencies, either of each connection or of the whole server. */
    public abstract void reset(boolean ofLinks);

    /** Returns the number of local sessions. */
    public abstract int localSessionCount();

    /** Returns the local sessions grouped by expiry time, or null if local sessions are disabled. */
    public abstract @Nullable List<Expiry> localExpiries();

    /** Returns the number of watches, counted as ZooKeeper does. */
    public int watchCount() {
        return watches.count();
    }

    /** Returns the number of paths that one connection watches, in constant time. */
    public int watchedPaths(LinkId link) {
        return watches.watchedPaths(link);
    }

    /** Samples the watched paths of one connection, and returns their number. See {@link WatchTable#sample}. */
    public int sampleWatches(LinkId link, int offset, int stride, Consumer<String> action) {
        return watches.sample(link, offset, stride, action);
    }

    /** Counts the data and existence watches, in constant time. */
    public WatchTable.Totals watchTotals() {
        return watches.totals();
    }

    /** Copies up to {@code limit} data and existence watches, grouped by connection. */
    public WatchList watchesByConnection(int limit) {
        WatchList list = new WatchList(watches.totals(), limit, false);
        WatchTable.Visitor visitor = addingTo(list);
        forEachConnection(link -> watches.visit(link, visitor));
        return list;
    }

    /** Returns the paths with a data or existence watch of this session, or null if it is not connected to this server. */
    public @Nullable List<String> watchesOf(long sessionId, int limit) {
        LinkId link = connectionOf(sessionId);
        if (link == null) {
            return null;
        }
        WatchList list = new WatchList(watches.totals(), limit, false);
        watches.visit(link, addingTo(list));
        return IntStream.range(0, list.size()).mapToObj(list::path).toList();
    }

    /** Copies up to {@code limit} data and existence watches, grouped by path. With {@code countsPaths}, paths count toward the limit too. */
    public WatchList watchesByPath(int limit, boolean countsPaths) {
        WatchCopy copy = copyWatchesByPath(limit, countsPaths);
        copy.advance(Integer.MAX_VALUE);
        return copy.list();
    }

    /** Like {@link #watchesByPath}, but in slices, between which the core may take steps. */
    public WatchCopy copyWatchesByPath(int limit, boolean countsPaths) {
        return new WatchCopy(new WatchList(watches.totals(), limit, countsPaths));
    }

    /** A copy in progress. It shows each path as it was during one slice. */
    public final class WatchCopy {
        private final WatchList list;
        private int cursor;

        private WatchCopy(WatchList list) {
            this.list = list;
        }

        /** Copies about {@code count} more watches, and returns whether the copy is complete. */
        public boolean advance(int count) {
            cursor = cursor < 0 ? cursor : watches.visitByPath(cursor, count, addingTo(list));
            return cursor < 0;
        }

        /** The result, once the copy is complete. */
        public WatchList list() {
            return list;
        }
    }

    private WatchTable.Visitor addingTo(WatchList list) {
        return new WatchTable.Visitor() {
            @Override
            public void watch(LinkId id, String path) {
                long sessionId = sessionOf(id);
                if (sessionId != 0) {
                    list.add(sessionId, path);
                }
            }

            @Override
            public boolean isSatisfied() {
                return list.isFull();
            }
        };
    }
}
