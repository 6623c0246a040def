package io.matriarch.core.request.connection;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.core.request.connection.RefusalLog.Cause;
import io.matriarch.core.request.keeper.KeeperHandshakes;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.core.session.SessionSecrets;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.text.Hex;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Establishes the session of each connection while this server is serving (CLIENT-3.2). Creating a global session takes a transaction.
 * Resuming one takes its password and the leader's confirmation. Local sessions are handled by this server alone.
 */
public final class Handshakes {
    private final ServingState serving;
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final BlockedSessions blocked;
    private final ClientServiceConfig config;
    private final SessionSecrets secrets;
    private final Database database;
    private final OrphanedWrites orphans;
    private final ClientOutput output;

    private final DeferredSessions deferred = new DeferredSessions();

    /** Connections whose session is being created, by session id. */
    private final Map<Long, ClientConnection> creating = new HashMap<>();

    /** Connections that wait for the leader to revalidate their session, in request order. Includes closed connections. */
    private final Map<Long, ArrayDeque<ClientConnection>> revalidating = new HashMap<>();

    private long releaseNanos = Long.MAX_VALUE;

    public Handshakes(
            ServingState serving,
            ClientConnections connections,
            ClientSessions sessions,
            BlockedSessions blocked,
            ClientServiceConfig config,
            SessionSecrets secrets,
            Database database,
            OrphanedWrites orphans,
            ClientOutput output) {
        this.serving = serving;
        this.connections = connections;
        this.sessions = sessions;
        this.blocked = blocked;
        this.config = config;
        this.secrets = secrets;
        this.database = database;
        this.orphans = orphans;
        this.output = output;
    }

    /** Discards the pending handshakes, because their responses will never arrive. */
    public void clear() {
        deferred.clear();
        creating.clear();
        revalidating.clear();
    }

    /** Handles the first frame of a connection. */
    public void begin(Now now, ClientConnection link, Bytes frame) {
        String refusal = KeeperHandshakes.refusal(frame);
        if (refusal != null) {
            connections.refuse(now, link, Cause.KEEPER_FRAMING, refusal);
            return;
        }
        ConnectRequest request;
        try {
            request = ConnectRequest.decode(frame);
        } catch (MalformedException malformed) {
            connections.refuse(now, link, Cause.MALFORMED, "malformed connect request: " + malformed.getMessage());
            return;
        }
        if (serving.isReadOnly() && !request.readOnly()) {
            connections.refuse(
                    now, link, Cause.NO_QUORUM, "there is no quorum, and the client does not allow read-only mode");
            return;
        }
        long lastApplied = database.tree().lastApplied().value();
        if (request.lastZxidSeen() > lastApplied) {
            connections.refuse(
                    now,
                    link,
                    Cause.AHEAD,
                    "it has seen zxid " + Hex.of(request.lastZxidSeen()) + ", but this server is at "
                            + Hex.of(lastApplied));
            return;
        }
        link.negotiate(request, config, serving.isReadOnly());
        if (request.sessionId() == 0) {
            open(now, link);
        } else if (serving.isReadOnly() && !sessions.isLocal(request.sessionId())) {
            // Without a quorum it is unknown whether the session is alive, so do not report it as expired.
            connections.refuse(
                    now, link, Cause.NO_QUORUM, "there is no quorum to resume session " + Hex.of(request.sessionId()));
        } else {
            verify(now, link, request.sessionId(), request.passwd());
        }
    }

    /** Deviation: ZooKeeper closes the session's current connection before it checks the password (CLIENT-23). */
    private void verify(Now now, ClientConnection link, long sessionId, @Nullable Bytes password) {
        SessionPasswords.Match match = secrets.passwords().verify(sessionId, password);
        if (match == SessionPasswords.Match.VALID) {
            link.bind(sessionId);
            deferred.resumed(now);
            resume(now, link);
            return;
        }
        String reason = "wrong session password for " + Hex.of(sessionId) + " from "
                + AccessControl.of(config.znodes()).describe(link.identities().list());
        if (match == SessionPasswords.Match.FOREIGN && database.tree().hasSession(sessionId)) {
            // The secrets are changing. Without a response, the client keeps its session and tries the next server.
            connections.refuse(now, link, Cause.FOREIGN_PASSWORD, reason);
        } else {
            reject(now, link, Cause.WRONG_PASSWORD, reason);
        }
    }

    /** Starts a new session. During a lease wait the connection is held, so that the client does not back off. */
    private void open(Now now, ClientConnection link) {
        if (!serving.isReadOnly() && LeaseWait.isInProgress(database.tree())) {
            link.awaitLeases();
        } else if (serving.isReadOnly() || sessions.rules().hasLocal()) {
            openLocal(now, link);
        } else {
            link.awaitCreation();
            if (!deferred.mustWait(now, link)) {
                create(now, link);
            }
        }
    }

    /** Schedules {@link #releaseAfterLeaseWait}. No request may be submitted while a transaction is being applied. */
    public void leaseWaitEnded(Now now) {
        releaseNanos = now.nanos();
    }

    /** Continues the handshakes that a lease wait has held, if it has just ended, and returns their connections. */
    public List<ClientConnection> releaseAfterLeaseWait(Now now) {
        if (!now.isAtOrAfter(releaseNanos)) {
            return List.of();
        }
        releaseNanos = Long.MAX_VALUE;
        List<ClientConnection> held = connections.all().stream()
                .filter(ClientConnection::isWaitingForLeases)
                .toList();
        held.forEach(link -> open(now, link));
        return held;
    }

    /** Returns the time of the next {@link #tick}, or Long.MAX_VALUE if no session creation is deferred. */
    public long deadlineNanos() {
        return Math.min(deferred.deadlineNanos(), releaseNanos);
    }

    /** Creates the deferred sessions that are now due. */
    public void tick(Now now) {
        ClientConnection link = deferred.next(now);
        while (link != null) {
            if (link.isOpen()) {
                create(now, link);
            }
            link = deferred.next(now);
        }
    }

    private void create(Now now, ClientConnection link) {
        link.bind(sessions.newId(now));
        creating.put(link.sessionId(), link);
        Bytes body = new Request.CreateSession(link.timeoutMillis()).encode();
        serving.upstream()
                .submit(new WriteRequest(
                        link.sessionId(),
                        0,
                        OpCode.CREATE_SESSION,
                        body,
                        link.identities().list()));
    }

    /**
     * Opens a local session. Deviation: since 3.7, a read-only ZooKeeper server cannot create sessions unless local sessions are enabled,
     * and sends the client no valid response (CLIENT-19).
     */
    private void openLocal(Now now, ClientConnection link) {
        if (!sessions.local().hasRoom()) {
            connections.refuse(
                    now,
                    link,
                    Cause.LOCAL_SESSIONS,
                    "this server has reached its limit of " + sessions.local().count() + " local sessions");
            return;
        }
        link.bind(sessions.newId(now));
        sessions.local().open(now, link.sessionId(), link.timeoutMillis(), link.isReadOnly());
        sessions.opened(link.sessionId(), link.timeoutMillis());
        accept(now, link);
    }

    /**
     * Resumes a session. A local session with orphaned writes is also revalidated. The leader does not know that session, but its response
     * arrives after the outcomes of those writes.
     */
    private void resume(Now now, ClientConnection link) {
        if (blocked.refuses(link)) {
            return;
        }
        connections.closeOf(link.sessionId(), link, "connection");
        boolean isInDoubt = !serving.isReadOnly() && orphans.has(link.sessionId());
        if (sessions.isLocal(link.sessionId()) && !isInDoubt) {
            accept(now, link);
        } else {
            revalidate(link);
        }
    }

    private void revalidate(ClientConnection link) {
        link.awaitRevalidation();
        revalidating
                .computeIfAbsent(link.sessionId(), session -> new ArrayDeque<>(2))
                .add(link);
        serving.upstream().revalidate(link.sessionId(), link.timeoutMillis());
    }

    /** Completes a handshake after its createSession was applied. Returns the connection, or null if it is no longer open. */
    public @Nullable ClientConnection created(Now now, long sessionId) {
        ClientConnection link = creating.remove(sessionId);
        if (link == null || !link.isOpen()) {
            return null;
        }
        sessions.opened(sessionId, link.timeoutMillis());
        accept(now, link);
        return link;
    }

    /** Handles an error transaction for a session that has no established connection. */
    public void creationFailed(long sessionId) {
        ClientConnection link = creating.remove(sessionId);
        if (link != null && link.isOpen()) {
            connections.close(link, "the session could not be created");
        }
    }

    /** Handles the leader's response to a revalidation. Returns the connection, or null if it is closed or the session has expired. */
    public @Nullable ClientConnection revalidated(Now now, long sessionId, boolean isValid) {
        ArrayDeque<ClientConnection> waiting = revalidating.get(sessionId);
        if (waiting == null) {
            return null;
        }
        ClientConnection link = waiting.poll();
        if (waiting.isEmpty()) {
            revalidating.remove(sessionId);
        }
        if (serving.upstream().revalidatesBehindWrites()) {
            orphans.forget(sessionId);
        }
        if (!link.isOpen() || blocked.refuses(link)) {
            return null;
        }
        if (isValid || sessions.isLocal(sessionId)) {
            accept(now, link);
            return link;
        }
        reject(now, link, Cause.EXPIRED, "session " + Hex.of(sessionId) + " has expired or was closed");
        return null;
    }

    private void accept(Now now, ClientConnection link) {
        output.send(link, link.establish(now, secrets.passwords()));
        connections.closeOf(link.sessionId(), link, "connection");
        connections.established(link);
        sessions.recordActivity(now, link.sessionId(), link.timeoutMillis());
    }

    private void reject(Now now, ClientConnection link, Cause cause, String reason) {
        output.send(link, link.expiredResponse());
        connections.refuse(now, link, cause, reason);
    }
}
