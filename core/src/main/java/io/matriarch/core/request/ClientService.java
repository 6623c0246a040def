package io.matriarch.core.request;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.core.tree.TxnResult;
import io.matriarch.core.watch.WatchTable;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.KeeperRequest;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.WatchEvent;
import io.matriarch.wire.quorum.SessionTouch;
import io.matriarch.wire.txn.Txn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Serves the clients of one server: connections, handshakes, requests, watches and responses. It lives as long as the server, across role
 * changes. The current role starts and stops it with {@link #serve} and {@link #suspend}.
 *
 * <p>Ordering on one connection (CLIENT-16): writes are forwarded as they arrive. A read is answered from the tree immediately, unless an
 * earlier request on the connection is outstanding. Replies are sent strictly in request order, except that an auth request is answered as
 * soon as it is read. The watch events of a transaction are sent before its reply.
 *
 * <p>Deviation: ZooKeeper closes every client connection when it loses the leader. Matriarch keeps a connection open unless its handshake
 * was forwarded. Incoming requests are held until this server serves again. After a third of the session timeout the connection is closed,
 * so that the client, which gives up after two thirds, has time to move to another server. This is safe for three reasons. No request is
 * answered or forwarded in the meantime. Watch events stay in order as missed transactions are applied. A connection is closed if its
 * session turns out to have ended or to have written through another server.
 *
 * <p>A forwarded request without an outcome is in doubt until a different server becomes leader. At that point it is either among the
 * missed transactions and is answered, or it is forwarded again. The retry is safe because a proposal missing from a new leader's history
 * can never be committed. The previous leader may still have the request in flight, even in its next epoch, so the connection is closed if
 * that server leads again (ADR 5).
 */
public final class ClientService {
    private final ClientServiceConfig config;
    private final EffectSink out;
    private final WatchTable watches;
    private final AccessControl access;
    private final AuditTrail audit;
    private final RequestBacklog backlog;
    private final SendWindow window;
    private final ClientOutput output;
    private final Handshakes handshakes;
    private final ClientAuthenticator identification;
    private final RequestPipeline pipeline;
    private final FrameIntake intake;
    private final ClientSessions sessions;
    private final BlockedSessions blocked;
    private final TransactionOutcomes outcomes;
    private final ConnectionTimeouts overdue;
    private final ClientMemory memory;
    private final Evictions evictions;
    private final Database database;
    private final DeferredWork deferred;
    private final OrphanedWrites orphans = new OrphanedWrites();
    private final ClientConnections connections;
    private final KeeperService keeper;
    private final ServingState serving = new ServingState();

    /** The upstream that may still have requests in flight from before this server stopped serving; null if there is none. */
    private @Nullable Upstream lost;

    /** Creates a service that is not serving yet. */
    public ClientService(ClientServiceConfig config, Database database, EffectSink out) {
        this.config = config;
        this.database = database;
        this.out = out;
        this.watches = new WatchTable(this::fired);
        this.access = config.znodes().access();
        this.audit = new AuditTrail(
                config.isAudited(), watches, new WriterReports(config.reportsWriters(), access, database, out), out);
        this.backlog = new RequestBacklog(config.bounds(), out);
        this.window = new SendWindow(
                config.bounds(), new OutputMemory(database.memory().ledger()), out);
        this.output = new ClientOutput(out, window);
        this.sessions = new ClientSessions(config, database, out);
        this.connections = new ClientConnections(watches, orphans, backlog, window, out);
        this.overdue = new ConnectionTimeouts(config, serving, connections, sessions);
        this.evictions = new Evictions(connections, sessions, serving, watches, window);
        this.memory = new ClientMemory(database, connections, watches, window, evictions);
        this.blocked = new BlockedSessions(sessions, connections);
        this.handshakes = new Handshakes(serving, connections, sessions, blocked, config, database, orphans, output);
        this.keeper = new KeeperService(config, serving::upstream, out);
        this.identification = new ClientAuthenticator(config.authentication(), connections, out, output);
        this.pipeline = new RequestPipeline(
                access,
                serving,
                connections,
                sessions,
                database,
                watches,
                audit,
                identification,
                backlog,
                output,
                keeper);
        this.intake = new FrameIntake(serving, connections, handshakes, pipeline, backlog.throttle(), window);
        this.outcomes = new TransactionOutcomes(serving, connections, sessions, orphans, handshakes, pipeline);
        this.deferred = new DeferredWork(window, intake, watches);
        database.setListener(new Changes());
        database.tree().setReleaseListener(window.memory().shared()::released);
    }

    // --- connections ---------------------------------------------------------------------------------------------

    /** Handles an event that comes from a client or concerns only one client. */
    public void take(Now now, Event.OfClient event) {
        if (event instanceof Event.ClientFrame received) {
            clientFrame(now, received.link(), received.frame());
        } else if (event instanceof Event.ClientLinkUp client) {
            clientUp(now, client);
        } else if (event instanceof Event.ProofJudged judged) {
            proofJudged(now, judged);
        } else if (event instanceof Event.SessionEndRequested request) {
            sessions.end(request.sessionId(), "an operator", connections, serving.upstream());
        } else if (event instanceof Event.SessionBlocked block) {
            blocked.block(block.sessionId());
        } else if (event instanceof Event.ClientEvicted evicted && connections.get(evicted.link()) != null) {
            evictions.closedByHost(now, connections.get(evicted.link()));
        } else if (event instanceof Event.ClientStalled stalled) {
            memory.stalled(now, stalled);
        } else if (event instanceof Event.ClientDelayed delayed) {
            delayed(now, connections.get(delayed.link()));
        }
    }

    /** Keeps a session alive while the host does not read its requests. */
    private void delayed(Now now, @Nullable ClientConnection link) {
        if (link != null && serving.serves(now, link)) {
            sessions.heardOf(now, link);
        }
    }

    /** Handles a new client connection. */
    public void clientUp(Now now, Event.ClientLinkUp client) {
        if (connections.all().isEmpty()) {
            overdue.pause(now);
        }
        deferred.start(now);
        connections.add(now, client, sessions.rules().hasLinearizableReads());
    }

    /** Handles a frame from a client. Frames on connections that this server has closed are ignored. */
    public void clientFrame(Now now, LinkId id, Bytes frame) {
        ClientConnection link = connections.get(id);
        if (link == null || link.isClosing()) {
            return;
        }
        output.received(link, now);
        noteEndOfLease(now);
        if (link.isEstablished()) {
            // Touch the session now, because the request may be held for a long time.
            sessions.heardOf(now, link.sessionId(), link.timeoutMillis());
        }
        intake.take(now, link, frame);
        memory.enforce(now);
    }

    /** Handles the result of the host's verification of a client's credentials. */
    private void proofJudged(Now now, Event.ProofJudged judged) {
        ClientConnection link = connections.get(judged.link());
        if (link != null) {
            identification.judged(now, link, judged);
            intake.takeHeld(now, link);
            memory.enforce(now);
        }
    }

    /** Handles a closed connection. Returns whether it was a client connection. */
    public boolean linkDown(Now now, LinkId id) {
        ClientConnection link = connections.get(id);
        if (link == null) {
            return false;
        }
        connections.remove(link);
        intake.sendToWaiting(now);
        memory.enforce(now);
        return true;
    }

    /** Handles the notification that a client has read the awaited data. Returns whether it was a client connection. */
    public boolean linkWritable(Now now, LinkId id) {
        ClientConnection link = connections.get(id);
        if (link == null) {
            return false;
        }
        window.taken(link.output());
        sessions.heardOf(now, link);
        intake.takeHeld(now, link);
        intake.sendToWaiting(now);
        memory.enforce(now);
        return true;
    }

    // --- serving -------------------------------------------------------------------------------------------------

    /**
     * Starts serving. The caller must have applied all required transactions. Unresolved requests are forwarded again first, and then held
     * handshakes and requests proceed in order.
     */
    public void serve(Now now, Upstream through) {
        if (serving.hasQuorum()) {
            suspend(now, "the leader changed");
        }
        endReadOnly("the quorum is available again");
        serving.through(through);
        keeper.logChange();
        sessions.local().startClocks(now);
        // A held request would otherwise overtake those of its connection that are not resent yet, and be resent with
        // them.
        intake.runAheadOfHeld(now, () -> resolveRequestsInDoubt(now, through));
        memory.enforce(now);
    }

    /** Closes the connections that cannot continue under the new leader, and forwards the unresolved requests of the others again. */
    private void resolveRequestsInDoubt(Now now, Upstream through) {
        boolean isInDoubt = lost != null && through.mayYetPropose(lost);
        for (ClientConnection link : connections.copy()) {
            if (link.isEstablished() && !sessions.isKnown(link.sessionId())) {
                connections.close(link, "session 0x" + Long.toHexString(link.sessionId()) + " ended");
            } else if (keeper.lacksLeaderSupport() && usesKeeperWrites(link)) {
                connections.close(link, "it uses Keeper's operations, which the new leader does not support");
            } else if (link.requests().hasWriteInFlight()
                    && (isInDoubt || (lost != null && pipeline.mayBeAbandoned(now, link)))) {
                connections.close(link, "the outcome of its last request is unknown");
            }
        }
        if (!isInDoubt) {
            orphans.clear();
        }
        connections.copy().forEach(pipeline::resend);
    }

    private static boolean usesKeeperWrites(ClientConnection link) {
        return link.keeperDetector().isKeeperClient()
                || link.requests().stream()
                        .anyMatch(request -> request.isUnresolved() && KeeperRequest.isExtension(request.request()));
    }

    /** Stops serving and holds the connections. Forwarded requests are now in doubt. */
    public void suspend(Now now, String reason) {
        stop(now, reason, serving.upstream());
    }

    /**
     * Stops serving after the leader has promised not to propose any further request. Connections stay open, and their unproposed requests
     * are forwarded again when serving resumes.
     */
    public void handOver(Now now, String reason) {
        stop(now, reason, null);
    }

    private void stop(Now now, String reason, @Nullable Upstream mayPropose) {
        serving.extendLease(now, Long.MAX_VALUE);
        if (!serving.hasQuorum()) {
            return;
        }
        serving.through(null);
        lost = mayPropose;
        sessions.local().stopClocks();
        for (ClientConnection link : connections.copy()) {
            if (link.dependsOnCurrentLeader() || !pipeline.canResend(link)) {
                connections.close(link, reason);
            } else {
                link.timers().startHolding(now);
            }
        }
        pipeline.forgetSyncs();
        handshakes.clear();
    }

    /**
     * Sets the end of the leader's lease to {@code untilNanos}, exclusive; Long.MAX_VALUE means no limit. After that time, frames are held
     * until the lease is extended. A request that was already forwarded is still answered, because its outcome proves that the leader had a
     * quorum.
     */
    public void serveUntil(Now now, long untilNanos) {
        if (serving.extendLease(now, untilNanos)) {
            intake.takeAllHeld(now);
            memory.enforce(now);
        }
    }

    private void noteEndOfLease(Now now) {
        if (serving.hasLeaseJustEnded(now)) {
            connections.all().forEach(link -> link.timers().startHolding(now));
        }
    }

    /**
     * Enters read-only mode because there is no quorum (CLIENT-19). Clients that allow this mode can read the current tree, and their
     * writes are rejected. Connections that are waiting for a quorum continue to wait.
     */
    public void serveReadOnly(Now now) {
        if (serving.hasQuorum()) {
            throw new IllegalStateException("a server that has a quorum cannot enter read-only mode");
        }
        serving.readOnly(true);
        sessions.local().startClocks(now);
        out.trace(new TraceEvent.ReadOnlyChanged(true));
        intake.takeAllHeld(now);
        memory.enforce(now);
    }

    /** Leaves read-only mode. Closes the connections and sessions accepted since {@link #serveReadOnly}. */
    public void endReadOnly(String reason) {
        if (!serving.isReadOnly()) {
            return;
        }
        serving.readOnly(false);
        sessions.local().stopClocks();
        out.trace(new TraceEvent.ReadOnlyChanged(false));
        sessions.local().endReadOnly();
        for (ClientConnection link : connections.copy()) {
            if (link.isReadOnly()) {
                connections.close(link, reason);
            }
        }
    }

    /** Whether this server is in read-only mode. */
    public boolean isReadOnly() {
        return serving.isReadOnly();
    }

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

    /** Whether the session is local to this server. */
    public boolean isLocal(long sessionId) {
        return sessions.isLocal(sessionId);
    }

    // --- sessions ------------------------------------------------------------------------------------------------

    /** Returns this server's last contact with the client of a session that a test has blocked. */
    public BlockedSession.Contact contactSinceBlock(long sessionId) {
        return blocked.contact(sessionId);
    }

    /** Closes the session's connection, if any, because the session has moved to an observer that this server serves. */
    public void moved(long sessionId) {
        connections.closeOf(sessionId, null, "server");
    }

    /** Handles the leader's response to {@link Upstream#revalidate}. */
    public void revalidated(Now now, long sessionId, boolean isValid) {
        intake.takeHeldIfOpen(now, handshakes.revalidated(now, sessionId, isValid));
        memory.enforce(now);
    }

    /** Returns the sessions that were active since the last call, with their timeouts, so that the leader can extend them. */
    public List<SessionTouch> touches() {
        return sessions.touches();
    }

    /** Like {@link #touches}, but includes the time of each session's last activity. Both methods drain the same list. */
    public List<SessionActivity> drainActivity() {
        return sessions.heardOf();
    }

    /** Sends a watch event, unless the client lacks READ permission (CLIENT-13.4). */
    private void fired(LinkId id, WatchEvent event, List<Acl> acl, long zxid) {
        ClientConnection link = connections.get(id);
        if (link != null && access.permitsReading(acl, link.identities().list())) {
            output.send(link, Reply.notification(zxid, event));
            if (zxid > 0) {
                link.pendingSetWatches().notified(event);
            }
        }
    }

    // --- outcomes ------------------------------------------------------------------------------------------------

    /**
     * Fires watches for each committed transaction and completes the write or handshake that caused it. This also happens while the server
     * is not serving, when a learner applies missed transactions.
     */
    private final class Changes implements Database.Listener {
        @Override
        public TreeListener changes() {
            return audit.changes();
        }

        @Override
        public void applied(Now now, Txn txn, TxnResult result) {
            window.memory().refresh();
            audit.applied(txn, result);
            intake.takeHeldIfOpen(now, outcomes.of(now, txn, result));
            memory.enforce(now);
        }

        /**
         * Closes every connection with a session, because its watches may have missed events. Connections before the handshake stay open.
         */
        @Override
        public void replaced(Now now) {
            for (ClientConnection link : connections.copy()) {
                if (!link.isConnecting()) {
                    connections.close(link, "the database was replaced by a snapshot");
                }
            }
            pipeline.forgetSyncs();
            orphans.clear();
            handshakes.clear();
            sessions.treeReplaced();
            database.tree().setReleaseListener(window.memory().shared()::released);
        }
    }

    /** Completes the oldest pending sync. Every transaction that it must reflect has been applied. */
    public void synced(Now now) {
        intake.takeHeldIfOpen(now, pipeline.synced(now));
        memory.enforce(now);
    }

    // --- time ----------------------------------------------------------------------------------------------------

    /** Returns the time of the next {@link #tick}, or Long.MAX_VALUE if no timeout is pending. */
    public long deadlineNanos() {
        long work = Math.min(deferred.deadlineNanos(), handshakes.deadlineNanos());
        long limits = Math.min(memory.deadlineNanos(), evictions.deadlineNanos());
        long timeouts = Math.min(overdue.deadlineNanos(), sessions.local().deadlineNanos());
        return Math.min(work, Math.min(limits, timeouts));
    }

    /** Closes connections that have timed out, expires local sessions, and continues deferred work. */
    public void tick(Now now) {
        for (long expired : sessions.local().expire(now)) {
            sessions.closed(expired, "expired");
            ClientConnection link = connections.of(expired);
            if (link != null) {
                connections.close(link, "session 0x" + Long.toHexString(expired) + " expired");
            }
        }
        handshakes.releaseAfterLeaseWait(now).forEach(link -> intake.takeHeldIfOpen(now, link));
        handshakes.tick(now);
        deferred.takeTurn(now);
        boolean isOverdue = overdue.isDue(now);
        if (isOverdue) {
            noteEndOfLease(now);
            overdue.close(now);
            connections.claims().retain(sessions::isKnown);
        }
        if (isOverdue || now.isAtOrAfter(memory.deadlineNanos())) {
            memory.scan(now);
            do {
                intake.sendToWaiting(now);
            } while (memory.makeRoom(now));
        }
        memory.enforce(now);
        evictions.tick(now);
    }

    // --- metrics -------------------------------------------------------------------------------------------------

    /** Returns the metrics of this service. */
    public ClientServiceMetrics metrics() {
        return new ClientServiceMetrics(connections, sessions, watches, output, backlog);
    }
}
