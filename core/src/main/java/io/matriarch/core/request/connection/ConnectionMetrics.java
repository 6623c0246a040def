package io.matriarch.core.request.connection;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.flow.RequestBacklog;
import io.matriarch.core.session.Expiry;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the metrics of a server from its current connections and sessions. */
public final class ConnectionMetrics extends ClientServiceMetrics {
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final ClientOutput output;
    private final RequestBacklog backlog;

    public ConnectionMetrics(
            ClientConnections connections,
            ClientSessions sessions,
            WatchTable watches,
            ClientOutput output,
            RequestBacklog backlog) {
        super(watches);
        this.connections = connections;
        this.sessions = sessions;
        this.output = output;
        this.backlog = backlog;
    }

    @Override
    public ClientStats stats() {
        return output.stats(connections.all().size(), backlog);
    }

    @Override
    public ClientStats.Detailed detailed() {
        List<ClientStats.Link> each = new ArrayList<>(connections.all().size());
        for (ClientConnection link : connections.all()) {
            each.add(link.stats());
        }
        return new ClientStats.Detailed(stats(), each);
    }

    @Override
    public void reset(boolean ofLinks) {
        if (ofLinks) {
            connections.all().forEach(link -> link.traffic().reset());
        } else {
            output.reset();
            backlog.throttle().reset();
        }
    }

    @Override
    public List<Id> identitiesOf(long sessionId) {
        ClientConnection link = connections.of(sessionId);
        return link == null ? List.of() : link.identities().list();
    }

    @Override
    public int localSessionCount() {
        return sessions.local().count();
    }

    @Override
    public @Nullable List<Expiry> localExpiries() {
        return sessions.rules().hasLocal() ? sessions.local().expiries() : null;
    }

    @Override
    protected void forEachConnection(Consumer<LinkId> action) {
        connections.all().forEach(link -> action.accept(link.id()));
    }

    @Override
    protected @Nullable LinkId connectionOf(long sessionId) {
        ClientConnection link = connections.of(sessionId);
        return link == null ? null : link.id();
    }

    @Override
    protected long sessionOf(LinkId id) {
        ClientConnection link = connections.get(id);
        return link == null ? 0 : link.sessionId();
    }
}
