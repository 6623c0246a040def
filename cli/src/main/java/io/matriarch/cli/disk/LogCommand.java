package io.matriarch.cli.disk;

import io.matriarch.backup.disk.LogInspection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code matriarch log}: prints and verifies transaction logs. */
@Command(
        name = "log",
        mixinStandardHelpOptions = true,
        description = {
            "Print and verify Matriarch or Apache ZooKeeper transaction logs.%n",
            "The command verifies the checksum of each record and checks that no record is missing. Where a snapshot"
                    + " precedes the records, it replays them to verify their digests. It changes no files. Exit codes: 0"
                    + " no problems, 1 problems found, 2 invalid arguments or an unreadable file. With --summary or"
                    + " --snapshots, it also exits with 2 if the snapshot that is needed to verify the digests is"
                    + " missing.%n"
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
    boolean namesDigestSource() {
        return snapshotPlace != null;
    }

    @Override
    void read(Path argument, Report report) throws IOException {
        LogInspection.run(
                argument, existingDirectory("--snapshots", snapshotPlace), new LogPrinter(range, appearance, report));
    }
}
