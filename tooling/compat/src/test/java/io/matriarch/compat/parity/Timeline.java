package io.matriarch.compat.parity;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.locks.LockSupport;

/** The record of what the generator did and saw in one trial, with the same clock as the server logs. Thread-safe. */
final class Timeline {
    static final String FILE = "timeline.log";

    private final StringBuilder lines = new StringBuilder();

    /** Waits for a time that is part of an event or of the load. */
    static void pass(long millis) {
        long deadlineNanos = System.nanoTime() + millis * 1_000_000;
        for (long left = millis * 1_000_000; left > 0; left = deadlineNanos - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
    }

    synchronized void note(String text) {
        lines.append(Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + text + "\n");
    }

    synchronized void writeTo(Path directory) throws IOException {
        Files.writeString(Files.createDirectories(directory).resolve(FILE), lines.toString());
    }
}
