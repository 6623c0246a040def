package io.matriarch.cli.disk;

import io.matriarch.storage.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code matriarch snapshot}: prints and verifies snapshots. */
@Command(
        name = "snapshot",
        mixinStandardHelpOptions = true,
        description = {
            "Print and verify Matriarch or Apache ZooKeeper snapshots.%n",
            "The command reads uncompressed, gzip and snappy files. It verifies the checksums and the tree structure,"
                    + " and checks the tree against the digests in the transaction log. It changes no files. Exit"
                    + " codes: 0 no problems, 1 problems found, 2 invalid arguments.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch snapshot --summary /var/lib/matriarch    check all snapshots",
            "  matriarch snapshot --data version-2/snapshot.100000001",
            "  matriarch snapshot --json version-2/snapshot.5.gz  one object per line",
        })
public final class SnapshotCommand extends PrintCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|DIR",
            description = "A snapshot file, a dataDir, or its version-2 directory.")
    private List<Path> places = List.of();

    @Option(
            names = "--logs",
            paramLabel = "DIR",
            description = "Directory with the transaction logs (default: the snapshot directory).")
    private @Nullable Path logPlace;

    @Override
    List<Path> places() {
        return places;
    }

    @Override
    void read(Path place, Report report) throws IOException {
        boolean isDirectory = Files.isDirectory(place);
        StoredFile only = isDirectory ? null : StoredFile.at(place.toString());
        String directory = only == null ? place.toString() : only.directory();
        List<StoredFile> snapshots = only == null ? StoredFile.snapshotsIn(files, directory) : List.of(only);
        if (snapshots.isEmpty()) {
            throw new ParameterException(spec.commandLine(), place + " contains no snapshots");
        }
        List<StoredFile> logs = StoredFile.logsIn(files, logPlace == null ? directory : logPlace.toString());
        for (StoredFile snapshot : snapshots) {
            new SnapshotPrinter(files, snapshot, logs, range, appearance, report).read();
        }
    }
}
