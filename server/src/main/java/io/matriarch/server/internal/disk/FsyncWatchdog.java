package io.matriarch.server.internal.disk;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.link.Periodic;
import io.netty.channel.EventLoop;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/** Logs a warning while an fsync of the log is blocked, at doubling intervals. Nothing else would report it before it completes. */
public final class FsyncWatchdog {
    public static final int FIRST_SECONDS = 3;

    private final FsyncLatencies fsyncs;
    private final Path directory;
    private final Consumer<TraceEvent> warnings;
    private long dueSeconds = FIRST_SECONDS;

    private FsyncWatchdog(FsyncLatencies fsyncs, Path directory, Consumer<TraceEvent> warnings) {
        this.fsyncs = fsyncs;
        this.directory = directory;
        this.warnings = warnings;
    }

    /**
     * Checks once per second for as long as {@code loop} runs.
     *
     * @param directory the directory of the transaction log
     */
    public static void begin(EventLoop loop, FsyncLatencies fsyncs, Path directory, Consumer<TraceEvent> warnings) {
        Periodic.run(loop, Duration.ofSeconds(1), new FsyncWatchdog(fsyncs, directory, warnings)::check);
    }

    private void check() {
        long seconds = fsyncs.pendingSeconds(System.nanoTime());
        if (seconds < FIRST_SECONDS) {
            dueSeconds = FIRST_SECONDS;
        } else if (seconds >= dueSeconds) {
            dueSeconds = 2 * seconds;
            warnings.accept(new TraceEvent.Warning(
                    TraceEvent.Topic.STORAGE,
                    "the disk has not answered for " + seconds + " s: an fsync of the transaction log in " + directory
                            + " is blocked, and this server acknowledges no writes until it completes; check"
                            + " the disk, and move the server if the disk does not recover"));
        }
    }
}
