package io.matriarch.core.session;

import io.matriarch.core.port.Now;
import io.matriarch.core.table.LongTable;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tracks on the leader the expiry time of each session (CLIENT-10.1) and the server that owns it (ZAB-12).
 *
 * <p>Expiry times are rounded up to the next multiple of an interval. A session therefore expires between one timeout and one timeout plus
 * one interval after its last touch. In ZooKeeper the interval is one tick (CLIENT-10.1). Sessions with the same expiry time share a
 * bucket, and a touch that stays in the same bucket costs only a lookup. A new leader creates a new tracker, which gives every session its
 * full timeout.
 */
public final class SessionTracker {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private static final class Session {
        final long id;
        int timeoutMillis;
        long bucket;
        long touchedNanos;
        boolean isClosing;

        @Nullable
        ServerId owner;

        /** The zxid of the session's latest transaction. */
        long lastWrite;

        /** When the session last sent a multi, or may have; Long.MAX_VALUE if it never did. */
        long multiNanos = Long.MAX_VALUE;

        /** The neighbors in the session's bucket. */
        @Nullable
        Session previous;

        @Nullable
        Session next;

        Session(long id) {
            this.id = id;
        }
    }

    /** The sessions with the same expiry time, in insertion order. The list is intrusive to save memory. */
    private static final class Bucket {
        @Nullable
        Session first;

        @Nullable
        Session last;

        void add(Session session) {
            session.previous = last;
            if (last == null) {
                first = session;
            } else {
                last.next = session;
            }
            last = session;
        }

        void remove(Session session) {
            if (session.previous == null) {
                first = session.next;
            } else {
                session.previous.next = session.next;
            }
            if (session.next == null) {
                last = session.previous;
            } else {
                session.next.previous = session.previous;
            }
            session.previous = null;
            session.next = null;
        }

        List<Session> members() {
            List<Session> members = new ArrayList<>();
            for (Session session = first; session != null; session = session.next) {
                members.add(session);
            }
            return members;
        }
    }

    private final long originNanos;
    private final long grainMillis;
    private final LongTable<Session> sessions = new LongTable<>();

    /** Keyed by expiry time, in intervals since the origin. */
    private final TreeMap<Long, Bucket> buckets = new TreeMap<>();

    /** Creates an empty tracker whose expiry times are multiples of {@code grainMillis} from {@code now}. */
    public SessionTracker(Now now, int grainMillis) {
        this.originNanos = now.nanos();
        this.grainMillis = grainMillis;
    }

    /** Starts the timer of a new or known session. A known session keeps its owner and its closing flag. */
    public void track(Now now, long sessionId, int timeoutMillis) {
        Session session = sessions.get(sessionId);
        if (session == null) {
            session = new Session(sessionId);
            session.bucket = Long.MIN_VALUE;
            session.touchedNanos = now.nanos();
            sessions.putLong(sessionId, session);
        }
        restart(now, session, timeoutMillis);
    }

    /**
     * Restarts the session's timer with {@code timeoutMillis}.
     *
     * @param now the time of the activity; may be earlier than the last recorded one
     * @return false if the session is unknown or closing
     */
    public boolean touch(Now now, long sessionId, int timeoutMillis) {
        Session session = sessions.get(sessionId);
        if (session == null || session.isClosing) {
            return false;
        }
        restart(now, session, timeoutMillis);
        return true;
    }

    /** Restarts the session's timer with its current timeout. Does nothing if the session is unknown or closing. */
    public void touch(Now now, long sessionId) {
        Session session = sessions.get(sessionId);
        if (session != null) {
            restart(now, session, session.timeoutMillis);
        }
    }

    /** Removes a session after its closeSession has been applied. */
    public void forget(long sessionId) {
        Session session = sessions.remove(sessionId);
        if (session != null) {
            leaveBucket(session);
        }
    }

    /** Marks a session whose closeSession has been proposed. It no longer expires, and its requests are rejected. */
    public void markClosing(long sessionId) {
        Session session = sessions.get(sessionId);
        if (session != null) {
            session.isClosing = true;
            leaveBucket(session);
        }
    }

    /** Whether the session is known and not closing. */
    public boolean isAlive(long sessionId) {
        Session session = sessions.get(sessionId);
        return session != null && !session.isClosing;
    }

    /** Whether the session is known, closing or not. */
    public boolean isKnown(long sessionId) {
        return sessions.containsKey(sessionId);
    }

    /** Records the session's latest transaction, committed or not. */
    public void wrote(long sessionId, Zxid zxid) {
        Session session = sessions.get(sessionId);
        if (session != null) {
            session.lastWrite = zxid.value();
        }
    }

    /** Records a multi of the session, which may have renewed a lease. */
    public void sentMulti(Now now, long sessionId) {
        Session session = sessions.get(sessionId);
        if (session != null) {
            session.multiNanos = now.nanos();
        }
    }

    /** Returns the time since {@link #sentMulti}, or Long.MAX_VALUE if there was none. */
    public long millisSinceMulti(Now now, long sessionId) {
        Session session = sessions.get(sessionId);
        return session == null || session.multiNanos == Long.MAX_VALUE
                ? Long.MAX_VALUE
                : now.millisSince(session.multiNanos);
    }

    /** Returns the zxid last passed to {@link #wrote} for the session, or {@code otherwise} if the session is unknown. */
    public Zxid lastWrite(long sessionId, Zxid otherwise) {
        Session session = sessions.get(sessionId);
        return session == null ? otherwise : new Zxid(session.lastWrite);
    }

    /** Returns the session's current timeout, or 0 if it is unknown. */
    public int timeoutMillis(long sessionId) {
        Session session = sessions.get(sessionId);
        return session == null ? 0 : session.timeoutMillis;
    }

    /** Returns the number of sessions, including closing ones. */
    public int count() {
        return sessions.size();
    }

    /** Marks the expired sessions as closing and returns them. Each session is returned once. */
    public List<Long> expired(Now now) {
        List<Long> expired = new ArrayList<>();
        while (!buckets.isEmpty() && now.isAtOrAfter(nanosOf(buckets.firstKey()))) {
            for (Session session : buckets.firstEntry().getValue().members()) {
                session.isClosing = true;
                leaveBucket(session);
                expired.add(session.id);
            }
        }
        return expired;
    }

    /** Returns the next expiry time, or Long.MAX_VALUE if there is none. */
    public long deadlineNanos() {
        return buckets.isEmpty() ? Long.MAX_VALUE : nanosOf(buckets.firstKey());
    }

    /** Returns a copy of the sessions that are not closing, grouped by expiry time, earliest first. */
    public List<Expiry> expiries() {
        List<Expiry> expiries = new ArrayList<>(buckets.size());
        buckets.forEach((bucket, members) -> expiries.add(new Expiry(
                nanosOf(bucket),
                members.members().stream().map(member -> member.id).toList())));
        return expiries;
    }

    // --- owners --------------------------------------------------------------------------------------------------

    /**
     * Checks a request of the session that arrived via server {@code through}. Returns 0, SESSION_EXPIRED if the session is unknown or
     * closing, or SESSION_MOVED if another server owns it. The first request sets the owner.
     *
     * <p>A disconnected server keeps its sessions until they are resumed elsewhere. A request that arrives via another server without a
     * resume was sent before the session moved, and is stale. A learner that reconnects can therefore continue to serve the clients that it
     * kept, unless they have moved in the meantime.
     */
    public int check(long sessionId, ServerId through) {
        Session session = sessions.get(sessionId);
        if (session == null || session.isClosing) {
            return ErrorCode.SESSION_EXPIRED;
        }
        if (session.owner == null) {
            session.owner = through;
        }
        return session.owner.equals(through) ? ErrorCode.OK : ErrorCode.SESSION_MOVED;
    }

    /** Records that the session was opened or resumed on server {@code through}. Requests via other servers are now stale. */
    public void setOwner(long sessionId, ServerId through) {
        Session session = sessions.get(sessionId);
        if (session != null) {
            session.owner = through;
        }
    }

    /** Touches the session and makes {@code through} its owner. Returns false if the session is not alive. */
    public boolean resume(Now now, long sessionId, int timeoutMillis, ServerId through) {
        boolean isAlive = touch(now, sessionId, timeoutMillis);
        if (isAlive) {
            setOwner(sessionId, through);
        }
        return isAlive;
    }

    /** Returns the owning server, or null if the session is unknown or has no owner yet. */
    public @Nullable ServerId owner(long sessionId) {
        Session session = sessions.get(sessionId);
        return session == null ? null : session.owner;
    }

    // --- buckets -------------------------------------------------------------------------------------------------

    private void restart(Now now, Session session, int timeoutMillis) {
        if (session.isClosing) {
            return;
        }
        session.timeoutMillis = timeoutMillis;
        if (now.nanos() - session.touchedNanos > 0) {
            session.touchedNanos = now.nanos();
        }
        long touchedMillis = Now.millis(session.touchedNanos - originNanos);
        long bucket = (touchedMillis + timeoutMillis) / grainMillis + 1;
        if (bucket == session.bucket) {
            return;
        }
        leaveBucket(session);
        session.bucket = bucket;
        Bucket members = buckets.get(bucket);
        if (members == null) {
            members = new Bucket();
            buckets.put(bucket, members);
        }
        members.add(session);
    }

    private void leaveBucket(Session session) {
        Bucket members = buckets.get(session.bucket);
        if (members != null) {
            members.remove(session);
            if (members.first == null) {
                buckets.remove(session.bucket);
            }
        }
        session.bucket = Long.MIN_VALUE;
    }

    private long nanosOf(long bucket) {
        return originNanos + bucket * grainMillis * NANOS_PER_MILLI;
    }
}
