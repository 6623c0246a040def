package io.matriarch.server.admin;

import io.matriarch.server.http.BlockingWork;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The admin commands that do not change the database, with the names and fields of ZooKeeper 3.9.5. */
final class Commands {
    private static final String TRACE_MASK = "tracemask";

    private static final List<Command> ALL = List.of(
            Command.ofService("configuration conf config", ServerFacts::configuration),
            Command.ofService("connection_stat_reset crst", now -> {
                        now.inspection().clients().reset(true);
                        return Map.of();
                    })
                    .forOperators("crst"),
            Command.ofService(
                    "connections cons",
                    (server, request) -> Command.ask(server, now -> ConnectionFacts.connections(now, request))),
            Command.ofService("dirs", (server, request) -> DirectoryFacts.sizes(server.config())),
            Command.ofPaths("dump", "dump", SessionFacts::dump),
            Command.always("environment env envi", (server, request) -> ProcessFacts.environment())
                    .forOperators("envi"),
            Command.always(
                    "get_trace_mask gtmk",
                    (server, request) -> Command.ask(server, now -> Map.of(TRACE_MASK, now.traceMask()))),
            Command.ofService("hash", ServerFacts::digests),
            Command.ofService(
                            "initial_configuration icfg",
                            (server, request) -> done(
                                    Collections.singletonMap("initial_configuration", server.initialConfiguration())))
                    .forOperators(null),
            Command.ofService(
                    "is_read_only isro",
                    now -> Map.of("read_only", now.figures().isReadOnly())),
            Command.ofService("last_snapshot lsnp", (server, request) -> DirectoryFacts.lastSnapshot(server.config())),
            Command.ofService("leader lead", EnsembleFacts::leader),
            Command.always(
                    "monitor mntr",
                    (server, request) -> server.measured().readings().thenApply(readings -> readings.monitorFields())),
            Command.ofService("observer_connection_stat_reset orst", now -> {
                        now.resetObservers();
                        return Map.of();
                    })
                    .forOperators(null),
            Command.ofService("observers obsr", EnsembleFacts::observers),
            Command.ofService("ruok", now -> Map.of()),
            Command.ofService("server_stats srvr", (server, request) -> ServerStats.of(server, false)),
            Command.always(
                            "set_trace_mask stmk",
                            (server, request) -> setTraceMask(server, request.parameter("traceMask")))
                    .forOperators("stmk"),
            Command.ofService("stat_reset srst", now -> {
                        now.inspection().clients().reset(false);
                        return Map.of();
                    })
                    .forOperators("srst"),
            Command.ofService("stats stat", (server, request) -> ServerStats.of(server, true)),
            Command.always(
                            "system_properties sysp",
                            (server, request) ->
                                    CompletableFuture.supplyAsync(ProcessFacts::systemProperties, BlockingWork.WRITER))
                    .forOperators(null),
            Command.ofService("voting_view", EnsembleFacts::votingView),
            Command.ofService("watch_summary wchs", SessionFacts::watchSummary),
            Command.ofPaths("watches wchc", "wchc", SessionFacts::watches),
            Command.ofPaths("watches_by_path wchp", "wchp", SessionFacts::watchesByPath),
            Command.always("zabstate", (server, request) -> Command.ask(server, EnsembleFacts::zabState)));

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
}
