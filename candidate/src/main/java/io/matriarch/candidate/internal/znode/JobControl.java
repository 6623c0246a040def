package io.matriarch.candidate.internal.znode;

/** The children of a job's path through which an operator controls the job. Only their names matter. */
public final class JobControl {
    /** A persistent znode. While it exists, the leader skips the scheduled times. A run that has started continues. */
    public static final String PAUSED = "paused";

    /**
     * An ephemeral znode that requests one run, also of a paused job. The leader accepts it by deleting it, when no other run is in
     * progress or due. The operator withdraws it in the same way.
     */
    public static final String RUN_NOW = "run-now";

    /** Follows the name of the instance in the record of a requested run. */
    public static final String MANUAL_NOTE = " (manual)";

    /** Follows the name of the instance in the record of a run that was stopped at its time limit. */
    public static final String TIME_LIMIT_NOTE = " (time limit)";

    private JobControl() {}
}
