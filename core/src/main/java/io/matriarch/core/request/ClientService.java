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
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.WatchEvent;
import io.matriarch.wire.quorum.SessionTouch;
import io.matriarch.wire.txn.Txn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The clients of one server: their links, handshakes, requests, watches and answers. It lives as long as the server,
 * whatever role that has; who leads reaches it as {@link #serve} and {@link #suspend}.
 *
 * <p>The order on one link (CLIENT-16): writes are passed on as they come; a read is answered from the tree at once
 * unless something of this link before it is unanswered, and then in its turn. Replies leave strictly in the order of
 * requests, but for auth, which is answered when it is read. Events of a transaction leave before the reply to it.
 *
 * <p>Deviation: when the leader is lost, Apache closes every client link. Here a link stays unless a handshake on it was
 * passed on. What it sends is held, unanswered, until this server serves again or a third of the session timeout has
 * passed; then it is closed so that the client, which gives up after two thirds, can go elsewhere in time. This is safe
 * because nothing is answered or passed on meanwhile, events keep coming in order as missed transactions are applied, and
 * a link whose session turns out to have written through another server or to have ended is closed.
 *
 * <p>What was passed on and has no outcome is in doubt until another server leads: then it has become one of the missed
 * transactions and is answered, or never will, since what a new leader's history lacks is lost for good, and is passed on
 * again. The same leader may still have it under way, even in the next epoch, so at that one such a link is closed (ADR 5).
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
    private final Identification identification;
    private final RequestPipeline pipeline;
    private final FrameIntake intake;
    private final ClientSessions sessions;
    private final TransactionOutcomes outcomes;
    private final OverdueLinks overdue;
    private final ClientMemory memory;
    private final OrphanedWrites orphans = new OrphanedWrites();
    private final ClientConnections connections;
    private final Serving serving = new Serving();

    /** Who may have under way what was passed on before this server stopped to serve; null if nobody has. */
    private @Nullable Upstream lost;

    /** Does not serve yet. */
    public ClientService(ClientServiceConfig config, Database database, EffectSink out) {
        this.config = config;
        this.out = out;
        this.watches = new WatchTable(this::fired);
        this.access = config.znodes().access();
        this.audit = new AuditTrail(config.isAudited(), watches, out);
        this.backlog = new RequestBacklog(config.bounds(), out);
        this.window = new SendWindow(config.bounds(), out);
        this.output = new ClientOutput(out, window);
        this.sessions = new ClientSessions(config, database, out);
        this.connections = new ClientConnections(watches, orphans, backlog, window, out);
        this.overdue = new OverdueLinks(config, serving, connections, sessions, window, out);
        this.memory = new ClientMemory(database, connections, watches, window, out);
        this.handshakes = new Handshakes(serving, connections, sessions, config, database, orphans, output);
        this.identification = new Identification(config.authentication(), connections, out, output);
        this.pipeline = new RequestPipeline(
                access, serving, connections, sessions, database, watches, audit, identification, backlog, output);
        this.intake = new FrameIntake(serving, connections, handshakes, pipeline, backlog, window);
        this.outcomes = new TransactionOutcomes(serving, connections, sessions, orphans, handshakes, pipeline);
        database.tell(new Changes());
    }

    // --- links ---------------------------------------------------------------------------------------------------

    /** Takes what comes from a client, or concerns only it. */
    public void take(Now now, Event.OfClient event) {
        if (event instanceof Event.ClientFrame received) {
            clientFrame(now, received.link(), received.frame());
        } else if (event instanceof Event.ClientLinkUp client) {
            clientUp(now, client);
        } else if (event instanceof Event.ProofJudged judged) {
            proofJudged(now, judged);
        } else if (event instanceof Event.SessionEndRequested wish) {
            sessions.end(wish.sessionId(), connections, serving.upstream());
        }
    }

    /** A client connected. */
    public void clientUp(Now now, Event.ClientLinkUp client) {
        if (connections.all().isEmpty()) {
            overdue.pause(now);
        }
        ClientConnection link = new ClientConnection(client, now);
        link.readsFresh = sessions.rules().isAlwaysFresh();
        connections.add(link);
    }

    /** A client sent a frame. Frames of links that were closed here are ignored. */
    public void clientFrame(Now now, LinkId id, Bytes frame) {
        ClientConnection link = connections.get(id);
        if (link == null || link.phase == ClientConnection.Phase.CLOSING) {
            return;
        }
        output.received(link, now);
        noteEndOfLease(now);
        if (link.phase == ClientConnection.Phase.ESTABLISHED) {
            // At once: what it sent may have to wait for long.
            sessions.heardOf(now, link.sessionId, link.timeoutMillis);
        }
        intake.take(now, link, frame);
        memory.enforce(now);
    }

    /** The host looked at what a client said to prove who it is. */
    private void proofJudged(Now now, Event.ProofJudged judged) {
        ClientConnection link = connections.get(judged.link());
        if (link != null) {
            identification.judged(now, link, judged);
            intake.takeHeld(now, link);
        }
    }

    /** A link ended. Says whether it was a client's. */
    public boolean linkDown(Now now, LinkId id) {
        ClientConnection link = connections.get(id);
        if (link == null) {
            return false;
        }
        connections.remove(link);
        intake.sendToWaiting(now);
        return true;
    }

    /** A client took what it was sent until the host was last asked. Says whether the link was a client's. */
    public boolean linkWritable(Now now, LinkId id) {
        ClientConnection link = connections.get(id);
        if (link == null) {
            return false;
        }
        window.taken(link);
        sessions.heardOf(now, link);
        intake.takeHeld(now, link);
        intake.sendToWaiting(now);
        memory.enforce(now);
        return true;
    }

    // --- serving -------------------------------------------------------------------------------------------------

    /**
     * This server serves from now on, with everything applied that it must know: held handshakes and requests proceed in
     * order, behind what is passed on again.
     */
    public void serve(Now now, Upstream through) {
        if (serving.hasQuorum()) {
            suspend(now, "the leader changed");
        }
        endReadOnly("the quorum is available again");
        serving.through(through);
        boolean isInDoubt = lost != null && through.mayYetPropose(lost);
        sessions.local().startClocks(now);
        for (ClientConnection link : connections.copy()) {
            if (link.phase == ClientConnection.Phase.ESTABLISHED && !sessions.isKnown(link.sessionId)) {
                connections.close(link, "session 0x" + Long.toHexString(link.sessionId) + " ended");
            } else if (link.hasWriteUnderWay() && (isInDoubt || (lost != null && pipeline.isGivenUp(now, link)))) {
                connections.close(link, "the outcome of its last request is unknown");
            }
        }
        if (!isInDoubt) {
            orphans.clear();
        }
        for (ClientConnection link : connections.copy()) {
            pipeline.repeat(link);
            intake.takeHeld(now, link);
        }
    }

    /** This server does not serve any more: its links are held. What was passed on is in doubt. */
    public void suspend(Now now, String reason) {
        stop(now, reason, serving.upstream());
    }

    /**
     * The same where the leader has told that it will never propose what it has not: that is passed on again when this
     * server serves, and its links stay.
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
            boolean isInHandshake =
                    link.phase == ClientConnection.Phase.CREATING || link.phase == ClientConnection.Phase.REVALIDATING;
            if (isInHandshake || !pipeline.isRepeatable(link)) {
                connections.close(link, reason);
            } else {
                link.heldSinceNanos = now.nanos();
            }
        }
        pipeline.forgetSyncs();
        handshakes.clear();
    }

    /**
     * A leader may answer up to {@code untilNanos}, exclusive; Long.MAX_VALUE for as long as it leads. Beyond, frames wait
     * like those of a server that does not serve, and are taken when the end is moved; what was passed on before is
     * answered when its outcome comes, which proves that the leader led.
     */
    public void serveUntil(Now now, long untilNanos) {
        if (serving.extendLease(now, untilNanos)) {
            intake.takeAllHeld(now);
        }
    }

    private void noteEndOfLease(Now now) {
        if (serving.hasLeaseJustEnded(now)) {
            connections.all().forEach(link -> link.heldSinceNanos = now.nanos());
        }
    }

    /**
     * There is no quorum: from now on this server serves those clients that allow it, from the tree as it is, and refuses
     * what would change it (CLIENT-19). Links that wait for a quorum go on waiting.
     */
    public void serveReadOnly(Now now) {
        if (serving.hasQuorum()) {
            throw new IllegalStateException("a server that has a quorum cannot enter read-only mode");
        }
        serving.readOnly(true);
        sessions.local().startClocks(now);
        out.trace(new TraceEvent.ReadOnlyChanged(true));
        intake.takeAllHeld(now);
    }

    /** Closes the links served since {@link #serveReadOnly}; the sessions granted meanwhile end. */
    public void endReadOnly(String reason) {
        if (!serving.isReadOnly()) {
            return;
        }
        serving.readOnly(false);
        sessions.local().stopClocks();
        out.trace(new TraceEvent.ReadOnlyChanged(false));
        sessions.local().endReadOnly();
        for (ClientConnection link : connections.copy()) {
            if (link.isReadOnly) {
                connections.close(link, reason);
            }
        }
    }

    /** Whether this server serves, with a quorum behind it. */
    public boolean isServing() {
        return serving.hasQuorum();
    }

    /** Whether this server serves without a quorum, for reading. */
    public boolean isReadOnly() {
        return serving.isReadOnly();
    }

    /** Which sessions this server grants. */
    public SessionRules sessionRules() {
        return sessions.rules();
    }

    /** What operators decide about znodes. */
    public ZnodeConfig znodes() {
        return config.znodes();
    }

    /** Whether only this server knows the session. */
    public boolean isLocal(long sessionId) {
        return sessions.isLocal(sessionId);
    }

    // --- sessions ------------------------------------------------------------------------------------------------

    /** The session goes on at an observer that this server serves: its link here, if it has one, is closed. */
    public void moved(long sessionId) {
        connections.closeOf(sessionId, null, "server");
    }

    /** The leader answered {@link Upstream#revalidate}. */
    public void revalidated(Now now, long sessionId, boolean isValid) {
        intake.takeHeldIfOpen(now, handshakes.revalidated(now, sessionId, isValid));
    }

    /** The sessions heard of since the last call, with their timeouts; they must not expire now. */
    public List<SessionTouch> touches() {
        return sessions.touches();
    }

    /** The same, with the times; either method leaves nothing for the other. */
    public List<SessionActivity> heardOf() {
        return sessions.heardOf();
    }

    /** Withholds what the client may not read (CLIENT-13.4). */
    private void fired(LinkId id, WatchEvent event, List<Acl> acl, long zxid) {
        ClientConnection link = connections.get(id);
        if (link != null && access.permitsReading(acl, link.identities)) {
            output.send(link, Reply.notification(zxid, event));
        }
    }

    // --- outcomes ------------------------------------------------------------------------------------------------

    /**
     * A committed transaction fires watches, and answers the write or the handshake it came from. Also while not serving, for
     * what a learner missed.
     */
    private final class Changes implements Database.Listener {
        @Override
        public TreeListener changes() {
            return audit.changes();
        }

        @Override
        public void applied(Now now, Txn txn, TxnResult result) {
            audit.applied(txn, result);
            intake.takeHeldIfOpen(now, outcomes.of(now, txn, result));
            memory.enforce(now);
        }

        /**
         * Watches may have missed events, so every link with a session is closed; links that wait for their handshake stay.
         */
        @Override
        public void replaced(Now now) {
            for (ClientConnection link : connections.copy()) {
                if (link.phase != ClientConnection.Phase.CONNECTING) {
                    connections.close(link, "the database was replaced by a snapshot");
                }
            }
            pipeline.forgetSyncs();
            orphans.clear();
            handshakes.clear();
            sessions.treeReplaced();
        }
    }

    /** The oldest sync without outcome has one: everything it must reflect is applied. */
    public void synced(Now now) {
        intake.takeHeldIfOpen(now, pipeline.synced(now));
    }

    // --- time ----------------------------------------------------------------------------------------------------

    /** When {@link #tick} must be called next; Long.MAX_VALUE if there is nothing to watch over. */
    public long deadlineNanos() {
        return Math.min(
                handshakes.deadlineNanos(),
                Math.min(overdue.deadlineNanos(), sessions.local().deadlineNanos()));
    }

    /** Closes the links that have waited, or been silent, for too long, and ends local sessions whose time is over. */
    public void tick(Now now) {
        for (long expired : sessions.local().expire(now)) {
            sessions.closed(expired, "expired");
            ClientConnection link = connections.of(expired);
            if (link != null) {
                connections.close(link, "session 0x" + Long.toHexString(expired) + " expired");
            }
        }
        handshakes.tick(now);
        if (overdue.isDue(now)) {
            noteEndOfLease(now);
            overdue.close(now);
            memory.enforce(now);
            intake.sendToWaiting(now);
        }
    }

    // --- figures -------------------------------------------------------------------------------------------------

    /** What operators are told. */
    public ClientFigures figures() {
        return new ClientFigures(connections, sessions, watches, output, backlog);
    }
}
