package io.matriarch.candidate.internal.counter;

import io.matriarch.candidate.internal.session.Session;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** The latest versions of the counters that a session has used recently, to detect one that went back. Thread-safe. */
final class CounterVersions {
    private static final int REMEMBERED_PATHS = 4096;

    /** The least recently used path comes first. */
    private final Map<String, Version> latest = new LinkedHashMap<>(16, 0.75f, true);

    /** One version of one incarnation of a znode. */
    record Version(long czxid, int number) {
        static Version of(Stat stat) {
            return new Version(stat.getCzxid(), stat.getVersion());
        }

        Version next() {
            return new Version(czxid, number + 1);
        }

        boolean follows(Version earlier) {
            return czxid == earlier.czxid && number - earlier.number >= 0;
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
        latest.merge(path, version, (known, seen) -> known.follows(seen) ? known : seen);
        if (latest.size() > REMEMBERED_PATHS) {
            latest.remove(latest.keySet().iterator().next());
        }
    }

    synchronized void forget(String path) {
        latest.remove(path);
    }
}
