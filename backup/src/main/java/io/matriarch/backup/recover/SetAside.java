package io.matriarch.backup.recover;

import io.matriarch.server.DirectoryLocks;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.HistorySetAside;
import io.matriarch.storage.HistorySetAside.Move;
import io.matriarch.storage.StorageOptions;
import io.matriarch.storage.TolerantFileSystem;
import io.matriarch.wire.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Moves the history of a stopped member into a kept copy, so that the member starts empty and takes the ensemble's data. */
public final class SetAside {
    /** The instructions for the operator after an interruption or a failure. */
    public static final String INCOMPLETE = "No data was lost. Run the command again before you start the server.";

    private final ServerConfig config;
    private final Path zooCfg;
    private final FileSystem files;
    private final RecoveryOutput output;

    public SetAside(ServerConfig config, Path zooCfg, FileSystem volume, RecoveryOutput output) {
        this.config = config;
        this.zooCfg = zooCfg.toAbsolutePath();
        this.files = new TolerantFileSystem(volume, output::warn);
        this.output = output;
    }

    /**
     * Moves the history, or only reports it if {@code isDryRun}. An interrupted run can be repeated.
     *
     * @throws RefusedException if the server is running or its files must not be changed; nothing was changed
     * @throws IOException if the disk fails; no data was lost
     */
    public void run(boolean isDryRun) throws RefusedException, IOException, InterruptedException {
        String advice = "If the disk is new, create that directory and run the command again.";
        DirectoryLocks locks = new StoppedServer(config, "set-aside", advice, output::warn).lock(isDryRun);
        try {
            StorageOptions options = StorageOptions.in(
                            config.dataDir().toAbsolutePath().toString())
                    .withLogDir(config.dataLogDir().toAbsolutePath().toString());
            HistorySetAside history = new HistorySetAside(files, options);
            List<Move> moves = history.plan();
            if (moves.isEmpty()) {
                output.line("Server " + config.self() + " is already empty. Start it to take the ensemble's data."
                        + " Earlier copies are in version-2/former.N.");
            } else if (isDryRun) {
                list("Would move ", moves);
                output.paragraph("This was a dry run. Nothing was changed.");
            } else {
                output.enter(INCOMPLETE);
                history.perform();
                list("Moved ", moves);
                printNextSteps(moves);
            }
        } finally {
            if (locks != null) {
                locks.close();
            }
        }
    }

    private void list(String verb, List<Move> moves) {
        for (Move move : moves) {
            long snapshots = move.names().stream()
                    .filter(name -> name.startsWith("snapshot."))
                    .count();
            long logs = move.names().stream()
                    .filter(name -> name.startsWith("log."))
                    .count();
            output.line(verb + count(snapshots, "snapshot") + ", " + count(logs, "log") + " and "
                    + count(move.names().size() - snapshots - logs, "other file") + " of server " + config.self());
            output.literal("from " + move.from());
            output.literal("to   " + move.to());
        }
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    private void printNextSteps(List<Move> moves) {
        output.paragraph("Start the server. It takes the ensemble's data. The copy stays until you delete it.");
        output.paragraph("To undo this, stop the server and run:");
        output.literal("matriarch set-aside " + ShellWords.quoted(zooCfg));
        moves.forEach(move -> output.literal(move.undoCommand()));
    }
}
