package io.matriarch.cli.history;

import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.Moment;
import io.matriarch.backup.archive.SourceConfig;
import io.matriarch.backup.history.ClientSources;
import io.matriarch.backup.history.DataOrigin;
import io.matriarch.backup.history.HistoryListing;
import io.matriarch.backup.history.HistoryOutput;
import io.matriarch.backup.history.HistoryPrinter;
import io.matriarch.backup.history.HistorySettings;
import io.matriarch.backup.history.HistorySettings.Layout;
import io.matriarch.backup.history.InvalidQueryException;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.cli.archive.MomentParser;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.option.PathArgument;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.ColorOption;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.server.internal.log.LogText;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code matriarch history}: lists the changes to a subtree. */
@Command(
        name = "history",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "List who changed a znode and its descendants, and when.%n",
            "With an administrator's context, the command reads the logs of the running ensemble. With --from, it reads a"
                    + " backup or the data directory of a Matriarch or ZooKeeper server, which may be running."
                    + " It changes nothing. It starts with a summary of the deletions and overwrites, each with the command that"
                    + " undoes it. Exit codes: 0 on"
                    + " success, 1 if the history cannot be read, 2 for invalid arguments, or if the period has a gap.%n"
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch history /app --context ensemble/admin",
            "  matriarch history /app --from /var/lib/matriarch --since '1h ago'",
            "  matriarch history /app/config --from /backup --diff",
            "  matriarch history /app --from /backup \\",
            "      --clients-from http://zk1:8080,http://zk2:8080,http://zk3:8080",
        })
public final class HistoryCommand implements Callable<Integer> {

    private static final int MAX_ON_TERMINAL = 20;

    @Spec
    private CommandSpec spec;

    @Mixin
    private PathArgument pathArgument =
            new PathArgument("Required. The znode's full path, including any chroot. It need not exist anymore.");

    @Mixin
    private ColorOption colors = new ColorOption();

    private String path = "";

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "A backup, a server's dataDir or its zoo.cfg (default: the files of the running leader).")
    private @Nullable Path source;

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
                            + " knows its address and users. Admin ports need an administrator's credentials or certificate.")
    private List<String> clientSources = List.of();

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions(
            "The servers to query for clients, and to name in the printed command. Default: those of the source.");

    @Override
    public Integer call() {
        validatePath();
        if (source == null) {
            if (logDir != null || !connection.hasServers()) {
                throw usage(
                        logDir != null
                                ? "--log-dir needs --from."
                                : "Specify a running ensemble with --context or --servers, or a backup or dataDir with --from.");
            }
        } else if (SourceConfig.isConfig(source) && !namesAdminPorts()) {
            connection.worksOnConfig(source);
        } else {
            connection.worksOnFiles(List.of());
        }
        PrintWriter out = spec.commandLine().getOut();
        try {
            return new HistoryListing(settings(), sources(), this::sourcesOfMembers, output(out))
                    .run()
                    .exitCode();
        } catch (InvalidQueryException e) {
            throw usage(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            note(
                    e instanceof ArchiveException || e.getClass() == IOException.class
                            ? String.valueOf(e.getMessage())
                            : "cannot read " + (source == null ? "the history" : source) + ": " + e);
            return Outcome.NOT_DONE.exitCode();
        } finally {
            out.flush();
        }
    }

    private HistorySettings settings() {
        Layout layout = isSummary ? Layout.SUMMARY_ONLY : isJson ? Layout.SUMMARY_LAST : Layout.SUMMARY_FIRST;
        boolean isComplete = listsAll || isJson;
        long maxChanges = AnsiStyle.isTerminal() && !isComplete ? MAX_ON_TERMINAL : Long.MAX_VALUE;
        return new HistorySettings(
                source, logDir, path, !omitsDescendants, since, until, layout, isComplete, maxChanges);
    }

    private HistoryOutput output(PrintWriter out) {
        HistoryPrinter printer = isJson
                ? new HistoryJson(out, showsDiff)
                : new HistoryText(out, showsDiff, colors.isEnabled(), ZoneId.systemDefault());
        Progress progress = new ProgressLine(spec.commandLine().getErr(), AnsiStyle.isTerminal());
        // checkError also flushes. An error means that the reader of a pipe has quit.
        return new HistoryOutput(printer, this::note, progress, out::checkError);
    }

    private void validatePath() {
        path = ZnodePaths.withoutTrailingSlash(pathArgument.required());
        try {
            PathUtils.validatePath(path);
        } catch (IllegalArgumentException e) {
            throw usage("Invalid PATH '" + LogText.escape(path)
                    + "': expected a znode path that starts with /, such as /app.");
        }
    }

    /** Such ports may belong to another ensemble, which must not receive the credentials of the default context. */
    private boolean namesAdminPorts() {
        return clientSources.stream().anyMatch(other -> other.contains("://"));
    }

    /** Uses the default context once the data has shown that it belongs to that ensemble. */
    private Optional<ClientSources> sourcesOfMembers(DataOrigin origin) {
        if (!origin.members().isBlank()) {
            connection.worksOnData(origin.members());
        } else if (!namesAdminPorts()) {
            connection.limitDefault(
                    context -> origin.isConfirmedBy(context.addresses(), context.adminUrls(), context.access()));
        }
        return connection.hasServers() ? Optional.of(sources()) : Optional.empty();
    }

    private ClientSources sources() {
        try {
            return new ClientSources(
                    clientSources,
                    connection.connectString(),
                    connection.client().access(),
                    connection.adminUrls(),
                    connection.suggestions());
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
