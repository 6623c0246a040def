package io.matriarch.candidate.internal.counter;

import io.matriarch.candidate.internal.session.Session;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** The latest versions of the counters that a session has used recently, to correct one that went back. Thread-safe. */
final class CounterVersions {
    private static final int REMEMBERED_PATHS = 4096;

    /** The least recently used path comes first. */
    private final Map<String, Version> latest = new LinkedHashMap<>(16, 0.75f, true);

    /** The paths in {@link #latest} for which a plain write has been reported. */
    private final Set<String> reported = new HashSet<>();

    /**
     * One version of one incarnation of a znode.
     *
     * @param plainWrites grows with each write that had no receipt. Only differences matter
     * @param trend the rises minus the falls that this session has seen. The latest change breaks a tie
     */
    record Version(long czxid, int number, int plainWrites, long value, long trend) {
        static Version of(Stat stat, long value) {
            // The cversion counts created and deleted children, so adding those that remain counts each receipt twice.
            int plainWrites = 2 * stat.getVersion() - stat.getCversion() - stat.getNumChildren();
            return new Version(stat.getCzxid(), stat.getVersion(), plainWrites, value, 0);
        }

        Version next(long nextValue) {
            return new Version(czxid, number + 1, plainWrites, nextValue, trendAt(nextValue));
        }

        boolean follows(Version earlier) {
            return czxid == earlier.czxid && number - earlier.number >= 0;
        }

        /** Whether this value is beyond {@code other}, in the direction in which the counter mostly moves. */
        boolean isAheadOf(long other) {
            return trend < 0 ? value < other : value > other;
        }

        private Version after(Version earlier) {
            return new Version(czxid, number, plainWrites, value, earlier.trendAt(value));
        }

        private long trendAt(long nextValue) {
            int step = Long.compare(nextValue, value);
            return trend + step == 0 ? step : trend + step;
        }
    }

    /** The instance that belongs to {@code session}. */
    static CounterVersions of(Session session) {
        return session.shared(CounterVersions.class, CounterVersions::new);
    }

    synchronized @Nullable Version latest(String path) {
        return latest.get(path);
    }

    synchronized void remember(String path, Version version) {
        latest.merge(path, version, (known, seen) -> seen.follows(known) ? seen.after(known) : known);
        if (latest.size() > REMEMBERED_PATHS) {
            String oldest = latest.keySet().iterator().next();
            latest.remove(oldest);
            reported.remove(oldest);
        }
    }

    /** Returns true the first time that a plain write has set the counter back. Curator's negative additions are such writes too. */
    synchronized boolean isFirstSetback(String path, Version known, Version found) {
        return found.plainWrites - known.plainWrites > 0 && known.isAheadOf(found.value) && reported.add(path);
    }

    /** Continues with a version that does not follow the known one, unless another thread has done so. */
    synchronized void replace(String path, Version known, Version found) {
        latest.replace(path, known, found.after(known));
    }
}
