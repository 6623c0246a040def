package io.matriarch.core.request;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.session.Expiry;
import io.matriarch.core.watch.WatchTable;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Exposes the metrics, sessions and watches of a {@link ClientService} to operators. */
public final class ClientServiceMetrics {
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final WatchTable watches;
    private final ClientOutput output;
    private final RequestBacklog backlog;

    ClientServiceMetrics(
            ClientConnections connections,
            ClientSessions sessions,
            WatchTable watches,
            ClientOutput output,
            RequestBacklog backlog) {
        this.connections = connections;
        this.sessions = sessions;
        this.watches = watches;
        this.output = output;
        this.backlog = backlog;
    }

    /** Returns the current metrics. */
    public ClientStats stats() {
        return output.stats(connections.all().size(), backlog);
    }

    /** Returns the current metrics with one entry per connection. */
    public ClientStats.Detailed detailed() {
        List<ClientStats.Link> each = new ArrayList<>(connections.all().size());
        for (ClientConnection link : connections.all()) {
            each.add(link.stats());
        }
        return new ClientStats.Detailed(stats(), each);
    }

    /** Resets the counters and latencies, either of each connection or of the whole server. */
    public void reset(boolean ofLinks) {
        if (ofLinks) {
            connections.all().forEach(link -> link.traffic().reset());
        } else {
            output.reset();
            backlog.throttle().reset();
        }
    }

    /** Returns the number of local sessions. */
    public int localSessionCount() {
        return sessions.local().count();
    }

    /** Returns the local sessions grouped by expiry time, or null if local sessions are disabled. */
    public @Nullable List<Expiry> localExpiries() {
        return sessions.rules().hasLocal() ? sessions.local().expiries() : null;
    }

    /** Returns the number of watches, counted as ZooKeeper does. */
    public int watchCount() {
        return watches.count();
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
        connections.all().forEach(link -> watches.visit(link.id(), visitor));
        return list;
    }

    /** Returns the paths with a data or existence watch of this session, or null if it is not connected to this server. */
    public @Nullable List<String> watchesOf(long sessionId, int limit) {
        ClientConnection link = connections.of(sessionId);
        if (link == null) {
            return null;
        }
        WatchList list = new WatchList(watches.totals(), limit, false);
        watches.visit(link.id(), addingTo(list));
        return IntStream.range(0, list.size()).mapToObj(list::path).toList();
    }

    /** Copies up to {@code limit} data and existence watches, grouped by path. With {@code countsPaths}, paths count toward the limit too. */
    public WatchList watchesByPath(int limit, boolean countsPaths) {
        WatchList list = new WatchList(watches.totals(), limit, countsPaths);
        watches.visitByPath(addingTo(list));
        return list;
    }

    private WatchTable.Visitor addingTo(WatchList list) {
        return new WatchTable.Visitor() {
            @Override
            public void watch(LinkId id, String path) {
                ClientConnection link = connections.get(id);
                if (link != null) {
                    list.add(link.sessionId(), path);
                }
            }

            @Override
            public boolean isSatisfied() {
                return list.isFull();
            }
        };
    }
}
