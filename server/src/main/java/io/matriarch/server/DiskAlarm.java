package io.matriarch.server;

import io.matriarch.core.port.TraceEvent;
import io.netty.channel.EventLoop;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Logs a warning while an fsync of the log is blocked, at doubling intervals. Nothing else would report it before it completes. */
final class DiskAlarm {
    static final int FIRST_SECONDS = 3;

    private final ForceTimes forces;
    private final Path directory;
    private final Consumer<TraceEvent> told;
    private long dueSeconds = FIRST_SECONDS;

    private DiskAlarm(ForceTimes forces, Path directory, Consumer<TraceEvent> told) {
        this.forces = forces;
        this.directory = directory;
        this.told = told;
    }

    /**
     * Checks once per second for as long as {@code loop} runs.
     *
     * @param directory the directory of the transaction log
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the task ends with the event loop
    static void begin(EventLoop loop, ForceTimes forces, Path directory, Consumer<TraceEvent> told) {
        loop.scheduleWithFixedDelay(new DiskAlarm(forces, directory, told)::look, 1, 1, TimeUnit.SECONDS);
    }

    private void look() {
        long seconds = forces.lastingSeconds(System.nanoTime());
        if (seconds < FIRST_SECONDS) {
            dueSeconds = FIRST_SECONDS;
        } else if (seconds >= dueSeconds) {
            dueSeconds = 2 * seconds;
            told.accept(new TraceEvent.Warning(
                    TraceEvent.Topic.STORAGE,
                    "the disk has not answered for " + seconds + " s: an fsync of the transaction log in " + directory
                            + " is blocked, and this server acknowledges no writes until it completes; check"
                            + " the disk, and move the server if the disk does not recover"));
        }
    }
}
