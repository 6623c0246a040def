package io.matriarch.candidate;

import java.util.Objects;

/**
 * A reason why an election or a recipe cannot work at the moment; see {@link ElectionSession#problems()}.
 *
 * <p>{@code UNREACHABLE} starts after 3 seconds, or half of a shorter session timeout, and ends with the next connection. {@code DENIED}
 * and {@code FAILING} end when a retry succeeds, {@code DATA_LOST} when the data is restored, and {@code OVERRUN} when the work returns. A
 * blocking call, such as {@code acquire()}, reports a rejected request to its caller instead.
 *
 * @param cause the kind of problem, for metrics and health checks
 * @param message the operation, the path and the reason, as in the corresponding warning
 */
public record Problem(Cause cause, String message) {
    /** The kinds of problems. Later releases may add more. */
    public enum Cause {
        /** No server opens or resumes a session: they are down, cut off or have no quorum. */
        UNREACHABLE,
        /** The servers reject the client's credentials, or an ACL denies a request. */
        DENIED,
        /** The servers have lost data, so fencing tokens would fall; see {@link ElectionSession.Builder#rejoinAfterDataLoss}. */
        DATA_LOST,
        /** A request keeps failing for another reason, or the servers are too slow to renew a lease. */
        FAILING,
        /**
         * The work of a former leader has not stopped. It blocks its election, or keeps this instance out of it. Also a job's run whose
         * instance has died or is cut off, for as long as that run blocks the job.
         */
        OVERRUN
    }

    /** Checks that both components are present. */
    public Problem {
        Objects.requireNonNull(cause, "cause");
        Objects.requireNonNull(message, "message");
    }
}
