package io.matriarch.core.request.service;

import io.matriarch.core.database.Database;
import io.matriarch.core.database.OverloadLog;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.BlockedSession;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.core.request.SessionActivity;
import io.matriarch.core.request.Upstream;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.request.acl.AccessControl;
import io.matriarch.core.request.connection.BlockedSessions;
import io.matriarch.core.request.connection.ClientAuthenticator;
import io.matriarch.core.request.connection.ClientConnection;
import io.matriarch.core.request.connection.ClientConnections;
import io.matriarch.core.request.connection.ClientMemory;
import io.matriarch.core.request.connection.ClientOutput;
import io.matriarch.core.request.connection.ClientSessions;
import io.matriarch.core.request.connection.ConnectionMetrics;
import io.matriarch.core.request.connection.ConnectionTimeouts;
import io.matriarch.core.request.connection.Evictions;
import io.matriarch.core.request.connection.Handshakes;
import io.matriarch.core.request.connection.OrphanedWrites;
import io.matriarch.core.request.connection.RequestAdmission;
import io.matriarch.core.request.connection.Revocations;
import io.matriarch.core.request.connection.ServingState;
import io.matriarch.core.request.connection.WriterReports;
import io.matriarch.core.request.flow.OutputMemory;
import io.matriarch.core.request.flow.RequestBacklog;
import io.matriarch.core.request.flow.RequestThrottle;
import io.matriarch.core.request.flow.SendWindow;
import io.matriarch.core.request.keeper.KeeperService;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.session.SessionSecrets;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.WatchEvent;
import io.matriarch.wire.quorum.SessionTouch;
import java.util.List;

/**
 * Serves the clients of one server: connections, handshakes, requests, watches and responses. It lives as long as the server, across role
 * changes. The current role starts and stops it with {@link #serve} and {@link #suspend}.
 *
 * <p>Ordering on one connection (CLIENT-16): writes are forwarded as they arrive. A read is answered from the tree immediately, unless an
 * earlier request on the connection is outstanding. Replies are sent strictly in request order, except that an auth request is answered as
 * soon as it is read. The watch events of a transaction are sent before its reply.
 *
 * <p>This class builds the parts and delegates to one of four entry points, by the source of the input:
 *
 * <ul>
 *   <li>{@link ConnectionEvents}: the host. A frame continues through {@link FrameIntake} and {@link RequestPipeline}.
 *   <li>{@link UpstreamEvents}: applied transactions and the leader's responses.
 *   <li>{@link ServingTransitions}: the current role.
 *   <li>{@link ServiceTimer}: time.
 * </ul>
 */
public final class ClientService {
    private final ConnectionEvents events;
    private final UpstreamEvents upstreamEvents;
    private final ServingTransitions transitions;
    private final ServiceTimer timer;

    private final ClientServiceConfig config;
    private final Database database;
    private final ServingState serving = new ServingState();
    private final ClientConnections connections;
    private final ClientSessions sessions;
    private final BlockedSessions blocked;
    private final ClientOutput output;
    private final AccessControl access;
    private final KeeperService keeper;
    private final SessionSecrets secrets;
    private final ClientServiceMetrics metrics;

    /** Creates a service that is not serving yet. */
    public ClientService(ClientServiceConfig config, Database database, EffectSink out) {
        this.config = config;
        this.database = database;
        access = AccessControl.of(config.znodes());
        keeper = new KeeperService(config, serving::upstream, out);
        WatchTable watches = new WatchTable(this::fired);

        // Flow control.
        RequestBacklog backlog = new RequestBacklog(config.bounds(), out);
        RequestThrottle throttle = backlog.throttle();
        RequestAdmission admission = new RequestAdmission(database.memory().ledger(), backlog, out);
        OverloadLog overload = database.memory().overload();
        OutputMemory outputMemory = new OutputMemory(database.memory().ledger());
        SendWindow window = new SendWindow(config.bounds(), outputMemory, out);

        // Connections and their sessions.
        OrphanedWrites orphans = new OrphanedWrites();
        output = new ClientOutput(out, window);
        sessions = new ClientSessions(config, database, out);
        connections = new ClientConnections(watches, orphans, admission, window, overload, out);
        blocked = new BlockedSessions(sessions, connections);
        Revocations revocations = new Revocations(access, database, connections, out);
        secrets = new SessionSecrets(config.passwords(), out);
        Handshakes handshakes =
                new Handshakes(serving, connections, sessions, blocked, config, secrets, database, orphans, output);
        ClientAuthenticator authenticator =
                new ClientAuthenticator(config.authentication(), connections, revocations, out, output);
        ConnectionTimeouts timeouts = new ConnectionTimeouts(config, serving, connections, sessions, overload, out);
        Evictions evictions = new Evictions(connections, sessions, serving, watches, window);
        ClientMemory memory = new ClientMemory(database, connections, watches, window, evictions);

        // The path of a request.
        WriterReports writers = new WriterReports(config.reportsWriters(), access, database, out);
        AuditTrail audit = new AuditTrail(config.isAudited(), watches, writers, out);
        RequestForwarder forwarder = new RequestForwarder(serving, sessions, audit);
        Responder responder = new Responder(
                database,
                watches,
                access,
                keeper,
                connections,
                output,
                config.bounds().multiRead());
        RequestPipeline pipeline = new RequestPipeline(
                database,
                serving,
                connections,
                sessions,
                authenticator,
                keeper,
                throttle,
                outputMemory,
                forwarder,
                responder);
        FrameIntake intake = new FrameIntake(serving, connections, handshakes, pipeline, responder, throttle, window);
        DeferredWork deferred = new DeferredWork(window, intake, watches);
        TransactionOutcomes outcomes =
                new TransactionOutcomes(serving, connections, sessions, orphans, handshakes, responder);

        // Entry points.
        events = new ConnectionEvents(
                serving, connections, sessions, blocked, authenticator, timeouts, output, intake, deferred, memory);
        upstreamEvents = new UpstreamEvents(
                database, audit, revocations, outcomes, handshakes, forwarder, responder, intake, outputMemory, memory);
        transitions = new ServingTransitions(
                serving, connections, sessions, handshakes, orphans, keeper, forwarder, intake, memory, out);
        timer = new ServiceTimer(connections, sessions, handshakes, timeouts, intake, deferred, memory, evictions);
        metrics = new ConnectionMetrics(connections, sessions, watches, output, backlog);
        database.setListener(upstreamEvents);
        database.tree().setReleaseListener(outputMemory.shared()::released);
    }

    // --- connections ---------------------------------------------------------------------------------------------

    /** Handles an event that comes from a client or concerns only one client. */
    public void take(Now now, Event.OfClient event) {
        events.take(now, event);
    }

    /** Returns the heap use of the complete requests that the host may deliver without {@link Event.RequestArriving}. */
    public long requestCreditBytes() {
        return connections.admission().creditBytes();
    }

    /** Returns the heap use of the requests that are admitted and not answered. */
    public long requestBytes() {
        return connections.admission().usedBytes();
    }

    /** Handles a new client connection. */
    public void clientUp(Now now, Event.ClientLinkUp client) {
        events.clientUp(now, client);
    }

    /** Handles a frame from a client. Frames on connections that this server has closed are ignored. */
    public void clientFrame(Now now, LinkId id, Bytes frame) {
        events.clientFrame(now, id, frame);
    }

    /** Handles a closed connection. Returns whether it was a client connection. */
    public boolean linkDown(Now now, LinkId id, String reason) {
        return events.linkDown(now, id, reason);
    }

    /** Handles the notification that a client has read the awaited data. Returns whether it was a client connection. */
    public boolean linkWritable(Now now, LinkId id) {
        return events.linkWritable(now, id);
    }

    // --- serving -------------------------------------------------------------------------------------------------

    /**
     * Starts serving. The caller must have applied all required transactions. Unresolved requests are forwarded again first, and then held
     * handshakes and requests proceed in order.
     */
    public void serve(Now now, Upstream through) {
        transitions.serve(now, through);
    }

    /** Stops serving and holds the connections. Forwarded requests are now in doubt. */
    public void suspend(Now now, String reason) {
        transitions.suspend(now, reason);
    }

    /**
     * Stops serving after the leader has promised not to propose any further request. Connections stay open, and their unproposed requests
     * are forwarded again when serving resumes.
     */
    public void handOver(Now now, String reason) {
        transitions.handOver(now, reason);
    }

    /**
     * Sets the end of the leader's lease to {@code untilNanos}, exclusive; Long.MAX_VALUE means no limit. After that time, frames are held
     * until the lease is extended. A request that was already forwarded is still answered, because its outcome proves that the leader had a
     * quorum.
     */
    public void serveUntil(Now now, long untilNanos) {
        transitions.serveUntil(now, untilNanos);
    }

    /**
     * Answers the plain reads and pings of held connections from the current tree, until {@code untilNanos} or {@link #endReadOnly}. The
     * connections are still closed after a third of their session timeout, so that their clients move.
     */
    public void allowHeldReads(Now now, long untilNanos) {
        transitions.allowHeldReads(now, untilNanos);
    }

    /**
     * Enters read-only mode because there is no quorum (CLIENT-19). Clients that allow this mode can read the current tree, and their
     * writes are rejected. Connections that are waiting for a quorum continue to wait.
     */
    public void serveReadOnly(Now now) {
        transitions.serveReadOnly(now);
    }

    /** Stops all reads without a quorum, and closes the connections and sessions accepted since {@link #serveReadOnly}. */
    public void endReadOnly(String reason) {
        transitions.endReadOnly(reason);
    }

    /** Whether this server is in read-only mode. */
    public boolean isReadOnly() {
        return serving.isReadOnly();
    }

    // --- sessions ------------------------------------------------------------------------------------------------

    /** Whether the session is local to this server. */
    public boolean isLocal(long sessionId) {
        return sessions.isLocal(sessionId);
    }

    /** Returns this server's last contact with the client of a session that a test has blocked. */
    public BlockedSession.Contact contactSinceBlock(long sessionId) {
        return blocked.contact(sessionId);
    }

    /** Closes the session's connection, if any, because the session has moved to an observer that this server serves. */
    public void moved(long sessionId) {
        connections.closeOf(sessionId, null, "server");
    }

    /** Returns the sessions that were active since the last call, with their timeouts, so that the leader can extend them. */
    public List<SessionTouch> touches() {
        return sessions.touches();
    }

    /** Like {@link #touches}, but includes the time of each session's last activity. Both methods drain the same list. */
    public List<SessionActivity> drainActivity() {
        return sessions.drainActivity();
    }

    // --- outcomes ------------------------------------------------------------------------------------------------

    /** Completes the oldest pending sync. Every transaction that it must reflect has been applied. */
    public void synced(Now now) {
        upstreamEvents.synced(now);
    }

    /** Handles the leader's response to {@link Upstream#revalidate}. */
    public void revalidated(Now now, long sessionId, boolean isValid) {
        upstreamEvents.revalidated(now, sessionId, isValid);
    }

    /** Sends a watch event, unless the client lacks READ permission (CLIENT-13.4). */
    private void fired(LinkId id, WatchEvent event, List<Acl> acl, long zxid) {
        ClientConnection link = connections.get(id);
        if (link != null
                && access.permitsReading(
                        access.policyOf(database.tree()),
                        event.path(),
                        acl,
                        link.identities().list())) {
            output.send(link, Reply.notification(zxid, event));
            if (zxid > 0) {
                link.requests().notified(event);
            }
        }
    }

    // --- time ----------------------------------------------------------------------------------------------------

    /** Returns the time of the next {@link #tick}, or Long.MAX_VALUE if no timeout is pending. */
    public long deadlineNanos() {
        return timer.deadlineNanos();
    }

    /** Closes connections that have timed out, expires local sessions, and continues deferred work. */
    public void tick(Now now) {
        timer.tick(now);
    }

    // --- settings and metrics ------------------------------------------------------------------------------------

    /** Returns the session settings. */
    public SessionRules sessionRules() {
        return sessions.rules();
    }

    /** Returns the znode settings. */
    public ZnodeConfig znodes() {
        return config.znodes();
    }

    /** Returns the state of ClickHouse Keeper's extensions. */
    public KeeperService keeper() {
        return keeper;
    }

    /** Returns the secrets for session passwords. */
    public SessionSecrets secrets() {
        return secrets;
    }

    /** Returns the metrics of this service. */
    public ClientServiceMetrics metrics() {
        return metrics;
    }
}
