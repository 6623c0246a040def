package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.sim.history.ClientHistory;
import io.matriarch.sim.history.HistoryChecker;
import io.matriarch.sim.history.HistoryReport;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.text.Hex;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks the replies that clients receive against the delivered history, and records the client history. */
public final class ClientChecks {
    private final DeliveredHistory history;
    private final ReplyRules rules;
    private final Map<Long, Integer> homes;
    private final ClientHistory seen = new ClientHistory();
    private int sent;
    private long acknowledgedWrites;

    /** {@code homes} maps each local session to the server that created it. */
    ClientChecks(DeliveredHistory history, Map<Long, Integer> homes, boolean mayUpgrade, int maxTxnBytes) {
        this.history = history;
        this.homes = homes;
        this.rules = new ReplyRules(history, homes.keySet(), mayUpgrade, maxTxnBytes);
    }

    /** Records a request. For a read that relies on a sync, {@code sync} is the sync sent directly before it. */
    public Operation sent(int client, long sessionId, int xid, Request request, long nanos, @Nullable Operation sync) {
        Operation operation = new Operation(client, sessionId, xid, request, nanos, sync, history.last());
        seen.sent(operation);
        sent++;
        return operation;
    }

    /** Records a request from a client with linearizable reads. Each read is checked as if it followed a sync. */
    public Operation sentFresh(int client, long sessionId, int xid, Request request, long nanos) {
        boolean isRead = !ReplyRules.isWrite(request) && !(request instanceof Request.Sync);
        Operation sync = isRead
                ? new Operation(client, sessionId, xid, new Request.Sync("/"), nanos, null, history.last())
                : null;
        return sent(client, sessionId, xid, request, nanos, sync);
    }

    /** Records that the ensemble has ZooKeeper servers, under which Keeper's writes are rejected. */
    public void allowRejectedKeeperWrites() {
        rules.mayLackKeeper();
    }

    /** Records that this session restarts its xids at 1 on each connection, as kazoo does. */
    public void reusesXids(long sessionId) {
        history.reusesXids(sessionId);
    }

    /** Returns an empty set of watches for a new connection. */
    public ConnectionWatches watches(int client) {
        seen.connected(client);
        return new ConnectionWatches(client, history, seen);
    }

    /** Checks the reply to the oldest pending request. {@code lastZxidSeen} is the highest zxid that the client saw before it. */
    public void replied(Operation operation, Reply reply, long nanos, long lastZxidSeen, ConnectionWatches watches) {
        seen.replied(operation, reply, nanos);
        require(
                reply.xid() == operation.xid(),
                Invariant.CLIENT_ORDER,
                () -> operation + " is the oldest pending request, but the reply has xid " + reply.xid());
        require(
                reply.zxid() >= lastZxidSeen,
                Invariant.CLIENT_ORDER,
                () -> operation + " gets a reply at " + Zxids.show(reply.zxid()) + " after this client saw "
                        + Zxids.show(lastZxidSeen));
        watches.replied(operation, reply);
        rules.check(operation, reply);
        if (reply.err() == 0 && ReplyRules.isWrite(operation.request())) {
            acknowledgedWrites++;
        }
    }

    /** Returns the violation for a reply that has no pending request. */
    public InvariantViolation unasked(int client, int xid) {
        return new InvariantViolation(
                Invariant.CLIENT_ORDER, "client " + client + " gets a reply to " + xid + " but has no pending request");
    }

    /** Returns the violation for a reply that cannot be decoded for its request. */
    public InvariantViolation malformed(Operation operation, boolean isReadOnly, Exception cause) {
        return new InvariantViolation(
                isReadOnly ? Invariant.READ_ONLY : Invariant.CORRECT_REPLY,
                operation + " gets a malformed reply: " + cause.getMessage(),
                cause);
    }

    /** Records a request to a read-only server. */
    public Operation sentReadOnly(int client, long sessionId, int xid, Request request, long nanos) {
        return new Operation(client, sessionId, xid, request, nanos, null, 0);
    }

    /** Checks that a read-only server replies in order and acknowledges no write. Read results are not checked. */
    public void repliedReadOnly(Operation operation, Reply reply, long lastZxidSeen) {
        require(
                reply.xid() == operation.xid() && reply.zxid() >= lastZxidSeen,
                Invariant.CLIENT_ORDER,
                () -> operation + " gets an out-of-order reply: " + reply);
        boolean isRefusable = ReplyRules.isWrite(operation.request()) || operation.request() instanceof Request.Sync;
        boolean isRefused = reply.err() == ErrorCode.NOT_READ_ONLY;
        require(
                isRefused == (isRefusable && !(operation.request() instanceof Request.CloseSession)),
                Invariant.READ_ONLY,
                () -> operation + " gets the reply " + reply + " from a read-only server");
    }

    /**
     * Checks a session that a server reports as expired. A leader must have proposed to close it (CLIENT-3.2), or it must be a local
     * session.
     * @param isGlobal whether the client knows that the session is global, because it owned an ephemeral znode
     */
    public void refused(long sessionId, boolean isGlobal) {
        require(
                history.isClosing(sessionId) || (homes.containsKey(sessionId) && !isGlobal),
                Invariant.SESSION_ANSWER,
                () -> "session " + Hex.of(sessionId) + " is rejected although it was not closed");
    }

    /** Runs the checks that need the complete client history. */
    public void atEnd() {
        HistoryReport report = new HistoryChecker(seen).check();
        if (!report.violations().isEmpty()) {
            throw new InvariantViolation(
                    Invariant.CLIENT_HISTORY, report.violations().get(0).toString());
        }
    }

    public LimitRules limits() {
        return rules.limits();
    }

    /** Returns whether this is a global session that has not been closed. */
    public boolean isOpen(long sessionId) {
        return history.tree().openSessions().contains(sessionId);
    }

    public long acknowledgedWrites() {
        return acknowledgedWrites;
    }

    /** Returns the number of requests sent. */
    public int operations() {
        return sent;
    }
}
