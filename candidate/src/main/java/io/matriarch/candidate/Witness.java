package io.matriarch.candidate;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

/**
 * Closes a session at once when the process that holds it has died, by {@code kill -9} too, so that the next candidate leads without
 * waiting for the session's timeout. It learns of the death from the kernel, which closes the dead process's end of a pipe or socket.
 * A process that is paused, swapped out or cut off from the network keeps its end open, and its session.
 *
 * <p>What the dead process had already sent may still arrive: that is what {@linkplain Leadership#fencingToken() tokens} are for.
 *
 * <p>The library calls these methods, and the supplier of a witness, on background threads. A call that takes longer than 10 seconds is
 * interrupted. After a call has thrown or timed out, the library closes the witness, reports that there is no last will, and later requests
 * a new witness from the supplier. {@link #close} may be called while a call that has timed out is still running.
 */
public interface Witness extends AutoCloseable {
    /**
     * Takes this will instead of the one before. May block for some milliseconds.
     *
     * @throws IOException with the reason if no will is left now
     */
    void take(LastWill will) throws IOException;

    /** Complete once this witness is gone while this process lives: it closes nothing any more. */
    CompletableFuture<Void> whenGone();

    /** Ends it; nothing is closed from then on. */
    @Override
    void close();
}
