package io.matriarch.sim.apache;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.session.SessionRules;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.quorum.Revalidation;
import io.matriarch.wire.quorum.RevalidationResponse;
import io.matriarch.wire.quorum.SessionTouch;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Generates the requests that a ZooKeeper learner forwards for a synthetic client. They are writes that fail and so change no tree, syncs,
 * and a standalone check, which must not become a transaction (ZAB-D17). Commits and SYNC packets must match the requests in order, because
 * ZooKeeper applies an out-of-order commit but never responds to it (ZAB-13).
 * <p>The leader does not know the client's session. If local sessions are enabled, it must process the writes anyway. If upgrades are
 * allowed, the session becomes global just before the client creates an ephemeral znode (ZAB-12). It is then reported as active until the
 * client closes it or lets it expire.
 */
final class SyntheticClient {
    static final int PAUSE_MILLIS = 150;
    private static final int BURSTS = 6;
    /** The burst before which the session is upgraded to a global session. */
    private static final int UPGRADE = 2;

    private static final int[] BURST = {
        OpCode.DELETE, OpCode.SYNC, OpCode.DELETE, OpCode.CHECK, OpCode.SYNC, OpCode.SYNC, OpCode.DELETE
    };
    private static final int EPHEMERAL = 1;
    private static final int SID_SHIFT = 56;

    private enum Status {
        /** No leader knows the session. */
        UNKNOWN,
        /** The createSession request has been forwarded. */
        GLOBAL,
        /** The client has stopped using the session, or its close was committed. */
        OVER
    }

    /** A pending request. */
    private record Open(int opcode, int cxid) {}

    private final SessionRules rules;
    private final int timeoutMillis;
    private final boolean closes;
    private final long sessionId;
    private final ArrayDeque<Open> open = new ArrayDeque<>();

    private Status status = Status.UNKNOWN;
    /** Whether the close of the session is committed, either on request or by expiry. */
    private boolean isEnded;

    private int bursts;
    private int lastCxid;

    /**
     * Creates the synthetic client.
     * @param nanos the virtual time, which makes the session id unique among the learners of one server
     */
    SyntheticClient(ApacheServer.Setup setup, long nanos) {
        this.rules = setup.sessionRules();
        this.timeoutMillis = setup.sessionTimeoutMillis();
        this.closes = (nanos & 1) == 0;
        this.sessionId = ((long) setup.sid() << SID_SHIFT) | (nanos & ((1L << SID_SHIFT) - 1));
    }

    static boolean isSync(QuorumPacket packet) {
        return packet.type() == PacketType.REQUEST
                && ForwardedRequest.decode(packet.data()).opcode() == OpCode.SYNC;
    }

    // --- requests ----------------------------------------------------------------------------------------------------

    boolean hasMore() {
        return bursts < BURSTS;
    }

    List<QuorumPacket> burst() {
        bursts++;
        List<QuorumPacket> packets = new ArrayList<>(BURST.length);
        if (rules.hasLocal()) {
            packets.add(question());
        }
        if (bursts == UPGRADE && rules.hasLocal() && rules.mayUpgrade()) {
            status = Status.GLOBAL;
            packets.add(request(OpCode.CREATE_SESSION, 0, new Request.CreateSession(timeoutMillis)));
            packets.add(request(OpCode.CREATE, ++lastCxid, creation()));
            packets.add(question());
        }
        for (int opcode : BURST) {
            packets.add(request(opcode, ++lastCxid, ofBurst(opcode)));
        }
        if (bursts == BURSTS && status == Status.GLOBAL) {
            status = Status.OVER;
            if (closes) {
                packets.add(request(OpCode.CLOSE_SESSION, ++lastCxid, new Request.CloseSession()));
            }
        }
        return packets;
    }

    private static Request ofBurst(int opcode) {
        return switch (opcode) {
            case OpCode.SYNC -> new Request.Sync("/");
            case OpCode.CHECK -> new Request.Check("/", -1);
            default -> new Request.Delete("/of-an-apache-client", -1);
        };
    }

    private Request creation() {
        return new Request.Create(
                OpCode.CREATE,
                "/of-apache-client-" + Long.toHexString(sessionId),
                Bytes.EMPTY,
                Acl.OPEN,
                EPHEMERAL,
                Request.Create.NO_TTL);
    }

    private QuorumPacket request(int opcode, int cxid, Request request) {
        open.addLast(new Open(opcode, cxid));
        ForwardedRequest forwarded = new ForwardedRequest(sessionId, cxid, opcode, request.encode());
        return new QuorumPacket(PacketType.REQUEST, -1, forwarded.encode(), List.of());
    }

    /** Builds a REVALIDATE, as if the client had moved from another server. ZooKeeper sends one for any kind of session. */
    private QuorumPacket question() {

        return new QuorumPacket(PacketType.REVALIDATE, -1, new Revalidation(sessionId, timeoutMillis).encode(), null);
    }

    /** Returns the session if it must be reported as active. */
    List<SessionTouch> touches() {
        return status == Status.GLOBAL ? List.of(new SessionTouch(sessionId, timeoutMillis)) : List.of();
    }

    // --- responses ---------------------------------------------------------------------------------------------------

    /** Checks a committed entry. Returns the problem, or null if the entry is correct and in order or belongs to another session. */
    @Nullable
    String committed(LogEntry entry) {
        Txn txn = Txn.decode(entry.payload());
        TxnHeader header = txn.header();
        if (header.clientId() != sessionId) {
            return null;
        }
        if (header.type() == OpCode.CLOSE_SESSION && header.cxid() == 0) {
            status = Status.OVER;
            isEnded = true;
            return null;
        }
        Open head = open.pollFirst();
        if (head == null || head.opcode == OpCode.SYNC || head.cxid != header.cxid()) {
            return "receives a commit of " + entry.zxid() + " before an earlier request of its client";
        }
        isEnded |= header.type() == OpCode.CLOSE_SESSION;
        int err = txn.body() instanceof ErrorTxn error ? error.err() : ErrorCode.OK;
        return isDue(head.opcode, err) ? null : "receives error " + err + " for the request " + head + " of its client";
    }

    private boolean isDue(int opcode, int err) {
        if (!rules.hasLocal() || isEnded) {
            return true;
        }
        return err
                == switch (opcode) {
                    case OpCode.DELETE -> ErrorCode.NO_NODE;
                    case OpCode.CHECK -> ErrorCode.UNIMPLEMENTED;
                    default -> ErrorCode.OK;
                };
    }

    /** Handles SYNC and returns whether the oldest pending request was a sync. */
    boolean synced() {
        Open head = open.pollFirst();
        return head != null && head.opcode == OpCode.SYNC;
    }

    /** Checks a revalidation response. Returns the problem, or null if the response is correct or is for another session. */
    @Nullable
    String revalidated(RevalidationResponse answer) {
        boolean isOurs = answer.sessionId() == sessionId;
        return isOurs && answer.valid() && status == Status.UNKNOWN
                ? "receives a revalidation of a session that is local to this server"
                : null;
    }
}
