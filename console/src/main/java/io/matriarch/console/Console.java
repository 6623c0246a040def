package io.matriarch.console;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.console.access.SessionPool;
import io.matriarch.console.candidates.Candidates;
import io.matriarch.console.ensemble.Clients;
import io.matriarch.console.ensemble.EnsembleMonitor;
import io.matriarch.console.playground.PlaygroundRunner;
import io.matriarch.console.request.ApiException;
import io.matriarch.console.request.WriteLimit;
import io.matriarch.console.stream.Streams;
import io.matriarch.console.znode.ChangeLog;
import io.matriarch.console.znode.ZnodeHistory;
import io.matriarch.server.admin.PageServer;
import io.matriarch.server.http.BodyTooLargeException;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpHandler;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.http.OverloadedException;
import io.matriarch.wire.Bytes;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.EOFException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ZKClientConfig;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the web page and the API for one ensemble. It stops polling the servers for history an hour after the last request. */
final class Console implements HttpHandler, AutoCloseable {
    /** Logging configurations refer to this name. */
    private static final Logger LOG = LoggerFactory.getLogger("io.matriarch.cli.console.Console");

    private static final int THREADS = 8;
    private static final int MAX_WAITING = 64;
    private static final int TICK_SECONDS = 10;
    private static final long POLL_AFTER_REQUEST_NANOS = TimeUnit.HOURS.toNanos(1);

    private final RequestFilter filter;
    private final Assets assets = new Assets();
    private final EnsembleMonitor monitor;
    private final SessionPool callers;
    private final Candidates candidates = new Candidates();
    private final Streams streams;
    private final Api api;
    private final String prefix;
    private final ThreadPoolExecutor workers = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            TICK_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_WAITING),
            new DefaultThreadFactory("matriarch-console", true));
    private final ScheduledThreadPoolExecutor clock =
            new ScheduledThreadPoolExecutor(1, new DefaultThreadFactory("matriarch-console-clock", true));
    private volatile long lastRequestNanos = System.nanoTime();
    private volatile LongSupplier cacheLimit = () -> 0;

    /**
     * Creates the console and starts polling the servers.
     *
     * @param userSettings the client settings for the sessions of users; null for those of {@code network} without an identity
     * @param servers at least one server of the ensemble; the others are discovered
     * @param name the ensemble's display name
     * @param prefix the prefix of all URL paths, such as /console; may be empty
     * @param mayWrite whether users may modify znodes
     * @param server the server that hosts the console; null for a standalone console
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the tasks log their own failures
    Console(
            Network network,
            @Nullable ZKClientConfig userSettings,
            List<Address> servers,
            String name,
            String prefix,
            RequestFilter filter,
            boolean mayWrite,
            @Nullable PageServer server) {
        this.filter = filter;
        this.prefix = prefix;
        this.monitor = new EnsembleMonitor(network, servers, name);
        // On an admin port, sessions stay on the server that hosts the console.
        this.callers = new SessionPool(
                server == null ? monitor::addresses : () -> servers, network.access(), userSettings, server);
        this.streams = new Streams(callers, monitor, workers, server == null ? null : new ChangeLog(server));
        this.api = new Api(
                monitor,
                callers,
                new Clients(monitor, callers, server),
                candidates,
                streams,
                new ZnodeHistory(server),
                mayWrite,
                server == null ? WriteLimit.ofThisProcess() : new WriteLimit(server.maxRequestBytes(), true),
                server,
                prefix.isEmpty() ? new PlaygroundRunner() : null);
        workers.allowCoreThreadTimeOut(true);
        clock.scheduleWithFixedDelay(this::tick, 0, TICK_SECONDS, TimeUnit.SECONDS);
        clock.scheduleWithFixedDelay(this::limitCaches, 1, 1, TimeUnit.SECONDS);
        clock.scheduleWithFixedDelay(this::followElections, 1, 1, TimeUnit.SECONDS);
    }

    void suggest(SuggestedCommands commands) {
        monitor.suggest(commands);
    }

    @Override
    public CompletableFuture<HttpAnswer> answer(HttpRequest request) {
        return filter.check(request)
                .thenCompose(refusal -> refusal.map(Console::done).orElseGet(() -> route(request)));
    }

    private CompletableFuture<HttpAnswer> route(HttpRequest request) {
        lastRequestNanos = System.nanoTime();
        String path = request.path().startsWith(prefix) ? request.path().substring(prefix.length()) : "";
        if (!path.startsWith(Api.PREFIX)) {
            HttpAnswer asset = assets.answer(request, path);
            return done(asset == null ? HttpAnswer.NOT_FOUND : asset);
        }
        String what = path.substring(Api.PREFIX.length());
        cacheLimit = request.cacheLimit();
        limitCaches();
        return api.body(what, request)
                .thenCompose(bytes -> CompletableFuture.supplyAsync(() -> respond(what, request, bytes), workers))
                .exceptionally(failure -> failure(request, failure))
                .thenApply(RequestFilter::withSecurityHeaders);
    }

    private void limitCaches() {
        api.limitCaches(cacheLimit.getAsLong());
    }

    private HttpAnswer respond(String what, HttpRequest request, Bytes body) {
        try {
            return api.answer(what, request, body);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return api.refusal(
                    request, new ApiException(503, "STOPPING", "the console is shutting down", Outcome.UNKNOWN));
        }
    }

    private HttpAnswer failure(HttpRequest request, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (cause instanceof ApiException refusal) {
            return api.refusal(request, refusal);
        } else if (cause instanceof BodyTooLargeException tooLarge) {
            return api.refusal(request, tooLarge);
        } else if (cause instanceof OverloadedException) {
            return busy(request, String.valueOf(cause.getMessage()));
        } else if (cause instanceof RejectedExecutionException) {
            return busy(request, "Too many requests are in flight. Retry later.");
        } else if (cause instanceof EOFException) {
            return api.refusal(request, ApiException.badRequest("The request body is incomplete or malformed."));
        }
        LOG.warn("Console request failed", cause);
        return api.refusal(
                request,
                new ApiException(
                        500, "INTERNAL", "internal error; see the console's log for details", Outcome.UNKNOWN));
    }

    private HttpAnswer busy(HttpRequest request, String message) {
        return api.refusal(request, new ApiException(503, "BUSY", message)).with("Retry-After", "1");
    }

    private static CompletableFuture<HttpAnswer> done(HttpAnswer answer) {
        return CompletableFuture.completedFuture(RequestFilter.withSecurityHeaders(answer));
    }

    private void followElections() {
        try {
            streams.poll();
        } catch (ApiException | RuntimeException e) {
            LOG.debug("Cannot read the latest election", e);
        }
    }

    /** Releases idle resources and collects the samples for the charts of the last hour. */
    private void tick() {
        streams.releaseUnused();
        callers.closeIdle();
        if (System.nanoTime() - lastRequestNanos > POLL_AFTER_REQUEST_NANOS) {
            return;
        }
        try {
            monitor.sample();
            if (!candidates.isEmpty()) {
                try (SessionPool.Session session = callers.session(callers.defaultCredentials())) {
                    candidates.poll(session.client());
                }
            }
        } catch (ApiException | KeeperException e) {
            LOG.debug("Cannot sample the ensemble", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.warn("The console failed to poll the servers", e);
        }
    }

    @Override
    public void close() {
        clock.shutdownNow();
        workers.shutdownNow();
        callers.close();
    }
}
