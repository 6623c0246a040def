package io.matriarch.cli.history;

import io.matriarch.cli.archive.Archive;
import io.matriarch.cli.archive.ArchiveException;
import io.matriarch.cli.archive.ConfigArgument;
import io.matriarch.cli.archive.Moment;
import io.matriarch.cli.archive.MomentParser;
import io.matriarch.cli.contact.Address;
import io.matriarch.cli.contact.ClientAccess;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.restore.SessionRecordQuery;
import io.matriarch.cli.subtree.ZnodePaths;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.Progress;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.server.history.SessionRecordFiles;
import io.matriarch.server.internal.log.LogText;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StoredHistory;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zookeeper.client.ConnectStringParser;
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
                    + " It changes nothing. It starts with a summary of the deletions and overwrites, each with the command that"
                    + " undoes it. Exit codes: 0 on"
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

    private static final int MAX_ON_TERMINAL = 20;
    private static final String OTHER_RECORDS =
            " If it connected to another Matriarch server, add that server with --clients-from.";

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
            converter = MomentParser.class,
            description = "Omit earlier changes. Examples: 13:05, '1h30m ago', 2026-03-01T14:05:00Z, 0x100000005.")
    private @Nullable Moment since;

    @Option(
            names = "--until",
            paramLabel = "TIME|ZXID",
            converter = MomentParser.class,
            description = "Omit later changes.")
    private @Nullable Moment until;

    @Option(names = "--no-descendants", description = "List only the changes to PATH itself.")
    private boolean omitsDescendants;

    @Option(names = "--summary", description = "Print only the deletions and overwrites, not each change.")
    private boolean isSummary;

    @Option(
            names = "--all",
            description = "Also summarize what looks like ordinary work, and list every change on a terminal too.")
    private boolean listsAll;

    @Option(names = "--diff", description = "Show the changed data and ACLs.")
    private boolean showsDiff;

    @Option(names = "--json", description = "Print one JSON object per line.")
    private boolean isJson;

    @Option(
            names = "--clients-from",
            paramLabel = "DIR|URL",
            split = ",",
            description =
                    "The data directories or admin ports of other servers (default: the admin ports of the running ones). Only the server that a client connected to"
                            + " knows its address and users. Admin ports need an administrator's --auth, and HTTPS uses"
                            + " the stores of --client-configuration.")
    private List<String> clientSources = List.of();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions(
            "The servers to query for clients, and to name in the printed command. Default: those of the source.");

    @Override
    public Integer call() {
        validatePath();
        PrintWriter out = spec.commandLine().getOut();
        try {
            period(since, until);
            Archive archive = Archive.open(source, logDir);
            HistoryScan.Query query = new HistoryScan.Query(
                    path,
                    !omitsDescendants,
                    period(resolved("--since", since, archive), resolved("--until", until, archive)));
            SessionClients clients = clients();
            archive.unusableSnapshots().forEach(problem -> note("some history may be missing: " + problem));
            if (archive.ranges().get(0).first().isOfRestored()) {
                note(
                        "the history starts with a restore of the whole database. For earlier changes, use --from with an older backup,"
                                + " or with a directory version-2/former.N of a server.");
            }
            HistoryScan scan = print(archive, query, clients, out);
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

    /** Reads the history twice, because the summary comes first and decides whether other servers must be queried. */
    private HistoryScan print(Archive archive, HistoryScan.Query query, SessionClients clients, PrintWriter out)
            throws IOException {
        HistoryPrinter printer = isJson
                ? new HistoryJson(out, showsDiff)
                : new HistoryText(out, showsDiff, AnsiStyle.isWanted(), ZoneId.systemDefault());
        Progress progress = new ProgressLine(spec.commandLine().getErr(), AnsiStyle.isTerminal());
        HistoryScan first = new HistoryScan(query, clients, isSummary ? printer : HistoryPrinter.SILENT, out, progress);
        first.skip(isSummary ? Long.MAX_VALUE : 0);
        ArchiveException damage = null;
        try {
            first.run(archive);
        } catch (ArchiveException e) {
            damage = e; // The incidents before the damage can still be undone.
        }
        String servers = servers(archive, first);
        boolean isAnyUnknown = first.unknownClients() > 0
                || first.incidents().shown().stream().anyMatch(incident -> clients.of(incident.first()) == null);
        if (isAnyUnknown && servers != null && clientSources.isEmpty()) {
            queryServers(servers, clients);
        }
        if (!isJson || isSummary) {
            summarize(first.incidents(), servers, clients, printer);
        }
        if (isSummary && damage != null) {
            throw damage;
        } else if (isSummary) {
            return first;
        }
        HistoryScan second = new HistoryScan(query, clients, printer, out, progress);
        if (AnsiStyle.isTerminal() && !isJson && !listsAll && first.changes() > MAX_ON_TERMINAL) {
            second.skip(first.changes() - MAX_ON_TERMINAL);
            note("showing the latest " + MAX_ON_TERMINAL + " of " + first.changes() + " changes; --all lists all.");
        }
        try {
            second.run(archive);
        } finally {
            if (isJson) {
                summarize(first.incidents(), servers, clients, printer);
            }
        }
        if (second.unknownClients() > 0 && clientSources.isEmpty()) {
            note("the client is unknown for " + second.unknownClients() + " of " + second.changes() + " changes."
                    + OTHER_RECORDS);
        }
        return second;
    }

    /** A zoo.cfg is preferred to the stored configuration, which a copy may have from other servers. */
    private @Nullable String servers(Archive archive, HistoryScan scan) throws IOException {
        if (connection.hasServers()) {
            return connection.connectString();
        } else if (!ConfigArgument.isConfig(source)) {
            // A server without a myid, or one that has run standalone, is not one of the members that its data lists.
            Path dataDir = dataDir(source);
            boolean isOfMember = archive.isBackup()
                    || (Files.exists(dataDir.resolve("myid"))
                            && !StoredHistory.hasRunStandalone(new RealFileSystem(), dataDir.toString()));
            return isOfMember ? RestoreSuggestion.serversIn(scan.configuration()) : null;
        }
        List<Address> configured = ConfigArgument.clientAddresses(source);
        return configured.isEmpty()
                ? null
                : configured.stream().map(Address::toString).collect(Collectors.joining(","));
    }

    private @Nullable Moment resolved(String option, @Nullable Moment given, Archive archive) throws IOException {
        Moment moment = given == null ? null : archive.interpret(given);
        if (moment instanceof Moment.AtTime at) {
            note(option + " is " + Moment.format(at.millis(), at.time().getZone()) + ".");
        } else if (moment instanceof Moment.AtZxid at && given instanceof Moment.Decimal) {
            note(option + " is zxid " + at.zxid() + ".");
        }
        return moment;
    }

    private void validatePath() {
        path = ZnodePaths.withoutTrailingSlash(path);
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw usage("Invalid PATH '" + LogText.escape(path)
                    + "': expected a znode path that starts with /, such as /app.");
        }
    }

    private Period period(@Nullable Moment start, @Nullable Moment end) {
        Period period = new Period(start, end);
        if (start instanceof Moment.Latest) {
            throw usage("Invalid value 'latest' for --since: expected a time or a zxid, such as '10m ago'.");
        } else if (period.isReversed()) {
            throw usage("--since is later than --until: swap them.");
        }
        return period;
    }

    private void summarize(
            Incidents incidents, @Nullable String servers, SessionClients clients, HistoryPrinter printer) {
        // The path of an incident includes any chroot.
        RestoreSuggestion restore = new RestoreSuggestion(
                source,
                logDir,
                servers == null ? null : servers.replaceFirst("/.*", ""),
                connection.client().arguments());
        List<Incident> shown = listsAll || isJson ? incidents.all() : incidents.shown();
        shown.forEach(incident -> printer.incident(incident, clients.of(incident.first()), restore.command(incident)));
        if (!shown.isEmpty() && servers == null) {
            note("replace " + RestoreSuggestion.PLACEHOLDER + " with the connect string, or pass it with --servers.");
        }
        if (!incidents.describeOmitted(shown).isEmpty()) {
            note(incidents.describeOmitted(shown));
        }
        if (isSummary && shown.isEmpty()) {
            note("nothing was deleted or overwritten in this period.");
        } else if (isSummary && shown.stream().anyMatch(incident -> clients.of(incident.first()) == null)) {
            note("a client is unknown." + OTHER_RECORDS);
        }
    }

    private void queryServers(String servers, SessionClients clients) {
        List<Address> addresses;
        try {
            addresses = new ConnectStringParser(servers)
                    .getServerAddresses().stream()
                            .map(address -> new Address(address.getHostString(), address.getPort()))
                            .toList();
        } catch (IllegalArgumentException e) {
            throw usage("Invalid --servers '" + servers + "': expected host:port[,host:port...].");
        }
        ClientAccess access = access();
        for (URI admin : AdminPorts.of(addresses, access)) {
            fetch(clients, admin, access);
        }
    }

    private void fetch(SessionClients clients, URI admin, ClientAccess access) {
        try {
            SessionRecordQuery.read(admin, access, clients::add);
        } catch (IOException e) {
            note("cannot read the session record of " + admin + ": " + LogText.escape(String.valueOf(e.getMessage()))
                    + ".");
        }
    }

    /** Merges the session records. One that cannot be read gives a warning, because the history is useful without it. */
    private SessionClients clients() {
        SessionClients clients = new SessionClients();
        ClientAccess access = access();
        read(clients, dataDir(source));
        for (String other : clientSources) {
            if (other.matches("(?i)https?://.*")) {
                fetch(clients, uri(other), access);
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
