package io.matriarch.cli.disk;

import io.matriarch.storage.StoredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code matriarch log}: prints and verifies transaction logs. */
@Command(
        name = "log",
        mixinStandardHelpOptions = true,
        description = {
            "Print and verify Matriarch or Apache ZooKeeper transaction logs.%n",
            "The command verifies the checksum of each record and checks that no record is missing. It also replays"
                    + " the log on a snapshot to verify the digest in each record. It changes no files. Exit codes: 0"
                    + " no problems, 1 problems found, 2 invalid arguments.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch log /var/lib/matriarch              all logs of a server",
            "  matriarch log --summary /var/lib/matriarch    summaries and problems",
            "  matriarch log --data --from 0x100000005 version-2/log.100000001",
        })
public final class LogCommand extends PrintCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|DIR",
            description = "A log file, a dataLogDir, or its version-2 directory.")
    private List<Path> places = List.of();

    @Option(
            names = "--snapshots",
            paramLabel = "DIR",
            description = "Directory with the snapshots to replay from (default: the log directory).")
    private @Nullable Path snapshotPlace;

    @Override
    List<Path> places() {
        return places;
    }

    @Override
    void read(Path place, Report report) throws IOException {
        boolean isDirectory = Files.isDirectory(place);
        StoredFile only = isDirectory ? null : StoredFile.at(place.toString());
        String directory = only == null ? place.toString() : only.directory();
        List<StoredFile> logs = new ArrayList<>(StoredFile.logsIn(files, directory));
        if (isDirectory && logs.isEmpty()) {
            throw new ParameterException(spec.commandLine(), place + " contains no transaction logs");
        }
        List<StoredFile> snapshots = new ArrayList<>(
                StoredFile.snapshotsIn(files, snapshotPlace == null ? directory : snapshotPlace.toString()));
        if (only != null && !logs.contains(only)) {
            // The file does not have a standard log name, so no earlier logs are known. Read it on its own.
            logs = List.of(only);
        }
        LogPrinter reading = new LogPrinter(files, snapshots, range, appearance, report);
        for (int i = 0; i < logs.size(); i++) {
            StoredFile log = logs.get(i);
            // Logs before the requested file are only replayed to build the tree. They are not reported.
            boolean isAsked = only == null || log.equals(only);
            reading.read(log, isAsked, i == logs.size() - 1);
            if (only != null && isAsked) {
                return;
            }
        }
    }
}
