package io.matriarch.cli.restore;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.backup.archive.Moment;
import io.matriarch.backup.restore.RestoreSettings;
import io.matriarch.backup.restore.RestoreTarget;
import io.matriarch.backup.subtree.PlanPolicy;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.cli.archive.MomentParser;
import io.matriarch.cli.contact.ConnectionOptions;
import io.matriarch.cli.option.PathArgument;
import io.matriarch.cli.option.SessionIdParser;
import io.matriarch.cli.option.TimeSpan;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.common.PathUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code matriarch restore}, and the rules for combining them. */
final class RestoreOptions {
    private static final int MAX_TIMEOUT_MILLIS = 3_600_000;
    private static final List<String> RESTORE_ONLY =
            List.of("--from", "--log-dir", "--at", "--before", "--path", "--data-dir", "--epoch", "--no-wait");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--from",
            paramLabel = "DIR",
            description = "A backup, or the dataDir or zoo.cfg of a running or stopped server. With PATH and an"
                    + " administrator's context, the default is the files of the running leader.")
    private @Nullable Path from;

    @Option(names = "--log-dir", paramLabel = "DIR", description = "The server's dataLogDir, if --from is its dataDir.")
    private @Nullable Path logDir;

    @Option(
            names = "--at",
            paramLabel = "WHEN",
            converter = MomentParser.class,
            description =
                    "The last zxid or time to include, such as 0x300000a2f, 13:05, '1h30m ago', 2026-03-01T14:05:00Z or latest.")
    private @Nullable Moment at;

    @Option(
            names = "--before",
            paramLabel = "WHEN",
            converter = MomentParser.class,
            description = "Instead of --at: the first zxid or time to exclude.")
    private @Nullable Moment before;

    @Mixin
    private ConnectionOptions connection = new ConnectionOptions("The ensemble to restore into. A /CHROOT may follow.");

    @Mixin
    private PathArgument pathArgument = new PathArgument("The subtree to restore. A chroot applies to the source too.");

    private @Nullable String path;

    @Option(
            names = "--to",
            paramLabel = "PATH",
            description = "Restore the subtree at this path instead. Its parent must exist.")
    private @Nullable String to;

    @Option(
            names = "--overwrite",
            description = "Also restore the data and ACLs of znodes that have changed since then.")
    private boolean overwrites;

    @Option(
            names = "--delete-extra",
            description = "Also delete the znodes of the subtree that were created since then, except ephemeral ones.")
    private boolean deletesExtra;

    @Option(
            names = "--deleted-until",
            paramLabel = "ZXID",
            converter = MomentParser.class,
            description =
                    "Restore only what the session of --before deleted until ZXID, each znode as it was when it was deleted.")
    private @Nullable Moment deletedUntil;

    @Option(
            names = "--more-sessions",
            paramLabel = "ID",
            split = ",",
            converter = SessionIdParser.class,
            description = "With --deleted-until, also restore what these sessions deleted.")
    private List<Long> moreSessions = List.of();

    @Option(
            names = "--written-until",
            paramLabel = "ZXID",
            converter = MomentParser.class,
            description = "With --overwrite, restore only what the session of --before overwrote until ZXID.")
    private @Nullable Moment writtenUntil;

    @Option(
            names = "--renumber",
            description = "Give a numbered znode a new sequence number if a newer znode has its name.")
    private boolean renumbers;

    @Option(
            names = "--counters",
            paramLabel = "auto|all|none",
            converter = CountersConverter.class,
            description =
                    "The sequence counters to advance. auto, the default, refuses if one is more than a million behind, unless"
                            + " its znode has sequential children.")
    private PlanPolicy.Counters counters = PlanPolicy.Counters.AUTO;

    @Option(
            names = "--data-dir",
            paramLabel = "NEW",
            description = "Write the whole database to this new data directory.")
    @Nullable
    Path dataDir;

    @Option(
            names = "--admin",
            paramLabel = "URL",
            split = ",",
            description = "Admin ports among which to find the leader's (default: the context's, or discovered).")
    private List<URI> adminUrls = List.of();

    @Option(
            names = "--epoch",
            paramLabel = "N",
            description = "The lowest epoch for the restored database (default: one that no ensemble has used).")
    private @Nullable Long epoch;

    @Option(
            names = "--save-dir",
            paramLabel = "DIR",
            description = "Where to save what the restore replaces (default: the current directory).")
    private List<Path> saveDirs = List.of();

    @Option(
            names = "--ignore-rate-limit",
            description = "Restore the whole database although another restore was only minutes ago.")
    private boolean ignoresRateLimit;

    @Option(names = "--allow-foreign", description = "Accept a source from another ensemble.")
    private boolean allowsForeign;

    @Option(
            names = "--no-wait",
            description =
                    "Accept new sessions before old leases have run out. Two instances of a service may then lead at once.")
    private boolean skipsWait;

    @Option(
            names = "--end-wait",
            description =
                    "Restore nothing, but end the wait for old leases that is in progress. The risk is that of --no-wait.")
    boolean endsWait;

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = TimeSpan.OrSeconds.class,
            description =
                    "How long to wait for a connection or a leader (default: 30s)." + " A bare number is in seconds.")
    private long timeoutMillis = 30_000;

    @Option(names = "--verbose", description = "List every znode, not only the first 20 of each kind.")
    boolean isVerbose;

    @Option(names = "--yes", description = "Make the changes.")
    boolean isConfirmed;

    /** Accepts the lowercase names. */
    static final class CountersConverter implements ITypeConverter<PlanPolicy.Counters> {
        @Override
        public PlanPolicy.Counters convert(String text) {
            if (!text.matches("auto|all|none")) {
                throw new TypeConversionException("'" + text + "' is invalid: expected auto, all or none");
            }
            return PlanPolicy.Counters.valueOf(text.toUpperCase(Locale.ROOT));
        }
    }

    /** Throws ParameterException if the options do not fit together. */
    void validate() {
        path = pathArgument.value();
        ParseResult given = spec.commandLine().getParseResult();
        if (endsWait) {
            require(connection.hasServers(), "--end-wait needs --servers");
            RESTORE_ONLY.forEach(option ->
                    require(!given.hasMatchedOption(option), option + " does not apply to --end-wait; remove it"));
            require(path == null, "PATH does not apply to --end-wait; remove it");
        } else {
            require(from != null || (path != null && logDir == null), "Missing required option: '--from=DIR'");
            require((at == null) != (before == null), "give either --at or --before");
        }
        require(
                dataDir == null ? connection.hasServers() : connection.ownConnectString() == null,
                "give either --servers or --data-dir");
        require(path == null || dataDir == null, "--path needs --servers; --data-dir restores the whole database");
        require(
                path != null || (to == null && !overwrites && !deletesExtra),
                "--to, --overwrite and --delete-extra need --path");
        require(path == null || !skipsWait, "--no-wait applies only to the whole database; remove it or --path");
        require(path == null || epoch == null, "--epoch applies only to the whole database; remove it or --path");
        require(
                adminUrls.isEmpty() || from == null || (path == null && dataDir == null),
                "--admin applies only to --servers without --path, or without --from");
        require(
                timeoutMillis >= 1 && timeoutMillis <= MAX_TIMEOUT_MILLIS,
                "--timeout must be between 1ms and " + TimeSpan.format(MAX_TIMEOUT_MILLIS) + ", not "
                        + TimeSpan.format(timeoutMillis));
        for (URI url : adminUrls) {
            require(
                    String.valueOf(url.getScheme()).matches("https?")
                            && url.getHost() != null
                            && url.getUserInfo() == null
                            && url.getQuery() == null,
                    "--admin needs URLs such as http://zk1:8080, without credentials");
        }
        if (dataDir == null) {
            require(
                    path != null || connectString().getChrootPath() == null,
                    "--servers has a chroot, but without --path the whole database is restored; add --path /");
        }
        validateSubtree();
    }

    private void validateSubtree() {
        ParseResult given = spec.commandLine().getParseResult();
        for (String option : List.of("--deleted-until", "--written-until", "--renumber", "--counters")) {
            require(path != null || !given.hasMatchedOption(option), option + " needs --path");
        }
        require(undoneUntil() == null || before != null, "--deleted-until and --written-until need --before");
        require(deletedUntil == null || writtenUntil == null, "give either --deleted-until or --written-until");
        require(moreSessions.isEmpty() || deletedUntil != null, "--more-sessions needs --deleted-until");
        require(writtenUntil == null || overwrites, "--written-until needs --overwrite");
        require(
                !ignoresRateLimit || (path == null && dataDir == null),
                "--ignore-rate-limit applies only to --servers without --path");
        if (path != null) {
            path = ZnodePaths.withoutTrailingSlash(path);
            to = to == null ? null : ZnodePaths.withoutTrailingSlash(to);
            requirePath("--path", path);
            requirePath("--to", Objects.requireNonNullElse(to, path));
        }
    }

    private void requirePath(String option, String given) {
        try {
            PathUtils.validatePath(given);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(), "invalid " + option + " '" + given + "': " + e.getMessage(), e);
        }
        require(
                !ZnodePaths.isReserved(absolute(given)),
                option + " " + given + " is managed by the servers; use the shell's setquota and reconfig instead");
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new ParameterException(spec.commandLine(), problem);
        }
    }

    RestoreSettings settings() {
        return new RestoreSettings(
                from,
                logDir,
                Objects.requireNonNull(at != null ? at : before),
                at != null,
                allowsForeign,
                saveDir(),
                isConfirmed);
    }

    RestoreSettings.Subtree subtree() {
        return new RestoreSettings.Subtree(
                sourcePath(),
                targetPath(),
                overwrites,
                renumbers,
                extras(),
                counters,
                undoneUntil(),
                deletedUntil != null,
                moreSessions);
    }

    RestoreSettings.Database database() {
        return new RestoreSettings.Database(epoch, skipsWait, ignoresRateLimit);
    }

    /** The end of the deletion or overwrite to undo; null to restore a state. --delete-extra needs a whole state. */
    private @Nullable Moment undoneUntil() {
        return deletesExtra ? null : deletedUntil != null ? deletedUntil : writtenUntil;
    }

    private PlanPolicy.Extras extras() {
        return deletesExtra
                ? PlanPolicy.Extras.DELETE
                : undoneUntil() != null ? PlanPolicy.Extras.IGNORE : PlanPolicy.Extras.KEEP;
    }

    /** The last value counts, so that an operator can append one to a printed command. */
    private Path saveDir() {
        return saveDirs.isEmpty() ? Path.of("") : saveDirs.get(saveDirs.size() - 1);
    }

    boolean isSubtree() {
        return path != null;
    }

    /** The root of the subtree in the source, including the chroot. */
    private String sourcePath() {
        return absolute(Objects.requireNonNull(path));
    }

    /** The root of the subtree in the ensemble, including the chroot. */
    private String targetPath() {
        return to == null ? sourcePath() : absolute(to);
    }

    private String absolute(String given) {
        return ZnodePaths.below(connectString().getChrootPath(), given);
    }

    /** Returns the ensemble, without connecting. The session has no chroot, because the chroot itself may need to be restored. */
    RestoreTarget target() {
        try {
            List<Address> addresses = connectString().getServerAddresses().stream()
                    .map(address -> new Address(address.getHostString(), address.getPort()))
                    .toList();
            require(!addresses.isEmpty(), "--servers names no server");
            return new RestoreTarget(
                    addresses,
                    new Network(null, (int) timeoutMillis, connection.client().access()),
                    adminUrls.isEmpty() ? connection.adminUrls() : adminUrls,
                    suggestions());
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
        }
    }

    SuggestedCommands suggestions() {
        return dataDir == null ? connection.suggestions() : SuggestedCommands.BARE;
    }

    private ConnectStringParser connectString() {
        String servers = connection.connectString();
        try {
            return new ConnectStringParser(Objects.requireNonNull(servers));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(
                    spec.commandLine(),
                    "invalid --servers '" + servers + "' (" + e.getMessage()
                            + "); expected host:port[,host:port...][/chroot]",
                    e);
        }
    }
}
