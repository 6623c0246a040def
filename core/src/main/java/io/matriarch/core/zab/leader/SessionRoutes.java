package io.matriarch.core.zab.leader;

import io.matriarch.core.table.LongTable;
import io.matriarch.core.zab.log.History;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks, on an observer master, which observer (or the follower itself) owns each session. The leader sees only the follower, so it cannot
 * recognize a stale request from a session's previous owner (ZAB-12).
 *
 * <p>The leader also cannot know when an observer has learned that a session is closed. With local sessions enabled, it would mistake an
 * in-flight request for that of a local session ({@link LeaderSessions}). Closed sessions are therefore remembered here too.
 */
public final class SessionRoutes {
    /** The limit on tracked sessions that are not in the tree (being created, rejected or closed). The oldest are evicted first. */
    public static final int MAX_UNKNOWN = 10_000;

    private final History history;
    private final LongTable<SessionRoute> ways = new LongTable<>();

    /**
     * The route of a session.
     *
     * @param link the owning observer; null for this server's own clients
     * @param hasEnded whether the session is closed; this is permanent, because session ids are never reused
     */
    private record SessionRoute(@Nullable LearnerLink link, boolean hasEnded) {
        static final SessionRoute OWN = new SessionRoute(null, false);
        static final SessionRoute ENDED = new SessionRoute(null, true);
    }

    public SessionRoutes(History history) {
        this.history = history;
    }

    /** Makes {@code link} the session's owner, or this server if it is null. */
    public void setOwner(long sessionId, @Nullable LearnerLink link) {
        if (!hasEnded(sessionId)) {
            put(sessionId, link == null ? SessionRoute.OWN : new SessionRoute(link, false));
        }
    }

    private void put(long sessionId, SessionRoute way) {
        ways.putLong(sessionId, way);
        int mostWays = MAX_UNKNOWN + history.tree().sessionCount();
        if (ways.size() > mostWays) {
            for (Long oldest : List.copyOf(ways.keySet())) {
                if (ways.size() <= mostWays - MAX_UNKNOWN / 2) {
                    return;
                }
                if (!history.tree().hasSession(oldest)) {
                    ways.remove(oldest);
                }
            }
        }
    }

    /** Whether {@code link} owns the session. As on a leader, the first request of an unowned session sets the owner. */
    boolean mayPass(long sessionId, LearnerLink link) {
        SessionRoute way = ways.get(sessionId);
        if (way == null) {
            setOwner(sessionId, link);
            return true;
        }
        return way.link == link;
    }

    /** Marks the session as closed. */
    public void end(long sessionId) {
        ways.remove(sessionId); // reinsert it as the newest entry, which is evicted last
        put(sessionId, SessionRoute.ENDED);
    }

    public boolean hasEnded(long sessionId) {
        SessionRoute way = ways.get(sessionId);
        return way != null && way.hasEnded;
    }

    /** Forgets the sessions of a closed connection. Each is assigned to the next connection that uses it. */
    void forget(LearnerLink link) {
        for (Map.Entry<Long, SessionRoute> each : List.copyOf(ways.entrySet())) {
            if (each.getValue().link == link) {
                ways.remove(each.getKey());
            }
        }
    }

    public int count() {
        return ways.size();
    }
}
