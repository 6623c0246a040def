package io.matriarch.cli.history;

import io.matriarch.cli.archive.Archive;
import io.matriarch.cli.archive.ArchiveException;
import io.matriarch.cli.archive.ConfigArgument;
import io.matriarch.cli.archive.Moment;
import io.matriarch.cli.contact.ClientAccess;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.Progress;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.server.internal.log.LogText;
import io.matriarch.server.internal.sessionrecord.SessionRecordFiles;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.ConnectException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code matriarch history}: lists the changes to a subtree. */
@Command(
        name = "history",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "List who changed a znode and its descendants, and when.%n",
            "The command reads a backup or the data directory of a Matriarch or ZooKeeper server, which may be running."
                    + " It changes nothing. After a deletion, it prints the restore command that undoes it. Exit codes: 0 on"
                    + " success, 1 if the history cannot be read, 2 for invalid arguments.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch history /app --from /var/lib/matriarch --since '1h ago'",
            "  matriarch history /app/config --from /backup --diff",
            "  matriarch history /app --from /backup \\",
            "      --clients-from http://zk1:8080,http://zk2:8080,http://zk3:8080",
        })
public final class HistoryCommand implements Callable<Integer> {
    /** The directories below a dataDir that an operator may give in its place. */
    private static final Pattern SUBDIRECTORY =
            Pattern.compile("version-2|former\\.\\d+|" + SessionRecordFiles.DIRECTORY);

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "PATH",
            description = "The znode's full path, including any chroot. It need not exist anymore.")
    private String path = "";

    @Option(
            names = "--from",
            required = true,
            paramLabel = "DIR",
            description = "A backup, a server's dataDir or its zoo.cfg.")
    private Path source = Path.of("");

    @Option(
            names = "--log-dir",
            paramLabel = "DIR",
            description = "The server's dataLogDir (default: from zoo.cfg, or dataDir).")
    private @Nullable Path logDir;

    @Option(
            names = "--since",
            paramLabel = "TIME|ZXID",
            converter = Moment.Parser.class,
            description = "Omit earlier changes. Examples: '10m ago', 2026-03-01T14:05:00Z, 0x100000005.")
    private @Nullable Moment since;

    @Option(
            names = "--until",
            paramLabel = "TIME|ZXID",
            converter = Moment.Parser.class,
            description = "Omit later changes.")
    private @Nullable Moment until;

    @Option(names = "--no-descendants", description = "List only the changes to PATH itself.")
    private boolean omitsDescendants;

    @Option(names = "--diff", description = "Show the changed data and ACLs.")
    private boolean showsDiff;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean isJson;

    @Option(
            names = "--clients-from",
            paramLabel = "DIR|URL",
            split = ",",
            description =
                    "The data directories or admin ports of other servers. Only the server that a client connected to"
                            + " knows its address and users. Admin ports need an administrator's --auth, and HTTPS uses"
                            + " the stores of --client-configuration.")
    private List<String> clientSources = List.of();

    @Mixin
    private ConnectionOptions connection =
            new ConnectionOptions("Used for the printed restore command. Default: from the stored configuration.");

    @Override
    public Integer call() throws InterruptedException {
        HistoryScan.Query query = query();
        PrintWriter out = spec.commandLine().getOut();
        HistoryPrinter printer = isJson
                ? new HistoryJson(out, showsDiff)
                : new HistoryText(out, showsDiff, AnsiStyle.isWanted(), ZoneId.systemDefault());
        try {
            Archive archive = Archive.open(source, logDir);
            SessionClients clients = clients();
            archive.unusableSnapshots().forEach(problem -> note("some history may be missing: " + problem));
            if (archive.ranges().get(0).first().isOfRestored()) {
                note(
                        "the history starts with a restore of the whole database. For earlier changes, use --from with an older backup,"
                                + " or with a directory version-2/former.N of a server.");
            }
            HistoryScan scan = new HistoryScan(
                    query,
                    clients,
                    printer,
                    out,
                    new Progress(spec.commandLine().getErr(), AnsiStyle.isTerminal()));
            try {
                scan.run(archive);
            } finally {
                conclude(scan, clients, printer);
            }
            if (scan.changes() == 0) {
                note(
                        scan.hasExisted()
                                ? path + " did not change in this period."
                                : path
                                        + " does not exist in this period. Check the path, and include the client's chroot.");
            }
            return ExitCode.OK;
        } catch (IOException e) {
            note(
                    e instanceof ArchiveException || e.getClass() == IOException.class
                            ? String.valueOf(e.getMessage())
                            : "cannot read " + source + ": " + e);
            return ExitCode.SOFTWARE;
        } finally {
            out.flush();
        }
    }

    private HistoryScan.Query query() {
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw usage("Invalid PATH '" + LogText.escape(path)
                    + "': expected a znode path that starts with / and does not end with /, such as /app.");
        }
        Period period = new Period(since, until);
        if (since instanceof Moment.Latest) {
            throw usage("Invalid value 'latest' for --since: expected a time or a zxid, such as '10m ago'.");
        } else if (period.isReversed()) {
            throw usage("--since is later than --until: swap them.");
        }
        return new HistoryScan.Query(path, !omitsDescendants, period);
    }

    /** Prints the restore commands. They are valid even if damage ended the scan early. */
    private void conclude(HistoryScan scan, SessionClients clients, HistoryPrinter printer) {
        String servers = connection.connectString();
        RestoreSuggestion restore = new RestoreSuggestion(
                source,
                logDir,
                servers != null ? servers : RestoreSuggestion.serversIn(scan.configuration()),
                connection.client().arguments());
        List<Deletion> deletions = scan.deletions();
        deletions.forEach(
                deletion -> printer.deletion(deletion, clients.of(deletion.first()), restore.command(deletion)));
        if (!deletions.isEmpty() && restore.servers() == null) {
            note("replace " + RestoreSuggestion.PLACEHOLDER + " with the connect string, or pass it with --servers.");
        }
        if (scan.unknownClients() > 0 && clientSources.isEmpty()) {
            note("the client is unknown for " + scan.unknownClients() + " of " + scan.changes()
                    + " changes. If it connected to another Matriarch server, add that server with --clients-from.");
        }
    }

    /** Merges the session records. One that cannot be read gives a warning, because the history is useful without it. */
    private SessionClients clients() throws InterruptedException {
        SessionClients clients = new SessionClients();
        ClientAccess access = access();
        read(clients, dataDir(source));
        for (String other : clientSources) {
            if (other.matches("(?i)https?://.*")) {
                try {
                    clients.fetch(uri(other), access);
                } catch (IOException e) {
                    note("cannot read the session record of " + other + ": "
                            + (e instanceof ConnectException
                                    ? "cannot connect. Check the host and the admin port"
                                    : LogText.escape(String.valueOf(e.getMessage())))
                            + ".");
                }
                continue;
            }
            Path dataDir = dataDir(Path.of(other));
            if (!Files.isDirectory(dataDir)) {
                throw usage("Invalid value '" + other
                        + "' for --clients-from: expected a dataDir, a zoo.cfg or a URL such as http://zk2:8080.");
            } else if (!Files.exists(dataDir.resolve(SessionRecordFiles.DIRECTORY))) {
                note(dataDir + " has no session record.");
            }
            read(clients, dataDir);
        }
        return clients;
    }

    private void read(SessionClients clients, Path dataDir) {
        try {
            clients.read(dataDir);
        } catch (IOException e) {
            note("cannot read the session record in " + dataDir + ": " + e
                    + ". Run the command as the owner of the files.");
        }
    }

    private Path dataDir(Path given) {
        ToolConfig.Directories configured = ConfigArgument.directories(spec, given);
        Path directory = configured == null ? given.toAbsolutePath().normalize() : configured.dataDir();
        while (SUBDIRECTORY.matcher(String.valueOf(directory.getFileName())).matches()) {
            directory = directory.resolveSibling("");
        }
        return directory;
    }

    private URI uri(String text) {
        try {
            URI uri = new URI(text);
            if (uri.getRawUserInfo() != null) {
                throw usage("Do not put credentials into a URL for --clients-from: use --auth.");
            } else if (uri.getHost() == null || uri.getPort() > 0xffff) {
                throw new URISyntaxException(text, "invalid host or port");
            }
            return uri;
        } catch (URISyntaxException e) {
            throw usage("Invalid URL '" + text + "' for --clients-from: expected one such as http://zk2:8080.");
        }
    }

    private ClientAccess access() {
        try {
            return connection.client().access();
        } catch (IllegalArgumentException e) {
            throw usage(String.valueOf(e.getMessage()));
        }
    }

    private ParameterException usage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private void note(String text) {
        spec.commandLine().getOut().flush();
        spec.commandLine().getErr().println("matriarch history: " + text);
    }
}
