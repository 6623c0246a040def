package io.matriarch.candidate.internal.counter;

import io.matriarch.candidate.internal.session.Session;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** The latest versions of the counters that a session has used recently, to correct one that went back. Thread-safe. */
final class CounterVersions {
    private static final int REMEMBERED_PATHS = 4096;

    /** The least recently used path comes first. */
    private final Map<String, Version> latest = new LinkedHashMap<>(16, 0.75f, true);

    /**
     * One version of one incarnation of a znode.
     *
     * @param isFalling whether the last change that this session has seen lowered the value
     */
    record Version(long czxid, int number, long value, boolean isFalling) {
        static Version of(Stat stat, long value) {
            return new Version(stat.getCzxid(), stat.getVersion(), value, false);
        }

        Version next(long nextValue) {
            return new Version(czxid, number + 1, nextValue, nextValue < value);
        }

        boolean follows(Version earlier) {
            return czxid == earlier.czxid && number - earlier.number >= 0;
        }

        /** Whether a counter with this value would pass through values that it has had. */
        boolean isAheadOf(long other) {
            return isFalling ? value < other : value > other;
        }

        private Version after(Version earlier) {
            return new Version(
                    czxid, number, value, value == earlier.value ? earlier.isFalling : value < earlier.value);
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
            latest.remove(latest.keySet().iterator().next());
        }
    }

    /** Continues with a version that does not follow the known one, unless another thread has done so. */
    synchronized void replace(String path, Version known, Version found) {
        latest.replace(path, known, found.after(known));
    }
}
