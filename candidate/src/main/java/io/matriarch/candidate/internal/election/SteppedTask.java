package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Leadership;
import io.matriarch.candidate.internal.concurrent.Continuation;
import java.util.Optional;

/** The task of a leader that can wait without a thread. The end of the leadership interrupts or cancels its current step. */
@FunctionalInterface
public interface SteppedTask {
    /** Runs the first step; see {@link Continuation.Step#run}. */
    Optional<Continuation> lead(Leadership leadership) throws Exception;
}
