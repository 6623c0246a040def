package io.matriarch.server.admin;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.MetricsPort;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpHandler;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.CallerAccess;
import io.matriarch.server.json.Json;
import io.matriarch.server.metrics.PrometheusText;
import io.matriarch.server.metrics.VisibleNames;
import io.matriarch.server.tls.CallerCertificates;
import io.matriarch.server.tls.MemberCertificates;
import io.matriarch.wire.Id;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Routes the requests to the admin port.
 *
 * <pre>
 * /commands          an index page with a link to each command
 * /commands/NAME     the command's response as JSON
 * /livez /readyz     probes: 200, or 503 with the reason
 * /leader            200 on the leader only
 * /stopping          whether this server is about to stop
 * /metrics           Prometheus metrics
 * /console/          the web console, if enabled
 * /member/word       a four-letter word, for the console of another member
 * </pre>
 */
public final class AdminPort implements HttpHandler {
    /** The time that a command waits for a busy server before it responds with an error. */
    private static final int TIMEOUT_SECONDS = 30;

    /** Compat: Helm charts and Compose files use this command as a probe. */
    private static final String HEALTH_CHECK = "ruok";

    /** Commands whose response grows with the number of connections, sessions or watches. */
    private static final Set<String> LISTINGS =
            Set.of("connections", "dump", "session_record", "sessions", "stats", "watches", "watches_by_path");

    /** The routes that do not depend on the caller, unless applications are isolated. */
    private static final Set<String> ANONYMOUS = Set.of("/livez", "/readyz", "/leader", "/stopping");

    /** The commands that appear in the audit log. */
    private static final Set<String> AUDITED = Set.of(
            HistoryFilesCommand.NAME,
            "connection_stat_reset",
            "observer_connection_stat_reset",
            "restore",
            "set_trace_mask",
            "shed_connections",
            "snapshot",
            "stat_reset");

    private final ResponseQueue listings = new ResponseQueue();
    private final AdminSettings settings;
    private final HealthProbes health = new HealthProbes();
    private final StopAnnouncement stop = new StopAnnouncement(System::nanoTime);
    private final DatabaseCommands databaseCommands;
    private final ConsolePage console;
    private final @Nullable CallerCertificates certificates;
    private final @Nullable MemberCertificates members;
    private CompletableFuture<Boolean> lastListing = CompletableFuture.completedFuture(true);
    private volatile @Nullable AskedServer server;

    /**
     * Creates a handler that identifies callers with {@code certificates} and {@code members}, unless they are null. Until a server is
     * attached, probes report that it is starting.
     */
    public AdminPort(
            AdminSettings settings, @Nullable CallerCertificates certificates, @Nullable MemberCertificates members) {
        this.members = members;
        this.certificates = certificates;
        this.settings = settings;
        this.databaseCommands = new DatabaseCommands(settings);
        this.console = new ConsolePage(settings, members);
    }

    /** Attaches the running server and registers this port's metrics with it. */
    public void tellOf(AskedServer running) {
        databaseCommands.measureIn(running.measured().metrics());
        server = running;
    }

    /** Closes the console, if it was opened. */
    public void close() {
        console.close();
    }

    @Override
    public CompletableFuture<HttpAnswer> answer(HttpRequest request) {
        AskedServer running = server;
        return identified(request, running, () -> route(request, running));
    }

    /** Responds to a scrape on the metrics port, which identifies its callers as this port does. */
    public CompletableFuture<HttpAnswer> answerOnMetricsPort(HttpRequest request) {
        AskedServer running = server;
        return identified(request, running, () -> scrape(request, running));
    }

    private static CompletableFuture<HttpAnswer> scrape(HttpRequest request, @Nullable AskedServer running) {
        return running == null
                ? done(HttpAnswer.text(503, "this server is starting\n"))
                : Commands.readings(running, request)
                        .thenApply(
                                readings -> HttpAnswer.of(200, PrometheusText.CONTENT_TYPE, readings.prometheusPage()));
    }

    private CompletableFuture<HttpAnswer> route(HttpRequest request, @Nullable AskedServer running) {
        return switch (request.path()) {
            case "/livez" -> health.live(running);
            case "/readyz" -> health.ready(running);
            case "/leader" -> health.leading(running);
            case "/stopping" -> stop.answer(request, running);
            case MemberWords.PATH -> MemberWords.answer(request, running, members);
            case "/metrics" ->
                running != null && MetricsPort.requireTls(running.config().metricsPorts())
                        ? CompletableFuture.completedFuture(
                                HttpAnswer.text(404, "metrics are served only on metricsProvider.httpsPort\n"))
                        : scrape(request, running);
            default -> ConsolePage.isAt(request.path()) ? console.answer(request, running) : audited(request, running);
        };
    }

    /** Verifies the caller's certificate where it matters, and then runs {@code handler} unless the caller is revoked. */
    private CompletableFuture<HttpAnswer> identified(
            HttpRequest request, @Nullable AskedServer running, Supplier<CompletableFuture<HttpAnswer>> handler) {
        boolean isolates = running != null && CallerAccess.isolates(running.config());
        boolean isOfHolder = isOfHolder(request);
        CompletableFuture<List<Id>> verified =
                certificates != null && (isolates || (isOfHolder && !ANONYMOUS.contains(request.path())))
                        ? certificates.identities(request.certificates(), request.remote(), BlockingWork.THREADS)
                        : CompletableFuture.completedFuture(List.of());
        return verified.thenCompose(identities -> {
            request.identify(isOfHolder ? identities : List.of());
            return running != null && isolates
                    ? RevocationGuard.answer(running, request, identities, handler)
                    : handler.get();
        });
    }

    /**
     * Whether the holder of the certificate has made the request. A browser also presents its certificate for requests that another website
     * makes. The console has its own check for those.
     */
    private boolean isOfHolder(HttpRequest request) {
        String site = request.header("Sec-Fetch-Site");
        boolean isForeign = request.header("Origin") != null || "cross-site".equals(site) || "same-site".equals(site);
        boolean isOfProxy = settings.isForwardedTrusted() && request.header("X-Forwarded-For") != null;
        return !isOfProxy && (!isForeign || ConsolePage.isAt(request.path()));
    }

    /** Runs a command, and records it in the audit log if it changes the server or copies the database. */
    private CompletableFuture<HttpAnswer> audited(HttpRequest request, @Nullable AskedServer running) {
        CompletableFuture<HttpAnswer> response = withMapper(() -> command(request, running));
        String prefix = settings.commandUrl() + "/";
        String name =
                request.path().startsWith(prefix) ? primaryName(request.path().substring(prefix.length())) : "";
        boolean isForecast = name.equals("restore") && request.method().equals("GET");
        if (running == null || !AUDITED.contains(name) || isForecast) {
            return response;
        }
        CallerAccess caller = Commands.roleOf(running, request);
        return response.whenComplete(
                (answer, failure) -> running.audit(caller, name, failure == null && isSuccess(answer)));
    }

    private static String primaryName(String name) {
        Command command = Commands.named(name);
        if (command != null) {
            return command.names().get(0);
        }
        return ShedCommand.isNamed(name)
                ? ShedCommand.NAMES.get(0)
                : Objects.requireNonNullElse(DatabaseCommands.named(name), name);
    }

    /** Compat: many errors have the status 200. */
    private static boolean isSuccess(HttpAnswer answer) {
        return answer.status() == 200
                && (answer.file() != null || answer.body().asUtf8().contains("\"error\" : null"));
    }

    private CompletableFuture<HttpAnswer> command(HttpRequest request, @Nullable AskedServer running) {
        String url = settings.commandUrl();
        if (request.path().equals(url) || request.path().equals(url + "/")) {
            return done(HttpAnswer.of(200, "text/html;charset=utf-8", links()));
        }
        if (!request.path().startsWith(url + "/")) {
            return done(HttpAnswer.text(404, "not found; see " + url + " for the list of commands\n"));
        }
        String name = request.path().substring(url.length() + 1);
        Command command = Commands.named(name);
        boolean isClose = SessionCloseCommand.NAMES.contains(name);
        if (command == null && DatabaseCommands.named(name) == null && !ShedCommand.isNamed(name) && !isClose) {
            // Compat: errors have status 200, here and below.
            return done(json(200, Command.page(name, Map.of(Command.ERROR, "Unknown command: " + name))));
        }
        if (running == null) {
            return done(json(200, Command.notServing(name)));
        }
        if (isClose) {
            return SessionCloseCommand.answer(request, running);
        } else if (command == null) {
            return ShedCommand.isNamed(name)
                    ? ShedCommand.answer(name, request, running)
                    : databaseCommands.answer(name, request, running);
        }
        if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
            return done(HttpAnswer.text(405, "the command " + name + " requires the GET method\n")
                    .with("Allow", "GET, HEAD"));
        }
        return LISTINGS.contains(command.names().get(0))
                ? listings.submit(() -> answer(command, name, request, running))
                : answer(command, name, request, running);
    }

    private CompletableFuture<HttpAnswer> answer(
            Command command, String name, HttpRequest request, AskedServer running) {
        if (name.equals(HEALTH_CHECK)) {
            return health.isAnswering(running)
                    .thenApply(isAnswering ->
                            json(200, isAnswering ? Command.page(name, Map.of()) : Command.notServing(name)));
        }
        Command.Guard guard = command.guard();
        CompletableFuture<Optional<HttpAnswer>> checked = guard == null || !AdminCaller.isEnforced(running.config())
                ? CompletableFuture.completedFuture(Optional.empty())
                : Command.ask(running, now -> refusal(guard, name, request, now));
        Map<String, Object> tooLate = Command.page(
                name, Map.of(Command.ERROR, "the server is busy and did not respond within " + TIMEOUT_SECONDS + " s"));
        Supplier<CompletableFuture<HttpAnswer>> run = () ->
                command.answer(name, running, request).thenApplyAsync(page -> json(200, page), BlockingWork.WRITER);
        HttpAnswer timedOut = json(200, tooLate);
        return checked.thenCompose(refusal -> refusal.map(AdminPort::done)
                        .orElseGet(() -> command.isListing() ? afterOtherListings(run, timedOut) : run.get()))
                .completeOnTimeout(timedOut, TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }

    /** Builds listings one at a time, because each may take all the memory for reports. */
    private synchronized CompletableFuture<HttpAnswer> afterOtherListings(
            Supplier<CompletableFuture<HttpAnswer>> run, HttpAnswer timedOut) {
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        CompletableFuture<HttpAnswer> answer = lastListing.thenComposeAsync(
                isDone -> System.nanoTime() - deadlineNanos < 0 ? run.get() : done(timedOut), BlockingWork.WRITER);
        lastListing = answer.handle((built, failure) -> true);
        return answer;
    }

    private static Optional<HttpAnswer> refusal(
            Command.Guard guard, String name, HttpRequest request, AskedServer.Now now) {
        if (now.status() == null) {
            // The ACLs are not known yet.
            return Optional.of(json(200, Command.notServing(name)));
        }
        int status =
                request.header("Authorization") == null && request.identities().isEmpty() ? 401 : 403;
        return Optional.ofNullable(guard.whyNot(
                        AdminCaller.asClient(now.config(), now, request),
                        now.inspection().tree()))
                .map(reason -> DatabaseCommands.error(status, name, AdminCaller.denial(reason)));
    }

    private String links() {
        return Stream.of(Commands.names(), DatabaseCommands.NAMES, ShedCommand.NAMES, SessionCloseCommand.NAMES)
                .flatMap(List::stream)
                .sorted()
                .map(name -> "<a href=\"" + settings.commandUrl() + "/" + name + "\">" + name + "</a>\n<br/>\n")
                .collect(Collectors.joining());
    }

    /**
     * Call only within {@link #withMapper}.
     *
     * <p>Compat: the whitespace is exactly ZooKeeper's, because scripts {@code grep} for {@code "error" : null}.
     */
    static HttpAnswer json(int status, Map<String, Object> page) {
        return HttpAnswer.of(
                status,
                "application/json",
                Json.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(page));
    }

    /** Runs {@code handler} after another thread has initialized the mapper, so that event loops can encode short responses. */
    static CompletableFuture<HttpAnswer> withMapper(Supplier<CompletableFuture<HttpAnswer>> handler) {
        return FirstPage.ENCODED.thenCompose(sample -> handler.get());
    }

    private static final class FirstPage {
        static final CompletableFuture<HttpAnswer> ENCODED = CompletableFuture.supplyAsync(
                () -> json(200, Command.page("", Map.of("values", List.of(0, 0L, true)))), BlockingWork.JSON);
    }

    private static CompletableFuture<HttpAnswer> done(HttpAnswer answer) {
        return CompletableFuture.completedFuture(answer);
    }

    /** Returns a filter for the paths that a caller could discover as a client, or with the word {@code busy}, without isolation. */
    public static Predicate<String> visiblePaths(
            ServerConfig config, DataTree tree, InetAddress address, List<Id> identities) {
        return senderOfWord(config, tree, address, identities).visiblePaths(tree, "busy");
    }

    /** Returns the names that a four-letter word may show to its caller, without isolation. */
    public static VisibleNames visibleNames(
            ServerConfig config, DataTree tree, InetAddress address, List<Id> identities) {
        return senderOfWord(config, tree, address, identities).visibleNames(tree);
    }

    private static AdminCaller senderOfWord(
            ServerConfig config, DataTree tree, InetAddress address, List<Id> identities) {
        return new AdminCaller(config, tree::isolation, address.getHostAddress(), address.isLoopbackAddress())
                .withAddress()
                .with(identities);
    }

    /** Returns why a local caller without credentials may not run a command that ZooKeeper would run, or null if it may run all. */
    public static @Nullable String whyRestricted(ServerConfig config, DataTree tree) {
        AdminCaller caller = new AdminCaller(config, tree::isolation, "127.0.0.1", true).withAddress();
        String reason = caller.whyNotReadAll(tree);
        if (reason == null) {
            reason = caller.whyNotChangeAll(tree);
        }
        return reason == null ? null : AdminCaller.withRemedy(reason);
    }

    /** Returns the size of the largest tree that {@code restore} accepts. */
    public static long restoreLimitBytes(long heapBytes, long treeLimitBytes) {
        MemoryBudget budget = new MemoryBudget(heapBytes, MemoryBudget.NO_LIMIT);
        return Math.min(budget.usableBytes() - budget.minBufferBytes() / 2, treeLimitBytes) + budget.reserveBytes();
    }
}
