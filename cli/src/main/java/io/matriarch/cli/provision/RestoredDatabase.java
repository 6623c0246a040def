package io.matriarch.cli.provision;

import io.matriarch.admin.member.OperationException;
import io.matriarch.admin.member.StepRunner;
import io.matriarch.cli.provision.directory.EnsembleDirectory;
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
    private static Path locationIn(EnsembleDirectory directory) {
        return directory.root().resolve("restoring");
    }

    /** Whether an earlier command was interrupted, so that some hosts may have the database already. */
    static boolean isUnfinished(EnsembleDirectory directory) {
        return Files.exists(locationIn(directory).resolve("restored/id"));
    }

    /** Restores the latest state of {@code backup}. */
    static RestoredDatabase prepare(EnsembleDirectory directory, Path backup, StepRunner runner)
            throws OperationException, IOException {
        Path files = locationIn(directory);
        if (isUnfinished(directory)) {
            runner.report(
                    "Continuing with the database in " + files + ". To read the backup again, delete that directory.");
            return new RestoredDatabase(files);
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
        return new RestoredDatabase(files);
    }

    void finish() throws IOException {
        PrivateFiles.deleteTree(files);
    }
}
