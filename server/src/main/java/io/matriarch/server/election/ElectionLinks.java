package io.matriarch.server.election;

import io.matriarch.core.port.Event;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.InitialMessage;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.RepairMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * Manages the connections between the election ports of this server and its peers (ELECTION-1). This class does no I/O. The host reports
 * events with the monotonic time in nanoseconds, and then executes the {@link LinkCommand}s from {@link #commands} in order.
 *
 * <p>For each pair of servers, the one with the larger id opens the connection. A connection from the smaller id only requests a callback
 * (1.3), so that server connects only while it has no connection and is not waiting for a callback. Nothing here blocks, and each peer has
 * its own connection attempt, backoff and pending notification, so peers never delay each other.
 */
final class ElectionLinks {
    /** The limit on connections that have not completed their handshake. At the limit, the oldest is closed. */
    static final int MAX_UNOPENED = 64;
    /** The same limit for a single remote address. */
    static final int MAX_UNOPENED_PER_ORIGIN = 32;
    /**
     * The time that the server with the smaller id waits for a callback before it repeats the request. It doubles up to the opening
     * timeout, because a request that arrives late closes the connection that an earlier one has brought about.
     */
    static final int CALL_BACK_WAIT_MILLIS = 500;
    /** The backoff after the first failed connection attempt. It doubles up to {@link #MAX_BACK_OFF_MILLIS}, with jitter. */
    static final int MIN_BACK_OFF_MILLIS = 20;

    static final int MAX_BACK_OFF_MILLIS = 200;

    /**
     * While looking, this server reconnects if it has sent a notification and received nothing for this long. After a partition, TCP may
     * not retransmit for minutes (1.3). The timeout doubles up to {@link #MAX_IDLE_TIMEOUT_MILLIS}, because a ZooKeeper peer that is looking in
     * the same round does not respond.
     */
    static final int MIN_IDLE_TIMEOUT_MILLIS = 3000;

    static final int MAX_IDLE_TIMEOUT_MILLIS = 30_000;
    /** The first idle timeout for a Matriarch peer after this server has lost its leader (1.8). */
    static final int FAILOVER_IDLE_TIMEOUT_MILLIS = 1000;

    /** The idle timeout for a server that is not in the configuration. */
    static final int NON_MEMBER_TIMEOUT_MILLIS = 120_000;

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final ServerId self;
    private final long openingTimeoutNanos;
    private final SplittableRandom random;
    private final PeerTable peers;
    private final Map<Long, Connection> connections = new LinkedHashMap<>();
    private List<LinkCommand> commands = new ArrayList<>();
    private boolean isLooking;
    private long lookingSinceNanos;
    private int unopened;
    private long lastConnection;
    private long lastAnonymous;

    /**
     * Creates the state without any connection.
     *
     * @param members the election addresses of all members, at least one each; this server's entry is ignored
     * @param openingTimeoutMillis how long an inbound connection may take to send its handshake
     * @param seed the seed for the jitter
     */
    ElectionLinks(long now, ServerId self, Map<ServerId, List<HostPort>> members, int openingTimeoutMillis, long seed) {
        this.self = self;
        this.openingTimeoutNanos = openingTimeoutMillis * NANOS_PER_MILLI;
        this.random = new SplittableRandom(seed);
        this.peers = new PeerTable(self);
        peers.replaceMembers(now, members);
    }

    /** Removes and returns the pending commands, in order. */
    List<LinkCommand> commands() {
        List<LinkCommand> taken = commands;
        commands = new ArrayList<>();
        return taken;
    }

    /** Returns the earliest time at which {@link #timePassed} has work to do, or Long.MAX_VALUE if there is none. */
    long deadlineNanos() {
        long deadline = Long.MAX_VALUE;
        for (PeerLink peer : peers.all()) {
            if (!peer.isConnectedOrDialling() && hasReasonToDial(peer)) {
                deadline = Math.min(deadline, peer.nextDialNanos);
            } else if (isAwaitingNotification(peer)) {
                deadline = Math.min(deadline, idleDeadlineNanos(peer));
            } else if (peer.live != PeerLink.NONE && !peer.isMember()) {
                deadline = Math.min(deadline, nonMemberDeadlineNanos(peer));
            }
        }
        if (unopened > 0) {
            for (Connection connection : connections.values()) {
                if (connection.peer == null) {
                    return Math.min(deadline, connection.openingDeadlineNanos);
                }
            }
        }
        return deadline;
    }

    // --- requests from the core ------------------------------------------------------------------------------------

    /** Replaces the membership. Existing connections stay open, even to removed members. */
    void members(long now, Map<ServerId, List<HostPort>> members) {
        peers.replaceMembers(now, members);
        timePassed(now);
    }

    /** Sends {@code notification}, replacing any pending one (1.6). Drops it if the recipient is a non-member that is no longer tracked. */
    void send(long now, ServerId to, Notification notification) {
        PeerLink peer = peers.get(to);
        if (peer == null) {
            return;
        }
        peer.pending = notification;
        deliver(peer);
        dialIfDue(now, peer);
    }

    /** While looking, a server keeps a connection to every member, even if it has nothing to send. */
    void looking(long now, boolean looking) {
        if (looking && !isLooking) {
            lookingSinceNanos = now;
            for (PeerLink peer : peers.all()) {
                peer.failures = 0;
                peer.isInFailover = peer.isMatriarch;
                peer.callBackWaitMillis = CALL_BACK_WAIT_MILLIS;
                peer.nextDialNanos = Math.min(peer.nextDialNanos, now);
            }
        }
        isLooking = looking;
        timePassed(now);
    }

    // --- socket and timer events -----------------------------------------------------------------------------------

    /** Closes connections that have timed out, and starts the connection attempts that are due. */
    void timePassed(long now) {
        if (unopened > 0) {
            for (Connection connection : List.copyOf(connections.values())) {
                if (connection.peer == null && now - connection.openingDeadlineNanos >= 0) {
                    drop(connection, "sent no handshake before the deadline");
                }
            }
        }
        for (PeerLink peer : List.copyOf(peers.all())) {
            if (peer.live != PeerLink.NONE && !peer.isMember() && now - nonMemberDeadlineNanos(peer) >= 0) {
                drop(required(peer.live), "a server outside the configuration, idle for too long");
                endUse(peer);
                peer.pending = null;
                peers.removeIfIdleNonMember(peer);
                continue;
            }
            if (isAwaitingNotification(peer) && now - idleDeadlineNanos(peer) >= 0) {
                drop(required(peer.live), "silent for " + peer.idleTimeoutMillis() + " ms during an election");
                endUse(peer);
                peer.timeoutMillis = Math.min(2 * peer.timeoutMillis, MAX_IDLE_TIMEOUT_MILLIS);
                peer.isInFailover = false;
                peer.nextDialNanos = now;
            }
            dialIfDue(now, peer);
        }
    }

    private boolean isAwaitingNotification(PeerLink peer) {
        return isLooking && peer.isMember() && peer.live != PeerLink.NONE && peer.last != null;
    }

    private static long nonMemberDeadlineNanos(PeerLink peer) {
        return peer.heardNanos + NON_MEMBER_TIMEOUT_MILLIS * NANOS_PER_MILLI;
    }

    private long idleDeadlineNanos(PeerLink peer) {
        long since = peer.heardNanos - lookingSinceNanos > 0 ? peer.heardNanos : lookingSinceNanos;
        return since + peer.idleTimeoutMillis() * NANOS_PER_MILLI;
    }

    /**
     * Registers an inbound connection and returns its id.
     *
     * @param origin the remote address
     */
    long accepted(long now, String origin) {
        if (unopenedFrom(origin) >= MAX_UNOPENED_PER_ORIGIN) {
            dropOldestUnopened(origin);
        } else if (unopened >= MAX_UNOPENED) {
            dropOldestUnopened(null);
        }
        Connection connection = new Connection(++lastConnection, origin, null, now + openingTimeoutNanos);
        connections.put(connection.id, connection);
        unopened++;
        return connection.id;
    }

    /** Handles the completed handshake of an inbound connection (1.3). */
    void opened(long now, long id, InitialMessage opening) {
        Connection connection = connections.get(id);
        if (connection == null || connection.peer != null) {
            return;
        }
        ServerId sid = opening.sid();
        if (sid.equals(self)) {
            drop(connection, "connected with this server's own id " + self);
            return;
        }
        if (sid.value() == Long.MAX_VALUE) {
            sid = new ServerId(--lastAnonymous);
        }
        PeerLink peer = peers.getOrAdd(now, sid, connection.origin);
        if (peer == null) {
            drop(connection, "too many servers outside the configuration");
        } else if (sid.compareTo(self) > 0) {
            use(now, connection, peer);
        } else {
            callBack(now, connection, peer, opening.callBackAddresses());
        }
    }

    /** Handles an outbound connection whose TCP handshake is complete. */
    void reached(long id) {
        Connection connection = connections.get(id);
        if (connection != null && connection.peer != null) {
            connection.peer.isReached = true;
        }
    }

    /** Handles an outbound connection that is established and has sent its handshake. */
    void connected(long now, long id) {
        Connection connection = connections.get(id);
        if (connection == null || connection.peer == null) {
            return;
        }
        PeerLink peer = connection.peer;
        peer.dialling = PeerLink.NONE;
        peer.owesCall = false;
        peer.handshakeNanos = now - peer.dialledNanos;
        if (self.compareTo(peer.sid) > 0) {
            beginUse(now, connection, peer);
        } else {
            peer.nextDialNanos = now + peer.callBackWaitMillis * NANOS_PER_MILLI;
            long maxMillis = Math.max(CALL_BACK_WAIT_MILLIS, openingTimeoutNanos / NANOS_PER_MILLI);
            peer.callBackWaitMillis = Math.min(2 * peer.callBackWaitMillis, maxMillis);
            drop(connection, "asked to be called back");
        }
    }

    /** Handles a failed connection attempt. {@code isRefused} means that the host is up but the port is closed. */
    void dialFailed(long now, long id, boolean isRefused) {
        Connection connection = connections.remove(id);
        if (connection == null || connection.peer == null) {
            return;
        }
        PeerLink peer = connection.peer;
        peer.dialling = PeerLink.NONE;
        peer.owesCall = false;
        backOff(now, peer);
        if (isRefused && peer.isMember()) {
            peer.callBackWaitMillis = CALL_BACK_WAIT_MILLIS;
            commands.add(new LinkCommand.Report(new Event.PeerRefused(peer.sid)));
        }
        peers.removeIfIdleNonMember(peer);
    }

    /** Handles a valid notification. */
    void received(long now, long id, Notification notification) {
        Connection connection = connections.get(id);
        if (connection != null && connection.peer != null) {
            connection.hasSpoken = true;
            connection.peer.heardNanos = now;
            connection.peer.timeoutMillis = MIN_IDLE_TIMEOUT_MILLIS;
            connection.peer.callBackWaitMillis = CALL_BACK_WAIT_MILLIS;
            connection.peer.isMatriarch = notification.claim() != null;
            commands.add(new LinkCommand.Report(new Event.NotificationReceived(connection.peer.sid, notification)));
        }
    }

    /** The connection that is in use for {@code sid}; {@link PeerLink#NONE} if there is none. */
    long connectionTo(ServerId sid) {
        PeerLink peer = peers.get(sid);
        return peer == null ? PeerLink.NONE : peer.live;
    }

    /** A repair message arrived. */
    void received(long now, long id, RepairMessage message) {
        Connection connection = connections.get(id);
        if (connection != null && connection.peer != null && connection.peer.isMember()) {
            connection.peer.heardNanos = now;
            commands.add(new LinkCommand.Report(new Event.RepairReceived(connection.peer.sid, message)));
        }
    }

    /** Handles a completed write, and sends the pending notification if there is one. */
    void flushed(long id) {
        Connection connection = connections.get(id);
        if (connection != null && connection.peer != null && connection.peer.live == id) {
            connection.peer.isWriting = false;
            deliver(connection.peer);
        }
    }

    /** Handles a connection that was closed by the peer, by an error, or because of an invalid frame. */
    void lost(long now, long id) {
        Connection connection = connections.remove(id);
        if (connection == null) {
            return;
        }
        PeerLink peer = connection.peer;
        if (peer == null) {
            unopened--;
        } else if (peer.live == id) {
            endUse(peer);
            if (connection.hasSpoken) {
                peer.failures = 0;
                peer.nextDialNanos = now;
            } else {
                // The connection closed before any notification. Back off, or two servers that disagree would reconnect
                // in a loop.
                backOff(now, peer);
            }
            dialIfDue(now, peer);
            peers.removeIfIdleNonMember(peer);
        }
    }

    // --- connections -------------------------------------------------------------------------------------------------

    private void use(long now, Connection connection, PeerLink peer) {
        if (peer.dialling != PeerLink.NONE) {
            drop(required(peer.dialling), "the peer connected first");
            peer.dialling = PeerLink.NONE;
        }
        if (peer.live != PeerLink.NONE) {
            drop(required(peer.live), "replaced by a newer connection");
        }
        unopened--;
        peer.handshakeNanos = now - (connection.openingDeadlineNanos - openingTimeoutNanos);
        connection.peer = peer;
        beginUse(now, connection, peer);
    }

    /**
     * Handles a callback request. A connection attempt that is already in progress counts as the callback (1.3), unless it started while
     * the peer's host was down and is waiting for TCP to retransmit.
     */
    private void callBack(long now, Connection request, PeerLink peer, List<HostPort> addresses) {
        drop(request, "will be called back");
        if (peer.live != PeerLink.NONE) {
            drop(required(peer.live), "the peer asked for a new connection");
            endUse(peer);
        }
        boolean isStalled = !peer.isReached && now - peer.dialledNanos > MAX_BACK_OFF_MILLIS * NANOS_PER_MILLI;
        if (peer.dialling != PeerLink.NONE && !peer.owesCall && isStalled) {
            drop(required(peer.dialling), "the peer is up again");
            peer.dialling = PeerLink.NONE;
        }
        peer.callBackAddresses = addresses;
        peer.owesCall = !addresses.isEmpty() || peer.isMember();
        peer.nextDialNanos = now;
        dialIfDue(now, peer);
        peers.removeIfIdleNonMember(peer);
    }

    private void beginUse(long now, Connection connection, PeerLink peer) {
        peer.live = connection.id;
        peer.heardNanos = now;
        peer.isWriting = false;
        peer.owesCall = false;
        commands.add(new LinkCommand.Report(new Event.ElectionLinkUp(peer.sid)));
        if (peer.pending == null) {
            peer.pending = peer.last;
        }
        deliver(peer);
    }

    private void endUse(PeerLink peer) {
        peer.live = PeerLink.NONE;
        peer.isWriting = false;
        commands.add(new LinkCommand.Report(new Event.ElectionLinkDown(peer.sid)));
    }

    private void deliver(PeerLink peer) {
        Notification notification = peer.pending;
        if (notification != null && peer.live != PeerLink.NONE && !peer.isWriting) {
            peer.isWriting = true;
            peer.last = notification;
            peer.pending = null;
            commands.add(new LinkCommand.Send(peer.live, notification));
        }
    }

    private boolean hasReasonToDial(PeerLink peer) {
        boolean hasReason = peer.pending != null || peer.owesCall || (isLooking && peer.isMember());
        return hasReason && !peer.dialAddresses().isEmpty();
    }

    private void dialIfDue(long now, PeerLink peer) {
        if (peer.isConnectedOrDialling() || !hasReasonToDial(peer) || now - peer.nextDialNanos < 0) {
            return;
        }
        Connection connection = new Connection(++lastConnection, "", peer, Long.MAX_VALUE);
        connections.put(connection.id, connection);
        peer.dialling = connection.id;
        peer.dialledNanos = now;
        peer.isReached = false;
        commands.add(new LinkCommand.Dial(connection.id, peer.sid, peer.dialAddresses()));
    }

    private void backOff(long now, PeerLink peer) {
        int doublings = Math.min(peer.failures++, 10);
        long millis = Math.min((long) MIN_BACK_OFF_MILLIS << doublings, MAX_BACK_OFF_MILLIS);
        peer.nextDialNanos = now + millis * NANOS_PER_MILLI * (75 + random.nextInt(51)) / 100;
    }

    private Connection required(long id) {
        Connection connection = connections.get(id);
        if (connection == null) {
            throw new IllegalStateException("connection " + id + " is not known");
        }
        return connection;
    }

    private void drop(Connection connection, String reason) {
        if (connection.peer == null) {
            unopened--;
        }
        connections.remove(connection.id);
        commands.add(new LinkCommand.Close(connection.id, reason));
    }

    private int unopenedFrom(String origin) {
        int count = 0;
        for (Connection connection : connections.values()) {
            count += connection.peer == null && connection.origin.equals(origin) ? 1 : 0;
        }
        return count;
    }

    private void dropOldestUnopened(@Nullable String origin) {
        for (Connection connection : connections.values()) {
            if (connection.peer == null && (origin == null || connection.origin.equals(origin))) {
                drop(connection, "evicted by a newer connection before its handshake");
                return;
            }
        }
    }
}
