package io.matriarch.backup.history;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
import io.matriarch.admin.http.AdminPorts;
import io.matriarch.admin.http.AdminUrl;
import io.matriarch.admin.http.SessionHistoryQuery;
import io.matriarch.admin.http.SessionRecordQuery;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.SourceConfig;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.server.history.SessionClient;
import io.matriarch.server.history.SessionEvent;
import io.matriarch.server.history.SessionHistory;
import io.matriarch.server.history.SessionSearch;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Combines what several servers know about one session. Each has its transactions, but only its own servers know its client. */
public final class SessionLookup {
    /** A recorded end is final. Otherwise the server with the newest log knows best. */
    private static final Comparator<SessionHistory> BY_KNOWLEDGE = Comparator.comparing(
                    (SessionHistory each) -> each.ended() != null)
            .thenComparing(each -> each.state() != SessionHistory.State.UNKNOWN)
            .thenComparing(SessionHistory::searchedTo);

    private final long session;
    private final ClientAccess access;
    private final Consumer<String> notes;
    private final SessionClients clients = new SessionClients();
    private final SessionRecordLoader records;
    private final Set<SessionEvent> events = new LinkedHashSet<>();

    /** The admin ports by their problem, so that each problem is reported once. */
    private final Map<Failure, List<String>> failures = new LinkedHashMap<>();

    private record Failure(String action, String reason) {}

    private @Nullable SessionHistory best;
    private boolean isCurrent;
    private @Nullable String connection;

    /**
     * The combined facts.
     *
     * @param isCurrent whether {@code history} is from a server with a quorum; other sources may be old
     * @param clients the entries of the session records, oldest first
     * @param connection the address and port of the client's open connection; null if none was found
     * @param events the events that running servers remember, oldest first
     */
    public record Result(
            long session,
            SessionHistory history,
            boolean isCurrent,
            List<SessionClient> clients,
            @Nullable String connection,
            List<SessionEvent> events) {}

    /** {@code notes} receives each source that cannot be read, with the reason. */
    public SessionLookup(long session, ClientAccess access, Consumer<String> notes) {
        this.session = session;
        this.access = access;
        this.notes = notes;
        this.records = new SessionRecordLoader(
                new ClientSources(List.of(), null, access, List.of(), SuggestedCommands.BARE), clients, notes);
    }

    /** Adds a backup, or the dataDir or zoo.cfg of a Matriarch or ZooKeeper server. */
    public void read(Path source) {
        try {
            Archive archive = Archive.open(source);
            if (!Path.of(archive.snapshots().get(0).directory()).endsWith("version-2")) {
                notes.accept(source + " has no directory version-2. Specify a dataDir, a zoo.cfg or a backup.");
            } else if (archive.lacksLogs()) {
                notes.accept(source + " has no transaction log. If the server has a dataLogDir, specify its zoo.cfg.");
            } else {
                ToolConfig.Directories configured = SourceConfig.directories(source);
                Path dataDir = SessionRecordLoader.dataDir(source);
                offer(
                        new SessionSearch(dataDir, configured == null ? dataDir : configured.dataLogDir(), session)
                                .inFiles(),
                        false);
            }
            records.readRecords(source);
        } catch (IOException e) {
            notes.accept(
                    e instanceof ArchiveException
                            ? String.valueOf(e.getMessage())
                            : "cannot read " + source + ": " + e);
        }
    }

    /** Adds the running servers. Without {@code adminUrls}, it discovers the other members and their admin ports. */
    public void query(Network network, List<Address> named, List<URI> adminUrls) {
        (adminUrls.isEmpty() ? discover(network, named) : AdminUrl.serversAt(adminUrls, network)).forEach(this::query);
        failures.forEach((failure, ports) -> notes.accept(
                "cannot " + failure.action() + " " + String.join(", ", ports) + ": " + failure.reason() + "."));
        failures.clear();
    }

    private List<AdminUrl> discover(Network network, List<Address> named) {
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        named.forEach(address -> addresses.put(address, null));
        // Servers on one host report the same default port.
        Set<AdminUrl> all = new LinkedHashSet<>();
        for (ServerReport server : EnsembleReport.of(network, addresses).servers()) {
            if (server.failure() != null) {
                notes.accept(server.address() + " did not respond: " + server.failure());
                continue;
            }
            AdminPorts ports = AdminPorts.of(List.of(), List.of(server.address()), network);
            ports.missed().forEach(missed -> notes.accept("cannot find the admin port of " + missed + "."));
            if (ports.urls().isEmpty() && ports.missed().isEmpty()) {
                notes.accept(server.address() + " reports no admin port. Use --data-dir on its host.");
            }
            all.addAll(ports.urls());
        }
        return List.copyOf(all);
    }

    private void query(AdminUrl admin) {
        SessionHistoryQuery query = new SessionHistoryQuery(admin, access, session);
        String action = "query";
        try {
            SessionHistoryQuery.Recent recent = query.recent();
            events.addAll(recent.events());
            if (best == null || best.ended() == null) {
                SessionHistory history = query.history();
                offer(history, recent.hasQuorum());
                if (connection == null && history.ended() == null && recent.hasQuorum()) {
                    connection = query.connection();
                }
            }
            action = "read the session record of";
            SessionRecordQuery.read(admin, access, clients::add);
        } catch (IOException e) {
            failures.computeIfAbsent(new Failure(action, String.valueOf(e.getMessage())), failure -> new ArrayList<>())
                    .add(admin.toString());
        }
    }

    private void offer(SessionHistory history, boolean hasQuorum) {
        int order = best == null ? 1 : BY_KNOWLEDGE.compare(history, best);
        if (order > 0 || (order == 0 && (hasQuorum || !isCurrent))) {
            best = history;
            isCurrent = hasQuorum;
        }
    }

    /** Returns the facts; null if no source could be searched. */
    public @Nullable Result result() {
        return best == null
                ? null
                : new Result(
                        session,
                        best,
                        isCurrent,
                        clients.of(session),
                        best.ended() == null ? connection : null,
                        events.stream()
                                .sorted(Comparator.comparingLong(SessionEvent::timeMillis))
                                .toList());
    }
}
