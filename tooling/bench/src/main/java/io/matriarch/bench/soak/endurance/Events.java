package io.matriarch.bench.soak.endurance;

import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Counts the events of a run. An event is counted only after its effect was verified. Thread-safe. */
final class Events {
    enum Kind {
        SESSIONS,
        /** Sessions that the client abandoned. They are part of {@link #SESSIONS}, as are the next two. */
        EXPIRED_SESSIONS,
        MOVED_SESSIONS,
        FULL_HANDSHAKES,
        /** Attempts that a fault interrupted. They are not part of {@link #SESSIONS}. */
        INTERRUPTED_SESSIONS,
        WATCH_EVENTS,
        TRANSFERS,
        ELECTIONS_AFTER_FREEZE,
        ELECTIONS_AFTER_KILL,
        ROLLING_RESTARTS,
        SERVER_RESTARTS,
        RENEWALS,
        ONE_SHOT_BACKUPS,
        FLEET_ROUNDS,
        ZXID_WRAPS,
        XID_WRAPS,
        DATA_VERSION_WRAPS,
        CHILD_VERSION_WRAPS,
        ACL_VERSION_WRAPS,
        SEQUENCE_EXHAUSTIONS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    private final Map<Kind, Long> counts = new ConcurrentHashMap<>();

    void count(Kind kind) {
        counts.merge(kind, 1L, Long::sum);
    }

    long get(Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }

    long elections() {
        return get(Kind.ELECTIONS_AFTER_FREEZE) + get(Kind.ELECTIONS_AFTER_KILL);
    }

    long leaderChanges() {
        return get(Kind.TRANSFERS) + elections();
    }
}
