package io.matriarch.core.tree;

import io.matriarch.wire.Bytes;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@code zookeeper_limits} or {@code zookeeper_stats} znode: key-value pairs as UTF-8 text (DISK-8).
 *
 * <pre>
 * count=N,bytes=N                                               always present, and first
 * count=N,bytes=N=;byteHardLimit=N;countHardLimit=N             other keys, sorted; the extra = is for 3.4 parsers
 * </pre>
 *
 * The parser splits on runs of {@code ,} and {@code ;} and reads each part as {@code key=number}. An empty value means -1. Deviation:
 * malformed parts are ignored, whereas ZooKeeper fails on them.
 */
final class QuotaText {
    static final String COUNT = "count";
    static final String BYTES = "bytes";
    static final String COUNT_HARD_LIMIT = "countHardLimit";
    static final String BYTE_HARD_LIMIT = "byteHardLimit";

    /** The value of a missing key, which means no limit. */
    static final long NONE = -1;

    private final TreeMap<String, Long> numbers = new TreeMap<>();

    static QuotaText parse(@Nullable Bytes text) {
        QuotaText parsed = new QuotaText();
        if (text != null) {
            // Every write under a quota parses, and split compiles a regular expression unless it gets a single
            // character.
            for (String pair : text.asUtf8().replace(';', ',').split(",", -1)) {
                parsed.take(pair.split("="));
            }
        }
        return parsed;
    }

    private void take(String[] pair) {
        if (pair.length < 2) {
            return;
        }
        try {
            numbers.put(pair[0], pair[1].isEmpty() ? NONE : Long.parseLong(pair[1]));
        } catch (NumberFormatException e) {
            numbers.remove(pair[0]);
        }
    }

    static QuotaText usage(long count, long bytes) {
        QuotaText usage = new QuotaText();
        usage.numbers.put(COUNT, count);
        usage.numbers.put(BYTES, bytes);
        return usage;
    }

    long get(String key) {
        return numbers.getOrDefault(key, NONE);
    }

    /** Returns the hard limit if it is set, or else the soft limit. */
    long limit(String hardKey, String softKey) {
        return get(get(hardKey) > NONE ? hardKey : softKey);
    }

    void add(String key, long difference) {
        numbers.put(key, get(key) + difference);
    }

    Bytes encode() {
        StringBuilder text =
                new StringBuilder("count=").append(get(COUNT)).append(",bytes=").append(get(BYTES));
        boolean isFirst = true;
        for (Map.Entry<String, Long> other : numbers.entrySet()) {
            if (!other.getKey().equals(COUNT) && !other.getKey().equals(BYTES)) {
                text.append(isFirst ? "=;" : ";")
                        .append(other.getKey())
                        .append('=')
                        .append(other.getValue());
                isFirst = false;
            }
        }
        return Bytes.utf8(text.toString());
    }
}
