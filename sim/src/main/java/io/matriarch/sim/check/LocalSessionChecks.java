package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.session.SessionIds;
import io.matriarch.core.session.SessionRules;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.text.Hex;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the local sessions of one server (ZAB-12). No other server may serve them before they are upgraded, and they must not expire early
 * by this server's clock.
 */
final class LocalSessionChecks {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final int sid;
    private final SessionRules rules;
    private final DeliveredHistory history;

    /** Maps each local session to the server that created it. Shared by all servers of a run. */
    private final Map<Long, Integer> homes;

    private final Map<LinkId, Long> sessionOf = new HashMap<>();
    private final Map<Long, Integer> timeouts = new HashMap<>();
    private final Map<Long, Long> heardNanos = new HashMap<>();

    LocalSessionChecks(int sid, SessionRules rules, DeliveredHistory history, Map<Long, Integer> homes) {
        this.sid = sid;
        this.rules = rules;
        this.history = history;
        this.homes = homes;
    }

    void restarted() {
        sessionOf.clear();
        timeouts.clear();
        heardNanos.clear();
    }

    /** Checks a successful connect response. */
    void welcomed(LinkId link, long sessionId, int timeoutMillis, boolean isReadOnly, long localNanos) {
        if (history.isCreated(sessionId)) {
            return;
        }
        require(
                rules.hasLocal() || isReadOnly,
                Invariant.LOCAL_SESSION,
                () -> name(sessionId) + " is served by server " + sid + " without having been created");
        int home = homes.computeIfAbsent(sessionId, id -> sid);
        require(
                home == sid && SessionIds.isOf(new ServerId(sid), sessionId),
                Invariant.LOCAL_SESSION,
                () -> name(sessionId) + " of server " + home + " is served by server " + sid);
        sessionOf.put(link, sessionId);
        timeouts.put(sessionId, timeoutMillis);
        heardNanos.put(sessionId, localNanos);
    }

    /** Records that the server closed this connection and ignores further frames on it. */
    void closed(LinkId link) {
        sessionOf.remove(link);
    }

    /** Records activity on this connection. */
    void heard(LinkId link, long localNanos) {
        Long sessionId = sessionOf.get(link);
        if (sessionId != null) {
            heardNanos.put(sessionId, localNanos);
        }
    }

    /** Checks the expiry of a session, which may be local. */
    void expired(long sessionId, long localNanos) {
        if (history.isCreated(sessionId)) {
            require(
                    history.isClosing(sessionId),
                    Invariant.LOCAL_SESSION,
                    () -> "server " + sid + " ends " + name(sessionId) + " locally although it is a global session");
            return;
        }
        long silentMillis = (localNanos - heardNanos.getOrDefault(sessionId, 0L)) / NANOS_PER_MILLI;
        require(
                timeouts.containsKey(sessionId) && silentMillis >= timeouts.get(sessionId),
                Invariant.SESSION_EXPIRY,
                () -> "server " + sid + " expires " + name(sessionId) + " " + silentMillis
                        + " ms after its last activity; its timeout is " + timeouts.get(sessionId) + " ms");
    }

    private static String name(long sessionId) {
        return "session " + Hex.of(sessionId);
    }
}
