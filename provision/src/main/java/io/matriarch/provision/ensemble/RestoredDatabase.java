package io.matriarch.provision.ensemble;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.provision.directory.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * The database with which all hosts start after {@code deploy --from-backup}. Each restore chooses a new ensemble ID, so the result stays
 * in the ensemble directory until the servers are serving, and a repeated command sends the same files.
 *
 * @param files the directory whose content the hosts receive
 */
record RestoredDatabase(Path files, Deployment.Restorer restorer) {
    /** Whether an earlier command was interrupted, so that some hosts may have the database already. */
    boolean isPrepared() {
        return Files.exists(files.resolve("restored/id"));
    }

    /** Restores the latest state of {@code backup}, unless the hosts have begun to receive it. Returns {@link #files}. */
    Path prepare(Path backup, boolean hasBegun, StepRunner runner) throws OperationException, IOException {
        if (hasBegun) {
            runner.report("Continuing with the database in " + files + ".");
            return files;
        }
        PrivateFiles.deleteTree(files);
        PrivateFiles.write(files.resolve("restored/.keep"), "");
        runner.report("Reading " + backup + ".");
        if (!restorer.restore(backup, files.resolve("restored"))) {
            PrivateFiles.deleteTree(files);
            throw new OperationException("the backup cannot be restored. No host was changed.");
        }
        PrivateFiles.write(files.resolve("restored/id"), UUID.randomUUID() + "\n");
        return files;
    }

    void delete() throws IOException {
        PrivateFiles.deleteTree(files);
    }
}
