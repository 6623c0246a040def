package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.CreateSessionTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that no session expires until its timeout has passed since the last activity known to the leader (ZAB-18.36). Times are from the
 * leader's monotonic clock. Activity means a write by the session or a report from a learner.
 */
public final class ExpiryChecks {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final int sid;
    private final Map<Long, Integer> timeouts;
    private final Set<Long> evicted;
    private final Map<LinkId, Long> sessions = new HashMap<>();
    private final Map<Long, Long> touchedNanos = new HashMap<>();
    private final Set<LinkId> hungUp = new HashSet<>();

    /** Sessions whose activity was reported only after their timeout. Their closeSession may already wait for its round (ZAB-R37). */
    private final Set<Long> reportedLate = new HashSet<>();

    private long leadingSinceNanos;

    /** {@code timeouts} maps sessions to their timeouts and is shared by all servers of a run, like {@code evicted}. */
    public ExpiryChecks(int sid, Map<Long, Integer> timeouts, Set<Long> evicted) {
        this.evicted = evicted;
        this.sid = sid;
        this.timeouts = timeouts;
    }

    /** Restarts all session timers when the server starts serving as leader. */
    public void leads(long localNanos) {
        touchedNanos.clear();
        hungUp.clear();
        reportedLate.clear();
        leadingSinceNanos = localNanos;
    }

    /** Returns how long this server has been serving as leader. */
    long ledNanos(long localNanos) {
        return localNanos - leadingSinceNanos;
    }

    /** Records activity of this session on the leader. */
    public void touched(long sessionId, long localNanos) {
        if (silentMillis(sessionId, localNanos) >= timeouts.getOrDefault(sessionId, Integer.MAX_VALUE)) {
            reportedLate.add(sessionId);
        }
        touchedNanos.put(sessionId, localNanos);
    }

    private long silentMillis(long sessionId, long localNanos) {
        return (localNanos - touchedNanos.getOrDefault(sessionId, leadingSinceNanos)) / NANOS_PER_MILLI;
    }

    /** Records that the leader closed this connection. Unprocessed messages on it do not count as activity (seed 30039369). */
    public void hungUp(LinkId link) {
        hungUp.add(link);
    }

    void connected(LinkId link, long sessionId) {
        sessions.put(link, sessionId);
    }

    /** Records an eviction, after which the server may close the session. That transaction looks like an expiry. */
    void evicted(LinkId link) {
        evicted.add(sessions.getOrDefault(link, 0L));
    }

    /** Returns whether the leader still reads from this connection. */
    public boolean isHeard(LinkId link) {
        return !hungUp.contains(link);
    }

    /** Checks a transaction that the leader proposed. */
    public void proposed(LogEntry entry, long localNanos) {
        Txn txn = Txn.decode(entry.payload());
        TxnHeader header = txn.header();
        if (header.type() == OpCode.CREATE_SESSION && txn.body() instanceof CreateSessionTxn create) {
            timeouts.putIfAbsent(header.clientId(), create.timeoutMillis());
        }
        if (header.type() == OpCode.CLOSE_SESSION && header.cxid() == 0) {
            long silentMillis = silentMillis(header.clientId(), localNanos);
            int timeoutMillis = timeouts.getOrDefault(header.clientId(), 0);
            require(
                    silentMillis >= timeoutMillis
                            || reportedLate.contains(header.clientId())
                            || evicted.contains(header.clientId()),
                    Invariant.SESSION_EXPIRY,
                    () -> "server " + sid + " expires session " + Hex.of(header.clientId()) + " " + silentMillis
                            + " ms after its last activity; its timeout is " + timeoutMillis + " ms");
        } else if (header.type() != OpCode.ERROR) {
            touched(header.clientId(), localNanos);
            reportedLate.remove(header.clientId()); // an accepted write shows that it has not expired
        }
    }
}
