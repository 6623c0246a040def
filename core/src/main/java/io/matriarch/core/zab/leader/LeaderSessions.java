package io.matriarch.core.zab.leader;

import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.session.SessionIds;
import io.matriarch.core.session.SessionTracker;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.CreateSessionTxn;
import io.matriarch.wire.txn.Txn;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decides which sessions may write (ZAB-12). A global session must be alive, and its request must come from its owner. If local sessions
 * are enabled, an unknown session is accepted as local to the server that forwarded the request.
 *
 * <p>Deviation: ZooKeeper mistakes a just-closed global session for a local one if one of its requests was still in flight. Matriarch
 * remembers closed sessions until every learner has answered a ping sent after the close. By then each learner has closed the session's
 * connection, and no earlier request is in flight (ZAB-18.31).
 */
final class LeaderSessions {
    private final ServerId self;
    private final SessionTracker tracker;
    private final boolean hasLocal;
    private final StepClock clock;

    /** Recently closed sessions, each with the ping round after which no learner can still send a request for it. */
    private final Map<Long, Long> ended = new HashMap<>();

    /** Creates the checker. {@code hasLocal} is true if local sessions are enabled. */
    LeaderSessions(ServerId self, SessionTracker tracker, boolean hasLocal, StepClock clock) {
        this.self = self;
        this.tracker = tracker;
        this.hasLocal = hasLocal;
        this.clock = clock;
    }

    /**
     * Checks whether the session may write through {@code origin}, and renews a global session if so.
     *
     * @param origin the learner that forwarded the request; null for this server's own clients
     * @param isLocalHere whether the session was local to this server when the request arrived
     * @return OK, SESSION_EXPIRED, SESSION_MOVED or UNIMPLEMENTED
     */
    int admit(WriteRequest request, @Nullable LearnerLink origin, boolean isLocalHere) {
        long id = request.sessionId();
        int opcode = request.opcode();
        if (opcode == OpCode.CREATE_SESSION || opcode == OpCode.DELETE_CONTAINER) {
            boolean isOurs = origin == null || opcode == OpCode.CREATE_SESSION;
            return isOurs ? ErrorCode.OK : ErrorCode.UNIMPLEMENTED; // ZAB-R25
        }
        boolean mayBeLocal = isLocalHere || (origin != null && mayBeLocalElsewhere(id));
        if (!tracker.isKnown(id) && opcode != OpCode.CLOSE_SESSION && mayBeLocal) {
            return ErrorCode.OK;
        }
        boolean isOfOperator = opcode == OpCode.CLOSE_SESSION && request.isOfOperator() && tracker.isKnown(id);
        int refusal = isOfOperator ? ErrorCode.OK : tracker.check(id, serverOf(origin));
        if (refusal == ErrorCode.OK) {
            tracker.touch(clock.now(), id);
        }
        if (refusal == ErrorCode.OK && opcode == OpCode.CLOSE_SESSION) {
            tracker.markClosing(id);
        }
        return refusal;
    }

    /** Whether a session whose request was forwarded may be local to the forwarding server. */
    private boolean mayBeLocalElsewhere(long sessionId) {
        return hasLocal && !SessionIds.isOf(self, sessionId) && !ended.containsKey(sessionId);
    }

    private ServerId serverOf(@Nullable LearnerLink origin) {
        return origin == null ? self : origin.sid;
    }

    /** Records a transaction of the session, which may be its createSession. */
    void wrote(long sessionId, Txn txn, Zxid zxid, @Nullable LearnerLink origin) {
        if (txn.body() instanceof CreateSessionTxn created) {
            tracker.track(clock.now(), sessionId, created.timeoutMillis());
            tracker.setOwner(sessionId, serverOf(origin));
        } else if (txn.header().type() == OpCode.MULTI) {
            tracker.sentMulti(clock.now(), sessionId);
        }
        tracker.wrote(sessionId, zxid);
    }

    /** Records that the session's close was committed before the ping round {@code nextRound}. */
    void ended(long sessionId, long nextRound) {
        tracker.forget(sessionId);
        if (hasLocal) {
            ended.put(sessionId, nextRound);
        }
    }

    /** Forgets closed sessions now that every learner has answered {@code round}. */
    void answeredByAll(long round) {
        ended.values().removeIf(since -> since <= round);
    }
}
