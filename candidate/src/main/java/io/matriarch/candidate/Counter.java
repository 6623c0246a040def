package io.matriarch.candidate;

import io.matriarch.candidate.internal.counter.SharedCounter;

/**
 * A number that processes share. Its znode holds 8 bytes in the format of Curator's DistributedAtomicLong, so both can use the same
 * counter. Each addition is applied exactly once, even if its reply is lost or the session expires. Thread-safe.
 *
 * <p>If a restore sets the counter back or its znode is lost, a session that has used it warns and advances it to the last value that it
 * has seen. A subtree restore that overwrites the znode cannot be told from an addition by Curator. Sessions accept it, and warn once.
 */
public final class Counter {
    private final SharedCounter counter;

    Counter(SharedCounter counter) {
        this.counter = counter;
    }

    /**
     * Returns the current value, which is 0 before the first addition. Waits while the servers are unreachable.
     *
     * @throws IllegalStateException if the servers reject the request or the session is closed
     */
    public long get() throws InterruptedException {
        return counter.get();
    }

    /**
     * Adds {@code number}, which may be negative, and returns the sum. Waits while the servers are unreachable.
     *
     * @throws IllegalStateException if the servers reject the request or the session is closed
     * @throws InterruptedException if the caller is interrupted; the number was then added once or not at all
     */
    public long add(long number) throws InterruptedException {
        return counter.add(number);
    }
}
