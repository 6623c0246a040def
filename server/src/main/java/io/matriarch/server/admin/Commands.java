package io.matriarch.server.admin;

import io.matriarch.core.request.ClientServiceMetrics;
import io.matriarch.server.admin.ClientReports.ConnectionDetail;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.internal.inspection.ConnectionStatus;
import io.matriarch.server.metrics.Readings;
import io.matriarch.wire.Id;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The admin commands that do not change the database, with the names and fields of ZooKeeper 3.9.5. */
final class Commands {
    private static final String TRACE_MASK = "tracemask";

    private static final List<Command> ALL = List.of(
            Command.ofService("configuration conf config", ServerReports::configuration),
            Command.ofService("connection_stat_reset crst", now -> {
                        now.inspection().clients().reset(true);
                        return Map.of();
                    })
                    .forOperators("crst"),
            Command.ofService(
                            "connections cons",
                            (server, request) -> Command.list(server, now -> connections(now, request)))
                    .guardedBy(AdminCaller::whyNotListConnections),
            Command.ofService(
                    "dirs", (server, request) -> blocking(() -> ServerReports.directorySizes(server.config()))),
            Command.ofPaths("dump", "dump", ClientReports::dump),
            Command.always("environment env envi", (server, request) -> blocking(ServerReports::environment))
                    .ofSettings("envi"),
            Command.always(
                    "get_trace_mask gtmk",
                    (server, request) -> Command.ask(server, now -> Map.of(TRACE_MASK, now.traceMask()))),
            Command.ofService("hash", ServerReports::digests).guardedBy((caller, tree) -> caller.whyNotMonitor()),
            Command.ofService(
                            "initial_configuration icfg",
                            (server, request) -> done(
                                    Collections.singletonMap("initial_configuration", server.initialConfiguration())))
                    .ofSettings(null),
            Command.ofService(
                    "is_read_only isro",
                    now -> Map.of("read_only", now.statusSnapshot().isReadOnly())),
            Command.ofService(
                    "last_snapshot lsnp",
                    (server, request) -> blocking(() -> ServerReports.lastSnapshot(server.config()))),
            Command.ofService("leader lead", (server, request) -> EnsembleReports.leader(server)),
            Command.always(
                    "monitor mntr",
                    (server, request) -> readings(server, request).thenApply(Readings::monitorFields)),
            Command.ofService("observer_connection_stat_reset orst", now -> {
                        now.resetObservers();
                        return Map.of();
                    })
                    .forOperators(null),
            Command.ofService(
                    "observers obsr", (server, request) -> Command.ask(server, now -> observers(now, request))),
            Command.ofService("ruok", now -> Map.of()),
            Command.ofService("server_stats srvr", (server, request) -> ServerReports.statistics(server, null)),
            SessionHistoryCommand.COMMAND,
            SessionRecordCommand.COMMAND,
            SessionListCommand.COMMAND,
            Command.always(
                            "set_trace_mask stmk",
                            (server, request) -> setTraceMask(server, request.parameter("traceMask")))
                    .forOperators("stmk"),
            Command.ofService("stat_reset srst", now -> {
                        now.inspection().clients().reset(false);
                        return Map.of();
                    })
                    .forOperators("srst"),
            Command.ofService("stats stat", Commands::statistics),
            Command.always(
                            "system_properties sysp",
                            (server, request) ->
                                    CompletableFuture.supplyAsync(ServerReports::systemProperties, BlockingWork.WRITER))
                    .ofSettings(null),
            Command.always("version", (server, request) -> done(ServerReports.version())),
            Command.ofService("voting_view", EnsembleReports::votingView),
            Command.ofService("watch_summary wchs", ClientReports::watchSummary),
            Command.ofPaths("watches wchc", "wchc", ClientReports::watches),
            Command.ofPaths("watches_by_path wchp", "wchp", ClientReports::watchesByPath),
            Command.always("zabstate", (server, request) -> Command.ask(server, EnsembleReports::zabState)));

    private static final Map<String, Command> BY_NAME = new HashMap<>();

    static {
        ALL.forEach(command -> command.names().forEach(name -> BY_NAME.put(name, command)));
    }

    private Commands() {}

    /** Returns the command with this name or alias, or null. */
    static @Nullable Command named(String name) {
        return BY_NAME.get(name);
    }

    /** Returns the primary names of all commands, in no particular order. */
    static List<String> names() {
        return ALL.stream().map(command -> command.names().get(0)).collect(Collectors.toList());
    }

    /** Returns the role of the sender of {@code request}. */
    static CallerAccess roleOf(AskedServer server, HttpRequest request) {
        return AdminCaller.asClient(server.config(), server, request).role();
    }

    /** Reads the metrics that the sender of {@code request} may see. */
    static CompletableFuture<Readings> readings(AskedServer server, HttpRequest request) {
        AdminCaller caller = AdminCaller.asClient(server.config(), server, request);
        return server.measured()
                .readings()
                .thenApply(readings ->
                        readings.forCaller(caller.visibleNames(server.measured().rootAcl())));
    }

    /** A caller that may list no connections still gets the totals. */
    private static CompletableFuture<Map<String, Object>> statistics(AskedServer server, HttpRequest request) {
        AdminCaller caller = AdminCaller.asClient(server.config(), server, request);
        return Command.ask(
                        server,
                        now -> caller.whyNotListConnections(now.inspection().tree()) == null)
                .thenCompose(mayList -> ServerReports.statistics(server, mayList ? caller.role() : null));
    }

    private static CompletableFuture<Map<String, Object>> done(Map<String, Object> fields) {
        return CompletableFuture.completedFuture(fields);
    }

    private static CompletableFuture<Map<String, Object>> setTraceMask(AskedServer server, @Nullable String text) {
        String wrong = "setTraceMask requires long traceMask argument";
        if (text == null) {
            return done(Map.of(Command.ERROR, wrong));
        }
        long mask;
        try {
            mask = Long.parseLong(text);
        } catch (NumberFormatException e) {
            return done(Map.of(Command.ERROR, wrong + ", got " + text));
        }
        return Command.ask(server, now -> {
            now.traceMask(mask);
            return Map.of(TRACE_MASK, mask);
        });
    }

    /** Omits the session ids for a caller that could not open a session, because an id is enough to take over a session. */
    private static Supplier<Map<String, Object>> connections(AskedServer.Now now, HttpRequest request) {
        AdminCaller caller = AdminCaller.asClient(now.config(), now, request);
        CallerAccess role = caller.role();
        boolean showsIds = role.isIsolated()
                || caller.whyNotAdmitted() == null
                || caller.isExempt(now.inspection().tree(), "cons");
        List<ConnectionStatus> all = role.entries(now.inspection()).connections(now.clientConnections());
        if (caller.maySeeIdentities(now.inspection().tree())) {
            Map<Long, List<Id>> identities = new HashMap<>();
            ClientServiceMetrics clients = now.inspection().clients();
            all.forEach(line -> identities.put(line.sessionId(), List.copyOf(clients.identitiesOf(line.sessionId()))));
            return () -> ClientReports.connections(
                    all,
                    ConnectionDetail.WITH_CERTIFICATE,
                    session -> caller.names(identities.getOrDefault(session, List.of())));
        }
        return () ->
                ClientReports.connections(all, showsIds ? ConnectionDetail.FULL : ConnectionDetail.WITHOUT_SESSION_ID);
    }

    private static Map<String, Object> observers(AskedServer.Now now, HttpRequest request) {
        boolean showsAddresses = AdminCaller.asClient(now.config(), now, request)
                .visibleNames(now.inspection().tree())
                .ofClients();
        List<ObserverLine> observers = now.observers();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("synced_observers", observers.size());
        fields.put(
                "observers",
                observers.stream()
                        .map(observer -> fields(observer, showsAddresses))
                        .toList());
        return fields;
    }

    private static Map<String, Object> fields(ObserverLine observer, boolean showsAddress) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (showsAddress) {
            fields.put("remote_socket_address", "/" + observer.address());
        }
        fields.put("sid", observer.sid().value());
        fields.put("established", observer.establishedMillis());
        fields.put("queued_packets_size", observer.waitingBytes());
        fields.put("packets_received", observer.received());
        fields.put("packets_sent", observer.sent());
        fields.put("requests", observer.requests());
        fields.put("last_zxid", observer.lastZxid());
        return fields;
    }

    private static CompletableFuture<Map<String, Object>> blocking(Supplier<Map<String, Object>> report) {
        return CompletableFuture.supplyAsync(report, BlockingWork.THREADS);
    }
}
