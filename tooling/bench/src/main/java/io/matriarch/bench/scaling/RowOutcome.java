package io.matriarch.bench.scaling;

import java.time.Duration;

/** The result of one client at one size. */
sealed interface RowOutcome {
    /** A verified result. The threads and the resident memory are the peaks of the client's process. */
    record Measured(long operations, Cost cost, long threads, long residentKilobytes) implements RowOutcome {
        double nanosPerOperation() {
            return (double) cost.nanos() / operations;
        }
    }

    record TimedOut(Duration limit) implements RowOutcome {}

    /** The client did not run, because it had exceeded the time limit at the usual size. */
    record Skipped() implements RowOutcome {}

    /** The client failed, or its result was wrong. */
    record Failed(String reason) implements RowOutcome {}
}
