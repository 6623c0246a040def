package io.matriarch.core.session;

import io.matriarch.wire.ServerId;
import java.util.function.LongPredicate;

/**
 * Generates session ids (CLIENT-3.3).
 *
 * <pre>
 * byte 0      server id
 * bytes 1-5   creation time of this generator in milliseconds, low 40 bits
 * bytes 6-7   counter that starts at 0 and overflows into the higher bytes
 * </pre>
 *
 * Deviation: the time comes from the wall clock, because the monotonic clock restarts at every boot. Ids in use are skipped (ZAB-R23).
 */
public final class SessionIds {
    /** In the ephemeralOwner field, an id with this top byte would be mistaken for a TTL marker (ZAB-6.5). */
    private static final long TTL_TOP_BYTE = 0xFF;

    private long next;

    /** Creates a generator for server {@code self} that starts at {@code wallMillis}. */
    public SessionIds(ServerId self, long wallMillis) {
        next = (topByte(self) << 56) | ((wallMillis << 24) >>> 8);
    }

    /** Whether the session id carries the top byte of {@code server}. */
    public static boolean isOf(ServerId server, long sessionId) {
        return sessionId >>> 56 == topByte(server);
    }

    private static long topByte(ServerId server) {
        long top = server.value() & 0xFF;
        return top == TTL_TOP_BYTE ? 0xFE : top;
    }

    /** Returns a new id for which {@code isInUse} is false. */
    public long next(LongPredicate isInUse) {
        long id = next;
        while (id == 0 || id == Long.MIN_VALUE || isInUse.test(id)) {
            id++;
        }
        next = id + 1;
        return id;
    }
}
