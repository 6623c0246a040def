package io.matriarch.backup.history;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.Moment;
import io.matriarch.backup.archive.ServerHistory;
import io.matriarch.backup.archive.SourceConfig;
import io.matriarch.backup.history.HistorySettings.Layout;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StoredHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists the changes to a subtree, with a summary of the deletions and overwrites and the commands that undo them.
 *
 * <p>Control characters in data and names are escaped, and password hashes are masked. The rules for clients, causes and gaps are in
 * docs/reference/history.md.
 */
public final class HistoryListing {
    private static final String OTHER_RECORDS =
            " If it connected to another Matriarch server, add that server with --clients-from.";

    private final HistorySettings settings;
    private final Function<DataOrigin, Optional<ClientSources>> sourcesOfMembers;
    private ClientSources sources;
    private final HistoryOutput output;
    private final SessionClients clients = new SessionClients();

    /** {@code sourcesOfMembers} may replace {@code sources} when it receives the origin of the data. */
    public HistoryListing(
            HistorySettings settings,
            ClientSources sources,
            Function<DataOrigin, Optional<ClientSources>> sourcesOfMembers,
            HistoryOutput output) {
        this.settings = settings;
        this.sources = sources;
        this.output = output;
        this.sourcesOfMembers = sourcesOfMembers;
    }

    private SessionRecordLoader records() {
        return new SessionRecordLoader(sources, clients, output.notes());
    }

    /**
     * Reads the source and reports its history.
     *
     * @return UNKNOWN if the period has a gap
     * @throws InvalidQueryException if the period or a source of clients is invalid
     */
    public Outcome run() throws IOException {
        period(settings.since(), settings.until());
        Path source = settings.source();
        if (source != null) {
            return list(Archive.open(source, settings.logDir()));
        }
        try (ServerHistory history = ServerHistory.download(
                SessionRecordLoader.addressesIn(Objects.requireNonNull(sources.servers())),
                sources.adminUrls(),
                sources.access(),
                output.progress())) {
            return list(history.open());
        }
    }

    private Outcome list(Archive archive) throws IOException {
        if (archive.lacksLogs() && !archive.isDownloaded()) {
            String hint = Objects.requireNonNullElse(settings.logDir(), settings.source())
                    + " has no transaction log. If the server has a dataLogDir, specify its zoo.cfg with --from,"
                    + " or that directory with --log-dir.";
            // A server also has no log between a restore and its next write.
            if (!archive.ranges().get(archive.ranges().size() - 1).last().isOfRestored()) {
                throw new IOException(hint);
            }
            output.note(hint);
        }
        HistoryScan.Query query = new HistoryScan.Query(
                settings.path(),
                settings.isRecursive(),
                period(resolved("--since", settings.since(), archive), resolved("--until", settings.until(), archive)));
        records().readRecords(settings.source());
        archive.unusableSnapshots().forEach(problem -> output.note("some history may be missing: " + problem));
        if (archive.ranges().get(0).first().isOfRestored()) {
            output.note(
                    "the history starts with a restore of the whole database. For earlier changes, use --from with an older backup,"
                            + " or with a directory version-2/former.N of a server.");
        }
        HistoryScan scan = print(archive, query);
        if (scan.hasGap()) {
            output.note(
                    "the history does not cover the whole period, so it is unknown whether " + settings.path()
                            + " changed in the gap. Use --from with another backup or server, or exclude the gap with --since or --until.");
            return Outcome.UNKNOWN;
        } else if (scan.changes() == 0) {
            output.note(
                    scan.hasExisted()
                            ? settings.path() + " did not change in this period."
                            : settings.path()
                                    + " does not exist in this period. Check the path, and include the client's chroot.");
        }
        return Outcome.DONE;
    }

    /** Reads the history twice, because the summary comes first and decides whether other servers must be queried. */
    private HistoryScan print(Archive archive, HistoryScan.Query query) throws IOException {
        boolean isSummary = settings.layout() == Layout.SUMMARY_ONLY;
        HistoryScan first = new HistoryScan(query, clients, isSummary ? output : output.withoutPrinter());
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
        if (isAnyUnknown && servers != null && sources.records().isEmpty()) {
            records().queryServers(servers);
        }
        if (settings.layout() != Layout.SUMMARY_LAST) {
            summarize(first, servers);
        }
        if (isSummary && damage != null) {
            throw damage;
        } else if (isSummary) {
            return first;
        }
        HistoryScan second = new HistoryScan(query, clients, output);
        if (first.changes() > settings.maxChanges()) {
            second.skip(first.changes() - settings.maxChanges());
            output.note("showing the latest " + settings.maxChanges() + " of " + first.changes()
                    + " changes; --all lists all.");
        }
        try {
            second.run(archive);
        } finally {
            if (settings.layout() == Layout.SUMMARY_LAST) {
                summarize(first, servers);
            }
        }
        if (second.unknownClients() > 0 && sources.records().isEmpty()) {
            output.note("the client is unknown for " + second.unknownClients() + " of " + second.changes() + " changes."
                    + OTHER_RECORDS);
        }
        return second;
    }

    /** A zoo.cfg is preferred to the stored configuration, which a copy may have from other servers. */
    private @Nullable String servers(Archive archive, HistoryScan scan) throws IOException {
        Path source = settings.source();
        if (source == null || sources.servers() != null) {
            return sources.servers();
        } else if (!SourceConfig.isConfig(source)) {
            // A server without a myid, or one that has run standalone, is not one of the members that its data lists.
            Path dataDir = SessionRecordLoader.dataDir(source);
            boolean isOfMember = archive.isBackup()
                    || (Files.exists(dataDir.resolve("myid"))
                            && !StoredHistory.hasRunStandalone(new RealFileSystem(), dataDir.toString()));
            if (!isOfMember && !scan.configuration().isBlank()) {
                return null;
            }
            sources = sourcesOfMembers.apply(scan.origin()).orElse(sources);
            return sources.servers() != null ? sources.servers() : RestoreSuggestion.serversIn(scan.configuration());
        }
        List<Address> configured =
                SourceConfig.clientAddresses(source, sources.access().isSecure());
        return configured.isEmpty()
                ? null
                : configured.stream().map(Address::toString).collect(Collectors.joining(","));
    }

    private @Nullable Moment resolved(String option, @Nullable Moment given, Archive archive) throws IOException {
        Moment moment = given == null ? null : archive.interpret(given);
        if (moment instanceof Moment.AtTime at) {
            output.note(option + " is " + Moment.format(at.millis(), at.time().getZone()) + ".");
        } else if (moment instanceof Moment.AtZxid at && given instanceof Moment.Decimal) {
            output.note(option + " is zxid " + at.zxid() + ".");
        }
        return moment;
    }

    private static Period period(@Nullable Moment start, @Nullable Moment end) {
        Period period = new Period(start, end);
        if (start instanceof Moment.Latest) {
            throw new InvalidQueryException(
                    "Invalid value 'latest' for --since: expected a time or a zxid, such as '10m ago'.");
        } else if (period.isReversed()) {
            throw new InvalidQueryException("--since is later than --until: swap them.");
        }
        return period;
    }

    private void summarize(HistoryScan scan, @Nullable String servers) {
        Incidents incidents = scan.incidents();
        RestoreSuggestion restore = new RestoreSuggestion(
                settings.source(),
                settings.logDir(),
                sources.servers() != null
                        ? sources.commands()
                        : sources.commands().withServers(servers == null ? RestoreSuggestion.PLACEHOLDER : servers));
        List<Incident> shown = settings.listsRoutine() ? incidents.all() : incidents.shown();
        shown.forEach(incident ->
                output.printer().incident(incident, clients.of(incident.first()), restore.command(incident)));
        // Only an administrator gets a server's files, and may also restore everything.
        if (!shown.isEmpty() && scan.isProtected() && settings.source() != null) {
            output.note(settings.path()
                    + " is protected. To restore it, the command needs the context of its owner or of an"
                    + " administrator, such as --context ensemble/admin. The context of a backup cannot restore.");
        }
        if (!shown.isEmpty() && servers == null) {
            output.note("replace " + RestoreSuggestion.PLACEHOLDER
                    + " with the connect string, or pass it with --servers or --context.");
        }
        if (!incidents.describeOmitted(shown).isEmpty()) {
            output.note(incidents.describeOmitted(shown));
        }
        boolean isSummary = settings.layout() == Layout.SUMMARY_ONLY;
        if (isSummary && shown.isEmpty() && !scan.hasGap()) {
            output.note("nothing was deleted or overwritten in this period.");
        } else if (isSummary && shown.stream().anyMatch(incident -> clients.of(incident.first()) == null)) {
            output.note("a client is unknown." + OTHER_RECORDS);
        }
    }
}
