package io.matriarch.storage;

import org.jspecify.annotations.Nullable;

/** A part of the history that this server may have acknowledged cannot be read (DISK-R4). */
final class DamagedLogException extends StorageException {
    static final String ADVICE =
            "The damaged files were kept. If the other servers are healthy, move the contents of this server's"
                    + " version-2 to a safe place, except acceptedEpoch and currentEpoch, and restart the server:"
                    + " the leader will send it a snapshot. Otherwise restore a backup with"
                    + " 'matriarch restore --data-dir', or accept the loss as described in docs/reference/storage-faults.md";

    private static final String STANDALONE_ADVICE =
            "The remaining files were kept. Check dataDir, dataLogDir and their mounts, and put any missing files back."
                    + " Otherwise restore a backup with 'matriarch restore --data-dir', or accept the loss as described in"
                    + " docs/reference/storage-faults.md";

    private final String description;
    private final String advice;
    private final transient @Nullable LogHole hole;

    /** Damage that records from a peer cannot repair. */
    DamagedLogException(String description) {
        this(description, null);
    }

    DamagedLogException(String description, @Nullable LogHole hole) {
        this(description, hole, ADVICE);
    }

    /** Damage for which there is a more specific remedy than {@link #ADVICE}. */
    DamagedLogException(String description, @Nullable LogHole hole, String advice) {
        super(description + ". " + advice);
        this.advice = advice;
        this.description = description;
        this.hole = hole;
    }

    /** The message without the advice. */
    String description() {
        return description;
    }

    /** The records that would repair the damage; null if they cannot be identified. */
    @Nullable
    LogHole hole() {
        return hole;
    }

    String advice() {
        return advice;
    }

    /** The advice for a server that has no peers. */
    String standaloneAdvice() {
        return advice.equals(ADVICE) ? STANDALONE_ADVICE : advice;
    }

    @Override
    public String problem() {
        return description;
    }
}
