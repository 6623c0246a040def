package io.matriarch.core.request.connection;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.core.request.ClientStats;
import io.matriarch.core.request.acl.ClientIdentities;
import io.matriarch.core.request.flow.ConnectionOutput;
import io.matriarch.core.request.flow.RequestBacklog;
import io.matriarch.core.request.keeper.KeeperClientDetector;
import io.matriarch.core.request.read.LinearizableReads;
import io.matriarch.core.request.read.ReadWork;
import io.matriarch.core.session.SessionPasswords;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import org.jspecify.annotations.Nullable;

/**
 * One client connection. It owns only its life cycle: the phase and the terms of its session. All other state is in parts, each of which is
 * private to the class that decides about it. The connection carries the parts so that a request finds them without a lookup.
 *
 * <p>The host's estimate of the heap use of a connection includes these objects. Measure it again when adding a part.
 */
public final class ClientConnection {
    private enum Phase {
        /** No connect request has been answered or forwarded yet. */
        CONNECTING,
        /** A new session was requested, and the leases from before a restore have yet to run out. */
        WAITING_FOR_LEASES,
        /** The session is being created. */
        CREATING,
        /** Waiting for the leader to confirm that the session may resume here. */
        REVALIDATING,
        /** Requests are accepted. */
        ESTABLISHED,
        /** closeSession was received. Later requests are ignored. */
        CLOSING,
        CLOSED
    }

    private final LinkId id;
    private final String address;
    private final ClientIdentities identities;
    private final RequestQueue requests;
    private final ConnectionOutput output;
    private final ConnectionTraffic traffic;
    private final ConnectionTimeouts.Timers timers;
    private final LinearizableReads linearizableReads;
    private final ReadWork.Sequence readSequence = new ReadWork.Sequence();

    // Created on first use, because many connections never need them.
    private @Nullable KeeperClientDetector keeperDetector;
    private WatchClaims.@Nullable Claim watchClaim;
    private WriterReports.@Nullable LastReport writerReport;

    private Phase phase = Phase.CONNECTING;
    private long sessionId;
    private int timeoutMillis;

    /** Whether the connect request had the optional read-only field, which the response must then have too. */
    private boolean hasReadOnlyField;

    private boolean isReadOnly;
    private boolean mayHaveMoved;

    ClientConnection(Now now, Event.ClientLinkUp client, RequestBacklog backlog, boolean hasLinearizableReads) {
        this.id = client.link();
        this.address = client.address();
        this.identities = new ClientIdentities(address, client.identities(), client.issuedSeconds());
        this.requests = new RequestQueue(id, backlog);
        this.output = new ConnectionOutput(id);
        this.traffic = new ConnectionTraffic(now);
        this.timers = new ConnectionTimeouts.Timers(now);
        this.linearizableReads = new LinearizableReads(hasLinearizableReads);
    }

    // --- transitions ---------------------------------------------------------------------------------------------

    /** Fixes the terms of the session from a valid connect request (CLIENT-3.2). */
    void negotiate(ConnectRequest request, ClientServiceConfig config, boolean isServerReadOnly) {
        hasReadOnlyField = request.hasReadOnly();
        isReadOnly = isServerReadOnly;
        timeoutMillis = Math.max(
                config.minSessionTimeoutMillis(), Math.min(config.maxSessionTimeoutMillis(), request.timeoutMillis()));
    }

    /** Names the session that the handshake creates or resumes. */
    void bind(long session) {
        sessionId = session;
    }

    void awaitLeases() {
        phase = Phase.WAITING_FOR_LEASES;
    }

    void awaitCreation() {
        phase = Phase.CREATING;
    }

    void awaitRevalidation() {
        phase = Phase.REVALIDATING;
    }

    /** Completes the handshake, and returns its response. */
    ConnectResponse establish(Now now, SessionPasswords passwords) {
        phase = Phase.ESTABLISHED;
        timers.heard(now);
        timers.startWaiting(now);
        return new ConnectResponse(timeoutMillis, sessionId, passwords.of(sessionId), hasReadOnlyField, isReadOnly);
    }

    ConnectResponse expiredResponse() {
        return ConnectResponse.expired(hasReadOnlyField);
    }

    /** Records that the session has written through another connection. Only the current leader knows which of the two is valid. */
    public void sessionWroteElsewhere() {
        mayHaveMoved = true;
    }

    /** Ignores all later requests. The queued ones are still answered. */
    public void beginClosing() {
        phase = Phase.CLOSING;
    }

    void close() {
        phase = Phase.CLOSED;
        requests.close();
    }

    // --- state ---------------------------------------------------------------------------------------------------

    public boolean isConnecting() {
        return phase == Phase.CONNECTING;
    }

    boolean isWaitingForLeases() {
        return phase == Phase.WAITING_FOR_LEASES;
    }

    public boolean isEstablished() {
        return phase == Phase.ESTABLISHED;
    }

    public boolean isClosing() {
        return phase == Phase.CLOSING;
    }

    public boolean isOpen() {
        return phase != Phase.CLOSED;
    }

    boolean hasSession() {
        return phase == Phase.ESTABLISHED || phase == Phase.CLOSING;
    }

    /** Whether only the current leader can complete the handshake, or knows if this is still the session's connection. */
    public boolean dependsOnCurrentLeader() {
        return phase == Phase.WAITING_FOR_LEASES
                || phase == Phase.CREATING
                || phase == Phase.REVALIDATING
                || mayHaveMoved;
    }

    /** Whether the connection was accepted in read-only mode. It is closed when the quorum returns. */
    public boolean isReadOnly() {
        return isReadOnly;
    }

    public long sessionId() {
        return sessionId;
    }

    public int timeoutMillis() {
        return timeoutMillis;
    }

    /** Whether output or reads wait for the send window, so that further requests must be held. */
    public boolean isOutputBlocked() {
        return output.isBlocked() || requests.hasPostponedReads();
    }

    /** Whether the connection waits only for other clients, so that its pings are answered out of order. */
    public boolean isHeldBack() {
        return (requests.isWaitingForTurn() || output.isWaitingForOthers())
                && !output.unread().isAwaited();
    }

    /** Whether the current or last request is a setWatches. */
    boolean isRestoringWatches() {
        return requests.hasSetWatchesInProgress() || traffic.wasLastSetWatches();
    }

    ClientStats.Link stats() {
        return traffic.stats(this);
    }

    // --- parts ---------------------------------------------------------------------------------------------------

    public LinkId id() {
        return id;
    }

    public String address() {
        return address;
    }

    public ClientIdentities identities() {
        return identities;
    }

    public RequestQueue requests() {
        return requests;
    }

    public ConnectionOutput output() {
        return output;
    }

    public ConnectionTraffic traffic() {
        return traffic;
    }

    public ConnectionTimeouts.Timers timers() {
        return timers;
    }

    public LinearizableReads linearizableReads() {
        return linearizableReads;
    }

    public ReadWork.Sequence readSequence() {
        return readSequence;
    }

    public KeeperClientDetector keeperDetector() {
        if (keeperDetector == null) {
            keeperDetector = new KeeperClientDetector();
        }
        return keeperDetector;
    }

    WatchClaims.Claim watchClaim() {
        if (watchClaim == null) {
            watchClaim = new WatchClaims.Claim();
        }
        return watchClaim;
    }

    WriterReports.LastReport writerReport() {
        if (writerReport == null) {
            writerReport = new WriterReports.LastReport();
        }
        return writerReport;
    }
}
