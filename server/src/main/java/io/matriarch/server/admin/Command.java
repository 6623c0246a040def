package io.matriarch.server.admin;

import io.matriarch.core.tree.DataTree;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.VisibleEntries;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A command of the admin port.
 *
 * @param names the primary name, which appears in the response, followed by its aliases
 * @param needsService whether the command works only while the server is serving clients
 * @param answerer produces the response fields, except those that all commands share
 * @param guard decides who may run the command
 */
record Command(
        List<String> names,
        boolean needsService,
        Answerer answerer,
        @Nullable Guard guard) {
    /** Compat: ZooKeeper's error text for a server that is not serving. */
    static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests";

    /** The response field that holds the error message. */
    static final String ERROR = ServerReports.ERROR;

    /** Produces the fields of a response. */
    @FunctionalInterface
    interface Answerer {
        /** Called on the HTTP thread. The future may complete on any thread. */
        CompletableFuture<Map<String, Object>> answer(AskedServer server, HttpRequest request);
    }

    /** Limits a command to the callers that could get as much from the client port. A command without a guard is for monitoring. */
    @FunctionalInterface
    interface Guard {
        /** Returns why {@code caller} may not run the command, or null if it may. Called on the event loop. */
        @Nullable
        String whyNot(AdminCaller caller, DataTree tree);
    }

    Command(List<String> names, boolean needsService, Answerer answerer) {
        this(names, needsService, answerer, null);
    }

    /**
     * Returns this command limited to callers that have all permissions on the root.
     *
     * @param word the equivalent four-letter word, which opens the command if it is whitelisted; null if there is none
     */
    Command forOperators(@Nullable String word) {
        return guardedBy((caller, tree) -> caller.isExempt(tree, word) ? null : caller.whyNotOperate(tree));
    }

    /** Like {@link #forOperators}, for a command that only reads the server's settings. */
    Command ofSettings(@Nullable String word) {
        return guardedBy((caller, tree) -> caller.whyNotReadSettings(tree, word));
    }

    Command guardedBy(Guard other) {
        return new Command(names, needsService, answerer, other);
    }

    /**
     * Creates a command that lists znode paths. {@code reader} receives a filter for the entries that the caller may see.
     *
     * @param word the equivalent four-letter word, which opens the command if it is whitelisted
     */
    static Command ofPaths(
            String names,
            String word,
            BiFunction<AskedServer.Now, VisibleEntries, Supplier<Map<String, Object>>> reader) {
        return new Command(
                List.of(names.split(" ")),
                true,
                (server, request) -> list(
                        server,
                        now -> reader.apply(
                                now,
                                AdminCaller.asClient(now.config(), now, request).entries(now.inspection(), word))),
                (caller, tree) -> caller.whyNotList(tree, word));
    }

    /** Creates a command that needs a serving server and reads its state once, on the event loop. */
    static Command ofService(String names, Function<AskedServer.Now, Map<String, Object>> reader) {
        return new Command(List.of(names.split(" ")), true, (server, request) -> ask(server, reader));
    }

    /** Creates a command that also works while the server is not serving. */
    static Command always(String names, Answerer answerer) {
        return new Command(List.of(names.split(" ")), false, answerer);
    }

    /** Creates a command that needs a serving server and produces its response asynchronously. */
    static Command ofService(String names, Answerer answerer) {
        return new Command(List.of(names.split(" ")), true, answerer);
    }

    /**
     * Runs the command and returns the complete response.
     *
     * @param requestedName the name in the request. Compat: the "not serving" response repeats it instead of the primary name
     */
    CompletableFuture<Map<String, Object>> answer(String requestedName, AskedServer server, HttpRequest request) {
        CompletableFuture<Boolean> isAnswered =
                needsService ? ask(server, Command::isServing) : CompletableFuture.completedFuture(true);
        return isAnswered.thenCompose(isServing -> isServing
                ? answerer.answer(server, request).thenApply(found -> page(names.get(0), found))
                : CompletableFuture.completedFuture(notServing(requestedName)));
    }

    /** Whether the response grows with the number of connections, watches or znodes. */
    boolean isListing() {
        return List.of("connections", "dump", "sessions", "watches", "watches_by_path")
                .contains(names.get(0));
    }

    static Map<String, Object> notServing(String requestedName) {
        return page(requestedName, Map.of(ERROR, NOT_SERVING));
    }

    static boolean isServing(AskedServer.Now now) {
        return now.statusSnapshot().isAvailable();
    }

    /** Runs {@code reader} on the server's event loop and returns its result. */
    static <T> CompletableFuture<T> ask(AskedServer server, Function<AskedServer.Now, T> reader) {
        // The view of an AskedServer is always its Now.
        return server.query(view -> reader.apply((AskedServer.Now) view));
    }

    /** Runs {@code copier} on the event loop. A long response is then built from the copy, and encoded, on another thread. */
    static CompletableFuture<Map<String, Object>> list(
            AskedServer server, Function<AskedServer.Now, Supplier<Map<String, Object>>> copier) {
        return ask(server, copier).thenApplyAsync(Supplier::get, BlockingWork.LISTER);
    }

    /** Compat: the command name and the error are the last fields, and the error is null on success. */
    static Map<String, Object> page(String name, Map<String, Object> fields) {
        Map<String, @Nullable Object> page = new LinkedHashMap<>(fields);
        page.remove(ERROR);
        page.put("command", name);
        page.put(ERROR, fields.get(ERROR));
        return page;
    }
}
