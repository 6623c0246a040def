package io.matriarch.sim.client;

import static java.util.Objects.requireNonNull;

import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.sim.check.ClientChecks;
import io.matriarch.sim.check.ConnectionWatches;
import io.matriarch.sim.check.Operation;
import io.matriarch.sim.net.SendBuffer;
import io.matriarch.sim.net.Stream;
import io.matriarch.sim.net.StreamEnd;
import io.matriarch.sim.net.VirtualNetwork;
import io.matriarch.sim.time.EventHeap;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Id;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.client.WatchEvent;
import io.matriarch.wire.text.Hex;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A simulated client. It keeps its session across connections to different servers and opens a new session when the old one expires. It
 * sends the requests of its {@link Workload}, one at a time or pipelined.
 */
public final class SimClient {
    /** The network node id of the first client. Further clients have consecutive ids. */
    public static final int FIRST = 1001;

    private static final long MILLI = 1_000_000;
    private static final int MAX_BULK_IN_FLIGHT = 12;
    private static final Bytes NO_PASSWORD = Bytes.wrap(new byte[ConnectResponse.PASSWORD_BYTES]);

    /** The servers that a client can connect to. */
    public interface Servers {
        /** Returns the number of servers. Server ids start at 1. */
        int count();

        VirtualNetwork.Acceptor clientPort(int sid);
    }

    /** One connection, from the connect attempt until it closes. */
    private final class Connection implements VirtualNetwork.Dialler, StreamEnd {
        final ConnectionWatches watches = checks.watches(id);
        final ArrayDeque<Operation> unanswered = new ArrayDeque<>();

        @Nullable
        Stream stream;

        @Nullable
        SendBuffer output;

        List<Id> identities = List.of();
        boolean isEstablished;
        /** Whether the server is read-only. Its session and watches are valid only on this connection. */
        boolean isReadOnly;

        long lastHeardNanos = heap.nowNanos();
        long lastSentNanos = heap.nowNanos();

        @Override
        public @Nullable StreamEnd connected(Stream up) {
            if (connection != this) {
                return null;
            }
            stream = up;
            output = new SendBuffer(up, 0);
            lastHeardNanos = heap.nowNanos();
            boolean isNew = sessionId == 0;
            up.send(
                    0,
                    new ConnectRequest(
                                    0,
                                    lastZxidSeen,
                                    timeoutMillis,
                                    sessionId,
                                    isNew ? NO_PASSWORD : password,
                                    true,
                                    habits.allowsReadOnly())
                            .encode());
            return this;
        }

        @Override
        public void failed(String reason) {
            ended(this);
        }

        @Override
        public void closed(String reason) {
            ended(this);
        }

        @Override
        public void received(Object message) {
            if (connection != this || message instanceof SendBuffer.Part) {
                return;
            }
            lastHeardNanos = heap.nowNanos();
            if (isEstablished) {
                frame(this, (Bytes) message);
            } else {
                handshake(this, ConnectResponse.decode((Bytes) message));
            }
        }

        void send(int xid, Request request) {
            lastSentNanos = heap.nowNanos();
            requireNonNull(output).send(new ClientRequest(xid, request.opcode(), request.encode()).encode());
        }

        void close() {
            if (stream != null) {
                stream.close(0, "client closed");
            }
        }
    }

    private final int id;
    private final EventHeap heap;
    private final VirtualNetwork network;
    private final Servers servers;
    private final ClientChecks checks;
    private final RandomSource random;
    private final Workload workload;
    private final @Nullable KeeperWorkload keeper;
    private final AccessWorkload access;
    private final boolean isAmongOurs;
    private final int timeoutMillis;
    private final ClientBehavior habits;
    private final Map<String, Integer> versions = new HashMap<>();

    private long sessionId;
    /** Whether the session is known to be global, because it has owned an ephemeral znode. */
    private boolean isGlobal;

    private Bytes password = NO_PASSWORD;
    private boolean hasAskedToClose;
    private long lostSessionId;
    private long lastZxidSeen;
    private int nextXid = 1;
    private int serverSid;
    private @Nullable Connection connection;
    private @Nullable ConnectionWatches oldWatches;
    private boolean isActive = true;
    private boolean isSilent;
    /** The server to which the client connects next, or 0 for a random one. */
    private int nextSid;

    private int failedSid;

    private long readsUntilNanos;
    private boolean readsWithSyncs;
    /** Replaces the other workloads; null for an ordinary client. */
    private @Nullable BulkWorkload bulk;

    private boolean isCleaningUp;
    private boolean hasLeft;

    /** Creates a client with random behavior. {@code node} is its id in the network. */
    public SimClient(
            int node,
            EventHeap heap,
            VirtualNetwork network,
            Servers servers,
            ClientChecks checks,
            RandomSource random,
            int timeoutMillis,
            boolean mayAllowReadOnly,
            ZnodeConfig znodes,
            boolean isAmongOurs) {
        this.id = node;
        this.heap = heap;
        this.network = network;
        this.servers = servers;
        this.checks = checks;
        this.random = random;
        this.workload = new Workload(node, random.fork("workload"), znodes.grantsTtl());
        this.keeper = znodes.hasKeeper() ? new KeeperWorkload(random.fork("keeper"), workload.isReader()) : null;
        this.access = new AccessWorkload(random.fork("access"), workload.isReader());
        this.isAmongOurs = isAmongOurs;
        if (!isAmongOurs) {
            checks.allowRejectedKeeperWrites();
        }
        this.timeoutMillis = timeoutMillis;
        this.habits = ClientBehavior.draw(random, mayAllowReadOnly, isAmongOurs);
    }

    public int node() {
        return id;
    }

    /** Returns the last session that expired without a close request, or 0 if there is none. */
    public long lostSessionId() {
        return lostSessionId;
    }

    /** Returns the server that the client is connected or connecting to, or 0 if there is none. */
    public int server() {
        return connection == null ? 0 : serverSid;
    }

    /** Connects and sends requests until {@link #quiesce}. */
    public void start() {
        reconnectAfter(random.between(0, 50 * MILLI));
        tick();
        think();
    }

    /** Connects as a client that sends only in a {@link #burst}, and that waits for responses without a timeout until {@link #cleanUp}. */
    public void start(BulkWorkload requests) {
        bulk = requests;
        reconnectAfter(random.between(0, 50 * MILLI));
        tick();
    }

    /** Deletes the znodes of the bulk workload, now and on each further connection. */
    public void cleanUp() {
        isCleaningUp = true;
        Connection on = connection;
        if (on != null && on.isEstablished) {
            openBulk(on);
        }
    }

    private void openBulk(Connection on) {
        if (bulk != null) {
            (isCleaningUp ? bulk.cleanUp() : bulk.opening()).forEach(request -> send(on, request, null));
        }
    }

    /** Disconnects for the rest of the run. */
    public void leave() {
        hasLeft = true;
        disconnect();
    }

    /** Returns the session if {@code stream} is this client's connection and certainly has a persistent watch; otherwise 0. */
    public long sessionWatchingOn(Stream stream) {
        Connection on = connection;
        boolean isWatching = on != null
                && on.stream == stream
                && on.watches.persistent().isWatching()
                && on.unanswered.stream().noneMatch(operation -> operation.request() instanceof Request.RemoveWatches);
        return isWatching ? sessionId : 0;
    }

    /** Describes the events up to {@code zxid} that an idle client has not received. */
    public List<String> outstandingEvents(long zxid) {
        return isIdle() ? requireNonNull(connection).watches.outstanding(zxid) : List.of();
    }

    /** Stops sending requests, except for pings. */
    public void quiesce() {
        isActive = false;
    }

    /** Disconnects and stays away for the given time. */
    public void vanish(long nanos) {
        isSilent = true;
        disconnect();
        heap.after(nanos, () -> {
            isSilent = false;
            reconnectAfter(0);
        });
    }

    /** Disconnects and connects to a random server. */
    public void reconnect() {
        disconnect();
        reconnectAfter(random.between(0, 20 * MILLI));
    }

    /** Connects to server {@code sid}, unless the client is connected to it. */
    public void moveTo(int sid) {
        if (server() != sid) {
            nextSid = sid;
            reconnect();
        }
    }

    /** Sends no writes for the given time. */
    public void onlyRead(long nanos, boolean hasSyncs) {
        readsUntilNanos = heap.nowNanos() + nanos;
        readsWithSyncs = hasSyncs;
    }

    /** Sends this many requests at once, whatever the client's pipeline depth. */
    public void burst(int requests) {
        Connection on = connection;
        for (int i = 0; i < requests && isActive && on != null && on.isEstablished; i++) {
            sendNext(on);
        }
    }

    /** Returns whether the client is connected and has no request in flight. */
    public boolean isIdle() {
        return connection != null && connection.isEstablished && connection.unanswered.isEmpty();
    }

    // --- connections -------------------------------------------------------------------------------------------------

    private void reconnectAfter(long nanos) {
        heap.after(nanos, () -> {
            if (connection == null && !isSilent && !hasLeft) {
                int drawn = 1 + random.below(servers.count());
                // Like ZooKeeper's client, do not try a server again directly after it has granted no session.
                int sid = nextSid > 0 ? nextSid : drawn == failedSid ? drawn % servers.count() + 1 : drawn;
                nextSid = 0;
                serverSid = sid;
                connection = new Connection();
                network.dial(id, sid, servers.clientPort(sid), connection);
            }
        });
    }

    private void disconnect() {
        Connection old = connection;
        if (old != null) {
            old.close();
            ended(old);
        }
    }

    private void ended(Connection old) {
        if (connection != old) {
            return;
        }
        failedSid = old.isEstablished ? 0 : serverSid;
        connection = null;
        if (old.isEstablished && !old.isReadOnly) {
            oldWatches = old.watches;
        } else if (habits.allowsReadOnly() && random.hits(0.2)) {
            // Act like an application that creates a new handle, because the old session cannot be resumed without a
            // quorum.
            forgetSession();
        }
        if (!isSilent) {
            reconnectAfter(random.between(1, 100) * MILLI);
        }
    }

    private void handshake(Connection on, ConnectResponse response) {
        if (response.timeoutMillis() <= 0) {
            checks.refused(sessionId, isGlobal);
            lostSessionId = hasAskedToClose ? lostSessionId : sessionId;
            forgetSession();
            disconnect();
            return;
        }
        if (response.readOnly()) {
            // Like ZooKeeper's client, do not keep a read-only session for other servers.
            on.isEstablished = true;
            on.isReadOnly = true;
            fill();
            return;
        }
        boolean isResumed = response.sessionId() == sessionId;
        isGlobal = isResumed && isGlobal;
        sessionId = response.sessionId();
        password = response.passwd();
        on.isEstablished = true;
        if (habits.reusesXids()) {
            nextXid = 1;
            checks.reusesXids(sessionId);
        }
        if (habits.readsFresh()) {
            on.send(Reply.XID_AUTH, ClientBehavior.FRESH_READS);
        }
        if (access.authenticates(true)) {
            authenticate(on);
        }
        ConnectionWatches old = oldWatches;
        oldWatches = null;
        if (isResumed && old != null && random.hits(0.8)) {
            List<String> persistent = old.persistent().persistentPaths();
            List<String> recursive = old.persistent().recursivePaths();
            Request.SetWatches again = new Request.SetWatches(
                    lastZxidSeen,
                    old.dataPaths(),
                    old.existPaths(),
                    old.childPaths(),
                    persistent,
                    recursive,
                    !persistent.isEmpty() || !recursive.isEmpty());
            on.watches.claim(old, lastZxidSeen);
            send(on, again, null);
        }
        openBulk(on);
        fill();
    }

    private void authenticate(Connection on) {
        AccessWorkload.User user = access.user();
        on.send(Reply.XID_AUTH, user.auth());
        Set<Id> identities = new LinkedHashSet<>(on.identities);
        identities.add(user.id());
        on.identities = List.copyOf(identities);
        on.watches.persistent().authenticated(on.identities);
    }

    /** Returns whether this client only reads. */
    public boolean isReader() {
        return workload.isReader() || heap.nowNanos() < readsUntilNanos;
    }

    private void forgetSession() {
        sessionId = 0;
        hasAskedToClose = false;
        password = NO_PASSWORD;
        oldWatches = null;
    }

    /** Pings when idle, and drops a connection that has been silent for two thirds of the session timeout (CLIENT-3.4). */
    private void tick() {
        Connection on = connection;
        long now = heap.nowNanos();
        boolean hasTimeout = bulk == null || isCleaningUp || (on != null && !on.isEstablished);
        if (on != null && hasTimeout && now - on.lastHeardNanos > timeoutMillis * MILLI * 2 / 3) {
            disconnect();
        } else if (on != null && on.isEstablished && now - on.lastSentNanos > timeoutMillis * MILLI / 4) {
            on.send(Reply.XID_PING, new Request.Ping());
        }
        heap.after(timeoutMillis * MILLI / 10, this::tick);
    }

    // --- requests ----------------------------------------------------------------------------------------------------

    private void think() {
        fill();
        heap.after(random.exponential(habits.thinkNanos()), this::think);
    }

    private void fill() {
        Connection on = bulk == null ? connection : null;
        while (isActive && on != null && on.isEstablished && on.unanswered.size() < habits.pipelineDepth()) {
            sendNext(on);
            if (random.hits(0.7)) {
                return;
            }
        }
    }

    private void sendNext(Connection on) {
        Operation before = null;
        for (Request request : nextRequests(on)) {
            before = send(on, request, before);
        }
    }

    /** ZooKeeper servers accept simulated clients only in read-only mode, and do not know Keeper's operations. */
    private List<Request> nextRequests(Connection on) {
        if (bulk != null) {
            return on.unanswered.size() < MAX_BULK_IN_FLIGHT ? List.of(bulk.next()) : List.of();
        }
        if (heap.nowNanos() < readsUntilNanos) {
            return workload.nextRead(readsWithSyncs);
        }
        if (!on.isReadOnly && access.isNext()) {
            if (access.authenticates(false)) {
                authenticate(on);
            }
            return List.of(access.next());
        }
        return keeper != null && (isAmongOurs || !on.isReadOnly) && keeper.isNext()
                ? List.of(keeper.next())
                : workload.next(key -> versions.getOrDefault(key, 0));
    }

    private Operation send(Connection on, Request request, @Nullable Operation sync) {
        hasAskedToClose |= request instanceof Request.CloseSession;
        int xid = nextXid++;
        if (on.isReadOnly) {
            Operation operation = checks.sentReadOnly(id, sessionId, xid, request, heap.nowNanos());
            on.unanswered.addLast(operation);
            on.send(xid, request);
            return operation;
        }
        boolean isOfWatches = request instanceof Request.SetWatches
                || request instanceof Request.AddWatch
                || request instanceof Request.RemoveWatches;
        boolean isBehindOwn = habits.readsFresh() && sync == null && !isOfWatches;
        Operation operation = isBehindOwn
                ? checks.sentFresh(id, sessionId, xid, request, heap.nowNanos())
                : checks.sent(id, sessionId, xid, request, heap.nowNanos(), sync);
        operation.sentAs(on.identities);
        on.unanswered.addLast(operation);
        on.send(xid, request);
        return operation;
    }

    private void frame(Connection on, Bytes frame) {
        int xid = new JuteReader(frame).readInt();
        if (xid == Reply.XID_WATCH) {
            Reply notification = Reply.decode(0, frame);
            on.watches.event(notification.zxid(), (WatchEvent) requireNonNull(notification.body()));
            return;
        }
        if (xid == Reply.XID_PING || xid == Reply.XID_AUTH) {
            return;
        }
        Operation operation = on.unanswered.pollFirst();
        if (operation == null) {
            throw checks.unasked(id, xid);
        }
        Reply reply;
        try {
            reply = Reply.decode(operation.request().opcode(), frame);
        } catch (MalformedException e) {
            throw checks.malformed(operation, on.isReadOnly, e);
        }
        if (on.isReadOnly) {
            checks.repliedReadOnly(operation, reply, lastZxidSeen);
            lastZxidSeen = Math.max(lastZxidSeen, reply.zxid());
            return;
        }
        checks.replied(operation, reply, heap.nowNanos(), lastZxidSeen, on.watches);
        lastZxidSeen = Math.max(lastZxidSeen, reply.zxid());
        learn(operation.request(), reply);
        if (operation.request() instanceof Request.CloseSession && reply.err() == ErrorCode.OK) {
            forgetSession();
            disconnect();
        }
    }

    private void learn(Request request, Reply reply) {
        if (request instanceof Request.GetData get && reply.body() instanceof Response.Data found) {
            versions.put(get.path(), found.stat().version());
        } else if (request instanceof Request.SetData set && reply.body() instanceof Response.StatOnly found) {
            versions.put(set.path(), found.stat().version());
        } else if (request instanceof Request.Create create && reply.err() == ErrorCode.OK) {
            versions.put(create.path(), 0);
            if (reply.body() instanceof Response.Created created) {
                workload.created(created.path());
            }
            if (bulk != null) {
                bulk.created();
            }
            isGlobal |= create.opcode() == OpCode.CREATE && (create.flags() & 1) != 0;
        } else if (bulk != null
                && request instanceof Request.Delete
                && (reply.err() == ErrorCode.OK || reply.err() == ErrorCode.NO_NODE)) {
            bulk.deleted(request);
        }
    }

    @Override
    public String toString() {
        Connection on = connection;
        return "client " + id + " session " + Hex.of(sessionId)
                + (on == null
                        ? " not connected"
                        : on.isEstablished ? " connected, " + on.unanswered.size() + " unanswered" : " connecting");
    }
}
