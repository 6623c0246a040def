package io.matriarch.candidate.internal.cache;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The znodes that a recipe still has to read, with a limit on the reads in flight. A session answers requests in order, so an unlimited
 * burst of reads would delay all other recipes. Used on the session's thread.
 *
 * <p>The size of a reply is unknown until it arrives, and a lease renewal waits behind it. So each burst starts with one read. The limit
 * grows with each small reply, and drops with a large one.
 */
final class ReadQueue {
    static final int MAX_IN_FLIGHT = 32;

    /** The content that the reads in flight may return if they are as large as the last reply. */
    static final int MAX_BYTES = 512 * 1024;

    private final Consumer<String> read;
    private final Set<String> waiting = new LinkedHashSet<>();
    private int inFlight;
    private int limit = 1;

    /** Lowered for the rest of a burst that large replies have interrupted. Otherwise each new attempt could fail at the same place. */
    private int ceiling = MAX_IN_FLIGHT;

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

    /** Cancels a read. Returns false if it is not waiting. */
    boolean remove(String path) {
        return waiting.remove(path);
    }

    /** Adapts the limit to the content of a reply, before {@link #done}. */
    void received(byte @Nullable [] content) {
        int fitting = content == null ? ceiling : Math.max(1, MAX_BYTES / (content.length + 1));
        limit = Math.min(limit + 1, Math.min(fitting, ceiling));
    }

    void done() {
        inFlight--;
        if (inFlight == 0 && waiting.isEmpty()) {
            limit = 1;
            ceiling = MAX_IN_FLIGHT;
        }
        send();
    }

    void pause(boolean value) {
        isPaused = value;
        send();
    }

    /** Forgets all reads. The caller must ignore the replies to those in flight. */
    void reset() {
        if (inFlight > limit) {
            ceiling = limit;
        }
        limit = 1;
        waiting.clear();
        inFlight = 0;
    }

    private void send() {
        while (!isPaused && inFlight < limit && !waiting.isEmpty()) {
            String next = waiting.iterator().next();
            waiting.remove(next);
            inFlight++;
            read.accept(next);
        }
    }
}
