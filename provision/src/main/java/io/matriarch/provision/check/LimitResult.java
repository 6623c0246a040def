package io.matriarch.provision.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of testing one restriction.
 *
 * @param details the findings, with the way out if there is a problem
 * @param used the measured amount, in bytes or as a count; null if nothing was measured
 * @param limit the limit, in the same unit; null if there is no single number
 */
public record LimitResult(
        Status status,
        List<String> details,
        @Nullable Long used,
        @Nullable Long limit) {
    /** The verdict. */
    public enum Status {
        /** The server would not start. */
        REFUSED,
        /** The server would start, but reject work that ZooKeeper accepts. */
        EXCEEDED,
        /** The limit is close, or may matter. */
        WARNING,
        /** The result depends on clients or other servers, or the test could not run. */
        UNKNOWN,
        /** The restriction does not apply to the present configuration and data. */
        PASSED
    }

    /** Returns a result without numbers. */
    public static LimitResult of(Status status, String... details) {
        return new LimitResult(status, List.of(details), null, null);
    }

    /** Returns a result with this status, or a pass if {@code problems} is empty. */
    public static LimitResult ifAny(Status status, List<String> problems) {
        return new LimitResult(problems.isEmpty() ? Status.PASSED : status, problems, null, null);
    }

    static LimitResult unknown(String detail) {
        return of(Status.UNKNOWN, detail);
    }
}
