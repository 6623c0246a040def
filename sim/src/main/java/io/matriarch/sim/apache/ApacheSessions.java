package io.matriarch.sim.apache;

import io.matriarch.core.port.Now;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.session.SessionIds;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.session.SessionTracker;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Models ZooKeeper's LeaderSessionTracker. It tracks global sessions and decides which unknown sessions are treated as local to a learner
 * (ZAB-12).
 */
final class ApacheSessions {
    private final ServerId self;
    private final SessionRules rules;
    private final SessionTracker global;
    /** Closed sessions, which the model never treats as local (see {@link ApacheServer}). */
    private final Set<Long> ended = new HashSet<>();

    /** Tracks all sessions in {@code tree}, each with its full timeout from {@code now}. */
    ApacheSessions(ApacheServer.Setup setup, DataTree tree, Now now) {
        this.self = new ServerId(setup.sid());
        this.rules = setup.sessionRules();
        this.global = new SessionTracker(now, setup.tickMillis());
        tree.sessions().forEach((id, timeoutMillis) -> global.track(now, id, timeoutMillis));
    }

    void touch(Now now, long sessionId, int timeoutMillis) {
        global.touch(now, sessionId, timeoutMillis);
    }

    /** Handles REVALIDATE and returns whether the session is alive. A local session is valid only on its own server. */
    boolean revalidate(Now now, long sessionId, int timeoutMillis, ServerId through) {
        boolean isAlive = global.touch(now, sessionId, timeoutMillis);
        if (isAlive) {
            global.setOwner(sessionId, through);
        }
        return isAlive;
    }

    /** Returns the session error for {@code request}, or OK. */
    int refusal(Now now, WriteRequest request, ServerId through) {
        long id = request.sessionId();
        if (request.opcode() == OpCode.CREATE_SESSION || mayBeLocalElsewhere(id)) {
            return ErrorCode.OK;
        }
        int refusal = global.check(id, through);
        if (refusal == ErrorCode.OK) {
            global.touch(now, id);
            if (request.opcode() == OpCode.CLOSE_SESSION) {
                global.markClosing(id);
            }
        }
        return refusal;
    }

    private boolean mayBeLocalElsewhere(long id) {
        return rules.hasLocal() && !global.isKnown(id) && !SessionIds.isOf(self, id) && !ended.contains(id);
    }

    boolean isGlobal(long sessionId) {
        return global.isKnown(sessionId);
    }

    /** Tracks a new session or an upgraded local session. */
    void created(Now now, long sessionId, int timeoutMillis, ServerId through) {
        global.track(now, sessionId, timeoutMillis);
        global.setOwner(sessionId, through);
    }

    void ended(long sessionId) {
        global.forget(sessionId);
        ended.add(sessionId);
    }

    /** Returns the expired sessions. Each is returned only once. */
    List<Long> expired(Now now) {
        return global.expired(now);
    }
}
