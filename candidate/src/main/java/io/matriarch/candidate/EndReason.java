package io.matriarch.candidate;

/** The reason why a {@link Leadership} ended. Later releases may add more. */
public enum EndReason {
    /** The application called {@link Candidacy#resign()}, its task returned, or its listener threw. */
    RESIGNED,
    /** An operator or {@link Candidacy#stepAsideFor} moved the leadership, or a candidate with a higher priority joined. */
    HANDED_OVER,
    /** The health check failed, or the work of an earlier leadership is stuck. */
    UNHEALTHY,
    /** The candidacy or its session was closed, for example at shutdown. */
    CLOSED,
    /** The lease was not renewed in time, because the servers were unreachable or slow, or this process was paused. */
    LEASE_EXPIRED,
    /** The session expired. Another candidate may lead already. */
    SESSION_EXPIRED,
    /** The candidate's znode was deleted, or is no longer first or readable. Another candidate may lead already. */
    ZNODE_LOST,
    /** The run of a job has reached its {@linkplain ScheduledJob.Builder#timeLimit time limit}. */
    TIME_LIMIT
}
