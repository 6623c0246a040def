package io.matriarch.core.request;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.session.LocalSessions;
import io.matriarch.core.session.SessionIds;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.SessionTouch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of one server's clients: those that all servers know, of which the leader is told when they were heard of, and
 * those that only this server knows.
 */
final class ClientSessions {
    private final ServerId self;
    private final SessionRules rules;
    private final Database database;
    private final EffectSink out;
    private final LocalSessions local;
    private final Map<Long, SessionActivity> touched = new LinkedHashMap<>();
    private @Nullable Now lastHeard;
    private @Nullable SessionIds ids;
    private Zxid restoreMarker;

    ClientSessions(ClientServiceConfig config, Database database, EffectSink out) {
        this.self = config.self();
        this.rules = config.sessionRules();
        this.database = database;
        this.out = out;
        this.local = new LocalSessions(config.tickMillis(), config.maxLocalSessions());
        this.restoreMarker = RestoredTree.marker(database.tree());
    }

    SessionRules rules() {
        return rules;
    }

    LocalSessions local() {
        return local;
    }

    /** Whether no other server knows this session. */
    boolean isLocal(long sessionId) {
        return local.has(sessionId);
    }

    /** Whether the session lives, as far as this server knows. */
    boolean isKnown(long sessionId) {
        return local.has(sessionId) || database.tree().hasSession(sessionId);
    }

    /** An id for a new session. */
    long newId(Now now) {
        if (ids == null) {
            ids = new SessionIds(self, now.wallMillis());
        }
        return ids.next(this::isKnown);
    }

    /** A client that reads, or that is not read from, is not silent. */
    void heardOf(Now now, ClientConnection link) {
        link.lastHeardNanos = now.nanos();
        if (link.phase == ClientConnection.Phase.ESTABLISHED) {
            heardOf(now, link.sessionId, link.timeoutMillis);
        }
    }

    /** The session was heard of: it must not expire now. */
    void heardOf(Now now, long sessionId, int timeoutMillis) {
        lastHeard = now;
        if (!local.touch(now, sessionId, timeoutMillis)) {
            touched.put(sessionId, new SessionActivity(sessionId, timeoutMillis, now));
        }
    }

    /** The leader is asked to make the session known to all servers; from now on it keeps its clock. */
    void becameGlobal(long sessionId, int timeoutMillis) {
        out.trace(new TraceEvent.SessionMadeGlobal(sessionId));
        local.remove(sessionId);
        // The request that makes it so was heard a moment ago.
        if (lastHeard != null) {
            touched.put(sessionId, new SessionActivity(sessionId, timeoutMillis, lastHeard));
        }
    }

    /** A client has got the session. */
    void opened(long sessionId, int timeoutMillis) {
        out.trace(new TraceEvent.SessionOpened(sessionId, timeoutMillis));
    }

    /** The session of a client of ours ended. */
    void closed(long sessionId, String reason) {
        out.trace(new TraceEvent.SessionClosed(sessionId, reason));
    }

    /** An operator wants this session to end, wherever its client is. Without a {@code leader} only a local one does. */
    void end(long sessionId, ClientConnections connections, @Nullable Upstream leader) {
        ClientConnection link = connections.of(sessionId);
        if (local.remove(sessionId)) {
            closed(sessionId, "closed by an operator");
            if (link != null) {
                connections.close(link, "an operator closed session 0x" + Long.toHexString(sessionId));
            }
        } else if (leader != null) {
            leader.submit(new WriteRequest(sessionId, 0, OpCode.CLOSE_SESSION, Bytes.EMPTY, WriteRequest.OPERATOR));
        }
    }

    /** Expires all local sessions if a restore lies between the previous tree and the one that has just replaced it. */
    void treeReplaced() {
        Zxid marker = RestoredTree.marker(database.tree());
        if (!marker.equals(restoreMarker)) {
            restoreMarker = marker;
            local.removeAll().forEach(id -> closed(id, "expired by a restore"));
        }
    }

    /** The session ended. */
    void forget(long sessionId) {
        touched.remove(sessionId);
        local.remove(sessionId);
    }

    /** The sessions that all servers know and that were heard of since the last call, with their timeouts. */
    List<SessionTouch> touches() {
        List<SessionTouch> touches = new ArrayList<>(touched.size());
        for (SessionActivity each : heardOf()) {
            touches.add(new SessionTouch(each.sessionId(), each.timeoutMillis()));
        }
        return touches;
    }

    /** The same, with the times. */
    List<SessionActivity> heardOf() {
        List<SessionActivity> heard = List.copyOf(touched.values());
        touched.clear();
        return heard;
    }
}
