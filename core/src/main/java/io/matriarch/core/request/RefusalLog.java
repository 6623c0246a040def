package io.matriarch.core.request;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Logs why clients are refused, which the protocol does not tell them. Clients retry without a pause, so the lines are rate-limited. */
final class RefusalLog {
    private static final int INTERVAL_MILLIS = 60_000;
    private static final int LINES_PER_CAUSE = 5;

    /** A cause has its own rate limit, so that a frequent one does not hide the others. */
    enum Cause {
        AHEAD(
                "the client can use a server that has caught up; if the data was deleted or rolled back, restart the client"),
        NO_QUORUM("start more servers"),
        EXPIRED("the client must open a new session"),
        WRONG_PASSWORD("the client must open a new session"),
        MALFORMED("check that the client uses ZooKeeper's protocol"),
        KEEPER_FRAMING("remove that setting from the <zookeeper> section of the ClickHouse configuration"),
        LOCAL_SESSIONS("close unused sessions, or increase the heap"),
        LARGE_REQUEST("increase that setting, or send fewer large requests at a time"),
        OTHER_ENSEMBLE("check its connect string and ensembleAuthName"),
        AUTHENTICATION("check its scheme and credentials"),
        IDENTITIES("use fewer identities on each connection");

        private final String advice;

        Cause(String advice) {
            this.advice = advice;
        }

        /** Whether a healthy ensemble also refuses healthy clients for this cause. */
        private boolean isOrdinary() {
            return this == AHEAD || this == EXPIRED;
        }
    }

    private record Interval(long startNanos, List<String> logged) {}

    private final EffectSink out;
    private final Map<Cause, Interval> intervals = new EnumMap<>(Cause.class);

    RefusalLog(EffectSink out) {
        this.out = out;
    }

    void refused(Now now, String address, Cause cause, String reason) {
        Interval interval = intervals.get(cause);
        if (interval == null || now.millisSince(interval.startNanos()) >= INTERVAL_MILLIS) {
            interval = new Interval(now.nanos(), new ArrayList<>());
            intervals.put(cause, interval);
        }
        String text = "refused the client at " + address + ": " + reason + "; " + cause.advice;
        if (interval.logged().size() < LINES_PER_CAUSE && !interval.logged().contains(text)) {
            interval.logged().add(text);
            out.trace(
                    cause.isOrdinary()
                            ? new TraceEvent.Notice(TraceEvent.Topic.SESSION, text)
                            : new TraceEvent.Warning(TraceEvent.Topic.SESSION, text));
        }
    }
}
