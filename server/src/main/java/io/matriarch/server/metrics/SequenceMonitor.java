package io.matriarch.server.metrics;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.SequenceCounters;
import io.matriarch.core.tree.SequenceCounters.Usage;
import io.matriarch.server.internal.Internal;
import io.matriarch.server.link.Periodic;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Warns about sequence counters that are nearly or completely exhausted. Event loop only. */
@Internal
public final class SequenceMonitor {
    /** 75%, which leaves six days at 1000 creates per second. */
    private static final int WARN_FROM = 3 << 29;

    private static final int MAX_WARNINGS = 5;
    private static final long REMINDER_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Supplier<@Nullable PeerInspection> core;
    private final Consumer<TraceEvent> log;
    private List<String> logged = List.of();
    private long remindedNanos = System.nanoTime();

    private SequenceMonitor(Supplier<@Nullable PeerInspection> core, Consumer<TraceEvent> log) {
        this.core = core;
        this.log = log;
    }

    /** Starts checking once per second. {@code core} returns null until the core has started. */
    public static void start(
            EventLoop loop,
            Supplier<@Nullable PeerInspection> core,
            ServerWarnings warnings,
            Consumer<TraceEvent> log) {
        SequenceMonitor monitor = new SequenceMonitor(core, log);
        warnings.register(monitor::warnings);
        Periodic.run(loop, Duration.ofSeconds(1), monitor::check);
    }

    /** Logs a warning when it is new, which includes each additional percent, and repeats all warnings every hour. */
    private void check() {
        long nowNanos = System.nanoTime();
        if (logged.isEmpty() || nowNanos - remindedNanos >= REMINDER_NANOS) {
            logged = List.of();
            remindedNanos = nowNanos;
        }
        List<String> current = warnings();
        for (String warning : current) {
            if (!logged.contains(warning)) {
                log.accept(new TraceEvent.Warning(TraceEvent.Topic.SESSION, warning));
            }
        }
        logged = current;
    }

    private List<String> warnings() {
        PeerInspection now = core.get();
        return now == null ? List.of() : warningsFor(now.tree());
    }

    /** Returns the warnings about the highest counters of {@code tree}. */
    public static List<String> warningsFor(DataTree tree) {
        return tree.sequences().atLeast(WARN_FROM).stream()
                .limit(MAX_WARNINGS)
                .map(SequenceMonitor::describe)
                .toList();
    }

    private static String describe(Usage counter) {
        String state = counter.isExhausted()
                ? " is exhausted, so sequential creates under it fail with NodeExists"
                : " is at " + 100L * counter.value() / SequenceCounters.LIMIT
                        + "% of its limit, at which sequential creates under it will fail";
        String fix = counter.path().equals("/") ? "" : ", or stop them and delete and recreate the znode";
        return "The sequence counter of " + counter.path() + state + "; move its clients to another parent znode" + fix;
    }
}
