package io.matriarch.bench.soak;

/** The faults that a soak test injects into servers and candidates. */
public enum FaultKind {
    /** SIGKILL of a server, followed by a restart. */
    SERVER_KILLED("server killed", 3),
    /** SIGSTOP of a server, followed by SIGCONT. */
    SERVER_PAUSED("server paused", 3),
    /** All servers are paused at once. */
    QUORUM_PAUSED("all servers paused", 1),
    /** SIGKILL of a candidate process, followed by a restart. */
    CANDIDATES_KILLED("candidates killed", 4),
    /** SIGSTOP of a candidate process, followed by SIGCONT. */
    CANDIDATES_PAUSED("candidates paused", 5),
    /** All traffic between a candidate process and the servers is dropped for a while. */
    CANDIDATES_SILENCED("candidates partitioned", 4),
    /** All connections of a candidate process are closed. It can reconnect immediately. */
    CONNECTIONS_BROKEN("candidates' connections broken", 2),
    /** The leader resigns. */
    RESIGNED("leader resigned", 3),
    /** SIGKILL of a service's sidecar, followed by a restart. */
    SIDECAR_KILLED("sidecar killed", 3),
    /** SIGTERM of a service's sidecar, followed by a restart. */
    SIDECAR_STOPPED("sidecar stopped", 3),
    /** SIGSTOP of a service's sidecar, followed by SIGCONT. */
    SIDECAR_PAUSED("sidecar paused", 3);

    private final String label;
    private final int weight;

    FaultKind(String label, int weight) {
        this.label = label;
        this.weight = weight;
    }

    String label() {
        return label;
    }

    boolean needsSidecar() {
        return this == SIDECAR_KILLED || this == SIDECAR_STOPPED || this == SIDECAR_PAUSED;
    }

    /** Returns whether this fault ends a process of a candidate's host. */
    boolean endsProcess() {
        return this == CANDIDATES_KILLED || this == SIDECAR_KILLED || this == SIDECAR_STOPPED;
    }

    /** Returns the relative frequency of this fault. */
    int weight() {
        return weight;
    }
}
