package io.matriarch.candidate.internal.cache;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The znodes that a recipe still has to read, with a limit on the reads in flight. A session answers requests in order, so an unlimited
 * burst of reads would delay all other recipes. Used on the session's thread.
 */
final class ReadQueue {
    static final int MAX_IN_FLIGHT = 32;

    private final Consumer<String> read;
    private final Set<String> waiting = new LinkedHashSet<>();
    private int inFlight;
    private boolean isPaused;

    /** @param read sends the request; {@link #done} or {@link #reset} must follow */
    ReadQueue(Consumer<String> read) {
        this.read = read;
    }

    /** Does nothing if the path is already waiting. */
    void add(String path) {
        waiting.add(path);
        send();
    }

    void done() {
        inFlight--;
        send();
    }

    void pause(boolean value) {
        isPaused = value;
        send();
    }

    /** Forgets all reads. The caller must ignore the replies to those in flight. */
    void reset() {
        waiting.clear();
        inFlight = 0;
    }

    private void send() {
        while (!isPaused && inFlight < MAX_IN_FLIGHT && !waiting.isEmpty()) {
            String next = waiting.iterator().next();
            waiting.remove(next);
            inFlight++;
            read.accept(next);
        }
    }
}
