package io.matriarch.bench.minority;

import io.matriarch.harness.ensemble.Background;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Lets a process run for 2% of the time, as a container's CPU quota would. It uses signals, which need no privilege. */
final class CpuThrottle {
    private static final long STOPPED_NANOS = 245_000_000;
    private static final long RUNNING_NANOS = 5_000_000;

    private final AtomicLong stoppedNanos = new AtomicLong();
    private CompletableFuture<Void> task = CompletableFuture.allOf();
    private volatile boolean isLimited;

    void limit(long pid) {
        isLimited = true;
        task = Background.run(() -> throttle(pid));
    }

    /** Waits until the process runs freely. */
    void removeLimit() {
        isLimited = false;
        task.join();
    }

    /** Returns the total length of the periods in which the kernel reported the process as stopped. */
    long stoppedNanos() {
        return stoppedNanos.get();
    }

    private void throttle(long pid) {
        // A new process for each signal would take CPU time from the healthy servers.
        try (ChildProcess shell = ProcessCommand.shell("while read -r name; do kill -s $name " + pid + "; done")
                .start()) {
            while (isLimited) {
                shell.input().append("STOP\n").flush();
                LockSupport.parkNanos(STOPPED_NANOS);
                if (Files.readString(Path.of("/proc", Long.toString(pid), "status"))
                        .contains("State:\tT")) {
                    stoppedNanos.addAndGet(STOPPED_NANOS);
                }
                shell.input().append("CONT\n").flush();
                LockSupport.parkNanos(RUNNING_NANOS);
            }
            shell.input().close();
            shell.awaitExit();
        } catch (IOException e) {
            // The process has exited. The case reports that it did not rejoin.
        }
    }
}
