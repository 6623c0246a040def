package io.matriarch.compat.guide;

/** The faults of the soak. Each one hits while an instance is in the middle of a write. */
enum GuideFault {
    KILL,
    /** SIGTERM, and a new process in the instance's place. */
    DEPLOYMENT,
    /** SIGSTOP before the write has any lock. */
    PAUSE,
    /** SIGSTOP while the transaction has a lock that the successor needs. */
    PAUSE_BEFORE_COMMIT,
    CUT_FROM_SERVERS,
    CUT_FROM_DATABASE,
    /** The ensemble is down for longer than a session timeout. */
    OUTAGE,
    /** The whole ensemble returns to an earlier backup. */
    RESTORE,
    /** The instance uses all connections of its pool for longer than a session timeout. */
    BUSY_POOL
}
