package io.matriarch.cli.disk;

import io.matriarch.backup.disk.SnapshotInspection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code matriarch snapshot}: prints and verifies snapshots. */
@Command(
        name = "snapshot",
        mixinStandardHelpOptions = true,
        description = {
            "Print and verify Matriarch or Apache ZooKeeper snapshots.%n",
            "The command reads uncompressed, gzip and snappy files. It verifies the checksums and the tree structure,"
                    + " and checks the tree against the digests in the file and in the log, if there are any. It changes no"
                    + " files. Exit codes: 0 no problems, 1 problems found, 2 invalid arguments or an unreadable file. With"
                    + " --summary or --logs, it also exits with 2 if the logs that verify the digests are missing.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch snapshot --summary conf/zoo.cfg          check all snapshots",
            "  matriarch snapshot --data version-2/snapshot.100000001",
            "  matriarch snapshot --json version-2/snapshot.5.gz  one object per line",
        })
public final class SnapshotCommand extends PrintCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|DIR|ZOO.CFG",
            description =
                    "A snapshot file, a dataDir, its version-2 directory, or a server's configuration file (*.cfg, *.conf, *.properties).")
    private List<Path> places = List.of();

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            description = "Directory with the transaction logs (default: from zoo.cfg, or the snapshot directory).")
    private @Nullable Path logPlace;

    @Override
    List<Path> places() {
        return places;
    }

    @Override
    boolean namesDigestSource() {
        return logPlace != null;
    }

    @Override
    void read(Path argument, Report report) throws IOException {
        SnapshotInspection.run(
                argument, existingDirectory("--logs", logPlace), new SnapshotPrinter(range, appearance, report));
    }
}
