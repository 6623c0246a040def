package io.matriarch.core.database;

/** The causes for which a server delays or rejects a request, or disconnects a client or a learner (ADR 14). */
public enum Overload {
    /** Requests that waited for memory before they were read. */
    REQUEST_DELAYED,
    /** Responses that waited for memory or for other large reads before they were built. */
    RESPONSE_DELAYED,
    /** Half ticks in which the oldest proposal did not commit, because the fastest quorum or the leader's disk was slow. */
    COMMIT_DELAYED,
    /** Snapshots for which transactions on this server had to wait. */
    SNAPSHOT_BEHIND,

    /** Writes that were rejected because they would grow the tree beyond its limit. */
    TREE_FULL,
    /** Writes that were rejected because too much was uncommitted. */
    PROPOSALS_FULL,
    /** Multis that were rejected because of their number of operations. */
    MULTI_TOO_LARGE,
    /** Reads that were rejected because of the size of their response. */
    RESPONSE_TOO_LARGE,
    /** Sessions that were refused. */
    SESSIONS_FULL,
    /** Connections that were refused for lack of memory. */
    CONNECTIONS_FULL,

    /** Connections that were closed because a request had waited for the session timeout, or too long for a quorum. */
    DEADLINE_EXCEEDED,
    /** Connections that were closed to free the memory of their requests, responses, events or watches. */
    CLIENT_EVICTED,

    /** Half ticks in which a learner lacked commits that were older than a tick. No write waits for it. */
    LEARNER_BEHIND,
    /** Learners that were disconnected because they could not keep up. */
    LEARNER_DROPPED,
    /** Attempts to synchronize a learner whose heap cannot hold the tree. */
    LEARNER_TOO_SMALL
}
