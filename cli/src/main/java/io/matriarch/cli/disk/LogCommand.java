package io.matriarch.cli.disk;

import io.matriarch.cli.archive.ConfigArgument;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.storage.HighWaterMark;
import io.matriarch.storage.StoredFile;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
            "  matriarch log --summary conf/zoo.cfg          summaries and problems",
            "  matriarch log --data --from 0x100000005 version-2/log.100000001",
        })
public final class LogCommand extends PrintCommand {
    @Parameters(
            arity = "1..*",
            paramLabel = "FILE|DIR|ZOO.CFG",
            description =
                    "A log file, a dataLogDir, its version-2 directory, or a server's configuration file (*.cfg, *.conf, *.properties).")
    private List<Path> places = List.of();

    @Option(
            names = "--snapshots",
            paramLabel = "DIR",
            description = "Directory with the snapshots to replay from (default: from zoo.cfg, or the log directory).")
    private @Nullable Path snapshotPlace;

    @Override
    List<Path> places() {
        return places;
    }

    @Override
    void read(Path argument, Report report) throws IOException {
        ToolConfig.Directories configured = ConfigArgument.directories(spec, argument);
        Path place = configured == null ? argument : configured.dataLogDir();
        StoredFile only = Files.isDirectory(place) ? null : StoredFile.at(place.toString());
        String directory = only == null ? place.toString() : only.directory();
        String dataDir = directoryOf(
                "--snapshots",
                snapshotPlace,
                configured == null ? directory : configured.dataDir().toString());
        // Read the mark before the logs, because a running server keeps advancing both.
        Zxid highWater = highWaterIn(dataDir);
        List<StoredFile> logs = StoredFile.logsIn(files, directory);
        if (only == null && logs.isEmpty() && configured == null) {
            throw new ParameterException(
                    spec.commandLine(),
                    place + " contains no transaction logs; specify the server's zoo.cfg or its dataLogDir");
        }
        List<StoredFile> snapshots = StoredFile.snapshotsIn(files, dataDir);
        if (only != null && !logs.contains(only)) {
            // The file does not have a standard log name, so its place in the history is unknown. Read it on its own.
            logs = List.of(only);
            highWater = Zxid.NONE;
        }
        LogPrinter reading = new LogPrinter(files, snapshots, highWater, range, appearance, report);
        for (int i = 0; i < logs.size(); i++) {
            StoredFile log = logs.get(i);
            // Logs before the requested file are only replayed to build the tree. They are not reported.
            boolean isAsked = only == null || log.equals(only);
            StoredFile following = i == logs.size() - 1 ? null : logs.get(i + 1);
            reading.read(log, isAsked, following == null || log.equals(only), following);
            if (only != null && isAsked) {
                return;
            }
        }
        if (logs.isEmpty()) {
            reading.reportNoLogs(directory);
        } else if (snapshots.isEmpty()) {
            report.print(Finding.note(
                    dataDir,
                    "contains no snapshots to replay from, so no digest was verified",
                    configured == null ? "if this is a dataLogDir, specify the server's zoo.cfg instead" : ""));
        }
    }

    private Zxid highWaterIn(String directory) throws IOException {
        Path place = Path.of(directory).toAbsolutePath().normalize();
        return HighWaterMark.in(files, String.valueOf(place.endsWith("version-2") ? place.getParent() : place));
    }
}
