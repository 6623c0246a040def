package io.matriarch.core.request;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.Now;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.SessionPassword;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How links get their sessions (CLIENT-3.2): a new one by a transaction, an old one by its password and the leader's
 * consent; or, of the sessions that only this server knows, by itself. Only while this server serves.
 */
final class Handshakes {
    private final Serving serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final ClientServiceConfig config;
    private final Database database;
    private final OrphanedWrites orphans;
    private final ClientOutput output;

    private final Newcomers newcomers = new Newcomers();

    /** Links whose new session is being created, by its id. */
    private final Map<Long, ClientConnection> creating = new HashMap<>();

    /** Links whose session the leader was asked about, in the order of asking; closed ones too. */
    private final Map<Long, ArrayDeque<ClientConnection>> revalidating = new HashMap<>();

    Handshakes(
            Serving serving,
            ClientConnections connections,
            ClientSessions sessions,
            ClientServiceConfig config,
            Database database,
            OrphanedWrites orphans,
            ClientOutput output) {
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
        this.config = config;
        this.database = database;
        this.orphans = orphans;
        this.output = output;
    }

    /** Forgets what was passed on; its outcome will not come. */
    void clear() {
        newcomers.clear();
        creating.clear();
        revalidating.clear();
    }

    /** Takes the first frame of a link. */
    void begin(Now now, ClientConnection link, Bytes frame) {
        ConnectRequest request;
        try {
            request = ConnectRequest.decode(frame);
        } catch (MalformedException malformed) {
            connections.close(link, "malformed connect request: " + malformed.getMessage());
            return;
        }
        if (serving.isReadOnly() && !request.readOnly()) {
            connections.close(link, "there is no quorum, and the client does not allow read-only mode");
            return;
        }
        long lastApplied = database.tree().lastApplied().value();
        if (request.lastZxidSeen() > lastApplied) {
            connections.close(
                    link,
                    "client has seen 0x" + Long.toHexString(request.lastZxidSeen()) + ", this server is at 0x"
                            + Long.toHexString(lastApplied));
            return;
        }
        link.hasReadOnly = request.hasReadOnly();
        link.isReadOnly = serving.isReadOnly();
        link.timeoutMillis = config.clampTimeoutMillis(request.timeoutMillis());
        if (request.sessionId() == 0) {
            if (serving.isReadOnly() || sessions.rules().hasLocal()) {
                openLocal(now, link);
            } else {
                link.phase = ClientConnection.Phase.CREATING;
                if (!newcomers.mustWait(now, link)) {
                    create(now, link);
                }
            }
        } else if (serving.isReadOnly() && !sessions.isLocal(request.sessionId())) {
            // Nobody here can tell whether it lives; the client must not hear that it does not.
            connections.close(link, "there is no quorum to resume session 0x" + Long.toHexString(request.sessionId()));
        } else if (SessionPassword.matches(request.sessionId(), request.passwd())) {
            link.sessionId = request.sessionId();
            newcomers.returned(now);
            resume(now, link);
        } else {
            // Deviation: Apache closes the session's live connection before it looks at the password (CLIENT-23).
            reject(link, "wrong session password");
        }
    }

    /** When {@link #tick} must be called next; Long.MAX_VALUE if nobody waits. */
    long deadlineNanos() {
        return newcomers.deadlineNanos();
    }

    /** Gives those a session that let others go first. */
    void tick(Now now) {
        ClientConnection link = newcomers.next(now);
        while (link != null) {
            if (link.isOpen()) {
                create(now, link);
            }
            link = newcomers.next(now);
        }
    }

    private void create(Now now, ClientConnection link) {
        link.sessionId = sessions.newId(now);
        creating.put(link.sessionId, link);
        Bytes body = new Request.CreateSession(link.timeoutMillis).encode();
        serving.upstream().submit(new WriteRequest(link.sessionId, 0, OpCode.CREATE_SESSION, body, link.identities));
    }

    /**
     * Deviation: Apache's read-only server since 3.7 has no sessions to give unless local ones are enabled, and leaves the
     * client without an answer that it could read (CLIENT-19).
     */
    private void openLocal(Now now, ClientConnection link) {
        if (!sessions.local().hasRoom()) {
            connections.close(
                    link, "this server has reached its limit of " + sessions.local().count() + " local sessions");
            return;
        }
        link.sessionId = sessions.newId(now);
        sessions.local().open(now, link.sessionId, link.timeoutMillis, link.isReadOnly);
        sessions.opened(link.sessionId, link.timeoutMillis);
        accept(now, link);
    }

    /** The leader does not know a local session, but its answer comes behind the writes of the session's earlier links. */
    private void resume(Now now, ClientConnection link) {
        connections.closeOf(link.sessionId, link, "connection");
        boolean isInDoubt = !serving.isReadOnly() && orphans.has(link.sessionId);
        if (sessions.isLocal(link.sessionId) && !isInDoubt) {
            accept(now, link);
        } else {
            revalidate(link);
        }
    }

    private void revalidate(ClientConnection link) {
        link.phase = ClientConnection.Phase.REVALIDATING;
        revalidating
                .computeIfAbsent(link.sessionId, session -> new ArrayDeque<>(2))
                .add(link);
        serving.upstream().revalidate(link.sessionId, link.timeoutMillis);
    }

    /** The transaction that creates the session was applied; answers its connection, null if that is not here any more. */
    @Nullable
    ClientConnection created(Now now, long sessionId) {
        ClientConnection link = creating.remove(sessionId);
        if (link == null || !link.isOpen()) {
            return null;
        }
        sessions.opened(sessionId, link.timeoutMillis);
        accept(now, link);
        return link;
    }

    /** An error transaction of a session without link was applied. */
    void creationFailed(long sessionId) {
        ClientConnection link = creating.remove(sessionId);
        if (link != null && link.isOpen()) {
            connections.close(link, "the session could not be created");
        }
    }

    /** The leader answered whether the session may go on; answers its connection, null if that is not here or may not. */
    @Nullable
    ClientConnection revalidated(Now now, long sessionId, boolean isValid) {
        ArrayDeque<ClientConnection> asking = revalidating.get(sessionId);
        if (asking == null) {
            return null;
        }
        ClientConnection link = asking.poll();
        if (asking.isEmpty()) {
            revalidating.remove(sessionId);
        }
        if (serving.upstream().revalidatesBehindWrites()) {
            orphans.forget(sessionId);
        }
        if (!link.isOpen()) {
            return null;
        }
        if (isValid || sessions.isLocal(sessionId)) {
            accept(now, link);
            return link;
        }
        reject(link, "session 0x" + Long.toHexString(sessionId) + " has expired");
        return null;
    }

    private void accept(Now now, ClientConnection link) {
        output.send(
                link,
                new ConnectResponse(
                        link.timeoutMillis,
                        link.sessionId,
                        SessionPassword.of(link.sessionId),
                        link.hasReadOnly,
                        link.isReadOnly));
        connections.closeOf(link.sessionId, link, "connection");
        link.phase = ClientConnection.Phase.ESTABLISHED;
        link.lastHeardNanos = now.nanos();
        connections.established(link);
        sessions.heardOf(now, link.sessionId, link.timeoutMillis);
    }

    private void reject(ClientConnection link, String reason) {
        output.send(link, ConnectResponse.expired(link.hasReadOnly));
        connections.close(link, reason);
    }
}
