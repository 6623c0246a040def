package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.provision.directory.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The database with which all hosts start after {@code deploy --from-backup} or {@code --empty}. Each one has a new ensemble ID, so it
 * stays in the ensemble directory until the servers are serving, and a repeated command sends the same files.
 *
 * @param files the directory whose content the hosts receive
 */
record RestoredDatabase(Path files, Deployment.Restorer restorer, StartingPolicy policy) {
    private static final String SOURCE = "source";

    /** Whether an earlier command with this backup, or with none, was interrupted, so that some hosts may have the database already. */
    boolean isPreparedFrom(@Nullable Path backup) throws IOException {
        String source = PrivateFiles.readIfPresent(files.resolve(SOURCE));
        // Release 0.3.0 did not record the backup.
        return Files.exists(files.resolve("restored/id"))
                && (source == null ? backup != null : source.equals(nameOf(backup)));
    }

    private static String nameOf(@Nullable Path backup) {
        return backup == null ? "" : backup.toAbsolutePath().normalize().toString();
    }

    /**
     * Writes the latest state of {@code backup} with the directory's policy, unless the hosts have begun to receive it. Returns
     * {@link #files}, or null if the servers can start without a database.
     */
    @Nullable
    Path prepare(@Nullable Path backup, boolean hasBegun, StepRunner runner) throws OperationException, IOException {
        if (hasBegun) {
            runner.report("Continuing with the database in " + files + ".");
            return files;
        }
        delete();
        if (backup == null && !policy.hasRules()) {
            return null;
        }
        PrivateFiles.write(files.resolve(SOURCE), nameOf(backup));
        Path restored = files.resolve("restored");
        PrivateFiles.write(restored.resolve(".keep"), "");
        if (backup == null) {
            policy.writeEmpty(restored);
        } else {
            runner.report("Reading " + backup + ".");
            if (!restorer.restore(backup, restored)) {
                delete();
                throw new OperationException("the backup cannot be restored. No host was changed.");
            }
            policy.addToRestored(restored);
        }
        PrivateFiles.write(restored.resolve("id"), UUID.randomUUID() + "\n");
        return files;
    }

    void delete() throws IOException {
        PrivateFiles.deleteTree(files);
    }
}
