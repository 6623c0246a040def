package io.matriarch.candidate;

import io.matriarch.candidate.internal.group.BarrierParty;
import java.time.Duration;

/**
 * A double barrier for a fixed number of processes. {@link #enter} returns when all parties have arrived, and {@link #leave} when all live
 * parties have left. A party that dies is not counted until it enters again.
 *
 * <p>The first party that sees all others creates a marker znode, so that a slow party does not miss the moment if a fast one leaves. One
 * {@code Barrier} object represents one party. It is not thread-safe, and may be reused after {@code leave}.
 *
 * <p>A party that loses its znode counts as dead until it has rejoined. After an outage that outlasts the session timeout, a restore or a
 * deletion, the parties rejoin and wait. A {@code leave} that is in progress can return before the others have rejoined.
 */
public final class Barrier implements AutoCloseable {
    private final BarrierParty party;

    Barrier(BarrierParty party) {
        this.party = party;
    }

    /**
     * Enters the barrier and waits until all parties have arrived. After the timeout, leaves again and returns false.
     *
     * @throws IllegalStateException if this party has already entered, the servers reject a request, or the session is closed
     */
    public boolean enter(Duration timeout) throws InterruptedException {
        return party.enter(timeout);
    }

    /** Leaves the barrier and waits until all parties have left. Returns false after the timeout. */
    public boolean leave(Duration timeout) throws InterruptedException {
        return party.leave(timeout);
    }

    /** Leaves the barrier without waiting for the other parties. */
    @Override
    public void close() {
        party.close();
    }
}
