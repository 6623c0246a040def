package io.matriarch.server.metrics;

import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.link.Periodic;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports znodes that approach a limit: of their sequence counter, or of their list of children. Event loop only. */
public final class TreeMonitor {
    /** Stands for a path that the caller may not learn. */
    static final String UNNAMED = "a znode (named in the server's log)";

    private static final long REMINDER_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int MAX_REMEMBERED = 1000;

    private final Supplier<@Nullable PeerInspection> core;
    private final int juteMaxBuffer;
    private final Consumer<TraceEvent> log;
    private final Set<String> logged = new HashSet<>();
    private volatile long maxListBytes;
    private long remindedNanos = System.nanoTime();

    private TreeMonitor(Supplier<@Nullable PeerInspection> core, int juteMaxBuffer, Consumer<TraceEvent> log) {
        this.core = core;
        this.juteMaxBuffer = juteMaxBuffer;
        this.log = log;
    }

    /** Starts checking once per second. {@code core} returns null until the core has started. */
    public static void start(
            EventLoop loop,
            Supplier<@Nullable PeerInspection> core,
            int juteMaxBuffer,
            Metrics metrics,
            ServerWarnings warnings,
            Consumer<TraceEvent> log) {
        TreeMonitor monitor = new TreeMonitor(core, juteMaxBuffer, log);
        metrics.gauge(
                "matriarch_child_list_max_bytes",
                "size of the largest list of children, in bytes; may be 0 if all are below 32768",
                () -> monitor.maxListBytes);
        metrics.gauge(
                "matriarch_child_list_limit_bytes",
                "this server's jute.maxbuffer; a client with the same value cannot read a larger list",
                () -> juteMaxBuffer);
        warnings.registerWithPaths(monitor::warnings);
        Periodic.run(loop, Duration.ofSeconds(1), monitor::check);
    }

    private static List<String> warningsFor(DataTree tree, int juteMaxBuffer, Predicate<String> mayName) {
        return Stream.concat(
                        SequenceMonitor.warningsFor(tree, mayName).stream(),
                        ChildListMonitor.warningsFor(tree, juteMaxBuffer, mayName).stream())
                .distinct()
                .toList();
    }

    /** Updates the metric. Logs each warning at most once an hour, even if it comes and goes. */
    private void check() {
        PeerInspection now = core.get();
        maxListBytes = now == null ? 0 : ChildListMonitor.maxBytes(now.tree());
        long nowNanos = System.nanoTime();
        if (logged.isEmpty() || logged.size() > MAX_REMEMBERED || nowNanos - remindedNanos >= REMINDER_NANOS) {
            logged.clear();
            remindedNanos = nowNanos;
        }
        for (String warning : warnings(path -> true)) {
            if (logged.add(warning)) {
                log.accept(new TraceEvent.Warning(TraceEvent.Topic.SESSION, warning));
            }
        }
    }

    private List<String> warnings(Predicate<String> mayName) {
        PeerInspection now = core.get();
        return now == null ? List.of() : warningsFor(now.tree(), juteMaxBuffer, mayName);
    }
}
