package io.matriarch.console.ensemble;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.function.ToDoubleBiFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Load metrics for the last hour, as sampled by this process and reported as one value per minute. */
final class LoadHistory {
    private static final int MINUTES = 61;
    private static final long MINUTE_MILLIS = 60_000;

    /**
     * The counters at one point in time.
     *
     * @param zxid the highest zxid of all servers
     * @param received the number of requests since each responding server started
     * @param forceMicros the fsync latency; -1 if unknown
     */
    record Sample(long atMillis, long zxid, Map<String, Long> received, long forceMicros, int sessions) {}

    private final Deque<Sample> samples = new ArrayDeque<>();

    synchronized void note(Sample sample) {
        samples.add(sample);
        while (!samples.isEmpty() && samples.peek().atMillis() < sample.atMillis() - (MINUTES + 1) * MINUTE_MILLIS) {
            samples.remove();
        }
    }

    /**
     * Writes 61 values for each metric, oldest first: 60 completed minutes of the clock, which never change, and then the last 60 seconds.
     * A minute without samples is null.
     */
    synchronized void into(ObjectNode node, long nowMillis) {
        List<Sample> all = List.copyOf(samples);
        ArrayNode writes = node.putArray("writes");
        ArrayNode requests = node.putArray("requests");
        ArrayNode fsyncs = node.putArray("forceMicros");
        ArrayNode sessions = node.putArray("sessions");
        for (int minute = MINUTES - 1; minute >= 0; minute--) {
            long to = minute == 0 ? nowMillis : (nowMillis / MINUTE_MILLIS - minute + 1) * MINUTE_MILLIS - 1;
            Sample first = null;
            Sample last = null;
            for (Sample sample : all) {
                // Rates need the last sample before the minute, too, unless sampling was interrupted.
                boolean isRecent = sample.atMillis() >= to - MINUTE_MILLIS - ServerTimeline.MAX_POLL_GAP_MICROS / 1000;
                if (isRecent && (sample.atMillis() <= to - MINUTE_MILLIS || first == null)) {
                    first = sample;
                }
                last = sample.atMillis() > to - MINUTE_MILLIS && sample.atMillis() <= to ? sample : last;
            }
            add(writes, first, last, (a, b) -> a.zxid() >>> 32 == b.zxid() >>> 32 ? b.zxid() - a.zxid() : -1);
            add(requests, first, last, LoadHistory::requests);
            fsyncs.add(last == null || last.forceMicros() < 0 ? null : (Long) last.forceMicros());
            sessions.add(last == null ? null : (Integer) last.sessions());
        }
    }

    /** Returns the number of requests between two samples, or -1 if a server left, returned or counts from 0 again. */
    private static double requests(Sample from, Sample to) {
        if (to.received().isEmpty()
                || !from.received().keySet().equals(to.received().keySet())) {
            return -1;
        }
        LongSummaryStatistics counts = to.received().entrySet().stream()
                .mapToLong(server -> server.getValue() - from.received().getOrDefault(server.getKey(), 0L))
                .summaryStatistics();
        return counts.getMin() < 0 ? -1 : (double) counts.getSum();
    }

    private static void add(
            ArrayNode values,
            @Nullable Sample from,
            @Nullable Sample to,
            ToDoubleBiFunction<Sample, Sample> difference) {
        double count = from == null || to == null || from.equals(to) ? -1 : difference.applyAsDouble(from, to);
        if (count < 0 || from == null || to == null) {
            values.addNull();
        } else {
            values.add(Math.round(count * 10_000 / Math.max(1, to.atMillis() - from.atMillis())) / 10.0);
        }
    }
}
