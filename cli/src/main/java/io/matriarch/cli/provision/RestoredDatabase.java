package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.provision.directory.PrivateFiles;
import io.matriarch.cli.restore.RestoreCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import picocli.CommandLine;

/**
 * The database with which all hosts start after {@code deploy --from-backup}. Each restore chooses a new ensemble ID, so the result stays
 * in the ensemble directory until the servers are serving, and a repeated command sends the same files.
 *
 * @param files the directory whose content the hosts receive
 */
record RestoredDatabase(Path files) {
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
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int exitCode = new CommandLine(new RestoreCommand())
                .setOut(writer)
                .setErr(writer)
                .execute("--from=" + backup, "--at=latest", "--data-dir=" + files.resolve("restored"), "--yes");
        // The rest of the output has the steps that deploy takes over.
        output.toString()
                .lines()
                .takeWhile(line -> !line.startsWith("Restored the database to") && !line.startsWith("Usage:"))
                .forEach(runner::report);
        if (exitCode != 0) {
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
