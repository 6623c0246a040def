package io.matriarch.backup.restore;

import io.matriarch.backup.archive.Moment;
import io.matriarch.backup.subtree.PlanPolicy;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The settings that every restore has.
 *
 * @param from a backup, or the dataDir or zoo.cfg of a server; null for the history of the ensemble that receives a subtree
 * @param logDir the server's dataLogDir; null if {@code from} implies it
 * @param includesMoment whether the transaction at {@code moment} is restored too
 * @param allowsForeign whether the source may be from another ensemble
 * @param saveDir the directory for a copy of what the restore replaces
 * @param isConfirmed false for a dry run
 */
public record RestoreSettings(
        @Nullable Path from,
        @Nullable Path logDir,
        Moment moment,
        boolean includesMoment,
        boolean allowsForeign,
        Path saveDir,
        boolean isConfirmed) {
    /**
     * The settings for one subtree. Both paths include any chroot.
     *
     * @param overwrites whether to restore znodes that have changed since the restore point
     * @param renumbers whether a sequential znode gets a new number if a newer znode has its name
     * @param undoneUntil the end of the deletion or overwrite to undo; null to restore a state
     * @param undoesDeletes whether {@code undoneUntil} ends a deletion
     * @param moreSessions the sessions whose changes are undone besides those of the first one
     */
    public record Subtree(
            String sourcePath,
            String targetPath,
            boolean overwrites,
            boolean renumbers,
            PlanPolicy.Extras extras,
            PlanPolicy.Counters counters,
            @Nullable Moment undoneUntil,
            boolean undoesDeletes,
            List<Long> moreSessions) {}

    /**
     * The settings for the whole database.
     *
     * @param epoch the lowest epoch of the restored database; null for one that no ensemble has used
     * @param skipsWait whether the servers accept sessions before old leases have run out
     * @param ignoresRateLimit whether to restore although another restore was only minutes ago
     */
    public record Database(@Nullable Long epoch, boolean skipsWait, boolean ignoresRateLimit) {}
}
