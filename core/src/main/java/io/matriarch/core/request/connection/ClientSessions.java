package io.matriarch.core.request.connection;

import io.matriarch.core.database.Database;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.request.ClientServiceConfig;
import io.matriarch.core.request.SessionActivity;
import io.matriarch.core.request.Upstream;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.session.LocalSessions;
import io.matriarch.core.session.SessionIds;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.SessionTouch;
import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Tracks the sessions of one server's clients: global sessions, whose activity is reported to the leader, and local sessions. */
public final class ClientSessions {
    private final ServerId self;
    private final SessionRules rules;
    private final Database database;
    private final EffectSink out;
    private final LocalSessions local;
    private final Map<Long, Touch> touched = new LinkedHashMap<>();

    /** The entry of {@link #touched} that was used last, if it is still there. Pipelined requests then need no lookup. */
    private @Nullable Touch lastTouch;

    private @Nullable Now lastHeard;
    private @Nullable SessionIds ids;
    private Zxid restoreMarker;

    /** The last activity of a global session. */
    private static final class Touch {
        final long sessionId;
        final int timeoutMillis;
        Now at;

        Touch(long sessionId, int timeoutMillis, Now at) {
            this.sessionId = sessionId;
            this.timeoutMillis = timeoutMillis;
            this.at = at;
        }
    }

    public ClientSessions(ClientServiceConfig config, Database database, EffectSink out) {
        this.self = config.self();
        this.rules = config.sessionRules();
        this.database = database;
        this.out = out;
        this.local = new LocalSessions(config.tickMillis(), config.maxLocalSessions());
        this.restoreMarker = RestoredTree.marker(database.tree());
    }

    public SessionRules rules() {
        return rules;
    }

    public LocalSessions local() {
        return local;
    }

    public boolean isLocal(long sessionId) {
        return local.has(sessionId);
    }

    /** Whether the session is alive according to this server. */
    public boolean isKnown(long sessionId) {
        return local.has(sessionId) || database.tree().hasSession(sessionId);
    }

    /** Returns an unused session id. */
    long newId(Now now) {
        if (ids == null) {
            ids = new SessionIds(self, now.wallMillis());
        }
        return ids.next(this::isKnown);
    }

    /** Records activity without a request: the client is reading responses, or this server has paused reading from it. */
    public void recordActivity(Now now, ClientConnection link) {
        link.timers().heard(now);
        if (link.isEstablished()) {
            recordActivity(now, link.sessionId(), link.timeoutMillis());
        }
    }

    /** Records activity of the session, which postpones its expiry. */
    public void recordActivity(Now now, long sessionId, int timeoutMillis) {
        lastHeard = now;
        if (!local.touch(now, sessionId, timeoutMillis)) {
            touch(now, sessionId, timeoutMillis);
        }
    }

    private void touch(Now now, long sessionId, int timeoutMillis) {
        if (lastTouch != null && lastTouch.sessionId == sessionId && lastTouch.timeoutMillis == timeoutMillis) {
            lastTouch.at = now;
        } else {
            lastTouch = new Touch(sessionId, timeoutMillis, now);
            touched.put(sessionId, lastTouch);
        }
    }

    /** Records that the session is being upgraded to a global session. From now on the leader tracks its expiry. */
    public void becameGlobal(long sessionId, int timeoutMillis) {
        out.trace(new TraceEvent.SessionMadeGlobal(sessionId));
        local.remove(sessionId);
        // The request that triggered the upgrade has just arrived.
        if (lastHeard != null) {
            touch(lastHeard, sessionId, timeoutMillis);
        }
    }

    /** Traces the creation of a session. */
    void opened(long sessionId, int timeoutMillis) {
        out.trace(new TraceEvent.SessionOpened(sessionId, timeoutMillis));
    }

    /** Traces the end of a session of this server. */
    public void closed(long sessionId, String reason) {
        out.trace(new TraceEvent.SessionClosed(sessionId, reason));
    }

    /** Closes a session on whichever server its client is. If {@code leader} is null, only a local session is closed. */
    public void end(long sessionId, String who, ClientConnections connections, @Nullable Upstream leader) {
        ClientConnection link = connections.of(sessionId);
        if (local.remove(sessionId)) {
            closed(sessionId, "closed by " + who);
            if (link != null) {
                connections.close(link, who + " closed session " + Hex.of(sessionId));
            }
        } else if (leader != null) {
            leader.submit(new WriteRequest(sessionId, 0, OpCode.CLOSE_SESSION, Bytes.EMPTY, WriteRequest.OPERATOR));
        }
    }

    /** Expires all local sessions if a restore lies between the previous tree and the one that has just replaced it. */
    public void treeReplaced() {
        Zxid marker = RestoredTree.marker(database.tree());
        if (!marker.equals(restoreMarker)) {
            restoreMarker = marker;
            local.removeAll().forEach(id -> closed(id, "expired by a restore"));
        }
    }

    /** Removes a session that has ended. */
    public void forget(long sessionId) {
        touched.remove(sessionId);
        lastTouch = null;
        local.remove(sessionId);
    }

    /** Returns the global sessions that were active since the last call, with their timeouts. */
    public List<SessionTouch> touches() {
        List<SessionTouch> touches = new ArrayList<>(touched.size());
        for (SessionActivity each : drainActivity()) {
            touches.add(new SessionTouch(each.sessionId(), each.timeoutMillis()));
        }
        return touches;
    }

    /** Like {@link #touches}, but includes the time of each session's last activity. */
    public List<SessionActivity> drainActivity() {
        List<SessionActivity> heard = new ArrayList<>(touched.size());
        for (Touch touch : touched.values()) {
            heard.add(new SessionActivity(touch.sessionId, touch.timeoutMillis, touch.at));
        }
        touched.clear();
        lastTouch = null;
        return heard;
    }
}
