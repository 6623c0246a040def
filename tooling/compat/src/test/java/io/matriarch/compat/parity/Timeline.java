package io.matriarch.compat.parity;

import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** The record of what the generator did and saw in one trial, with the same clock as the server logs. Thread-safe. */
public final class Timeline {
    static final String FILE = "timeline.log";

    private final StringBuilder lines = new StringBuilder();

    /** Waits for a time that is part of an event or of the load. */
    static void pass(long millis) {
        long deadlineNanos = System.nanoTime() + millis * 1_000_000;
        for (long left = millis * 1_000_000; left > 0; left = deadlineNanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    public synchronized void note(String text) {
        lines.append(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + text + "\n");
    }

    private synchronized void writeTo(Path directory) throws IOException {
        Files.writeString(Files.createDirectories(directory).resolve(FILE), lines.toString());
    }

    /** Replaces {@code logs} with this record, and the logs and configuration files of the servers that ran in {@code directory}. */
    public void keepWithLogs(Path directory, Path logs) throws IOException {
        ChildProcesses.delete(logs.toFile());
        writeTo(logs);
        try (Stream<Path> files = Files.walk(directory, 2)) {
            for (Path file : files.filter(path -> path.getFileName().toString().matches(".*\\.log|zoo\\.cfg.*"))
                    .toList()) {
                if (Files.exists(file.resolveSibling("server.log"))) {
                    Path copy = logs.resolve(directory.relativize(file));
                    Files.createDirectories(copy.getParent());
                    Files.copy(file, copy);
                }
            }
        }
    }
}
