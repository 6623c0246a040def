package io.matriarch.server.admin;

import io.matriarch.core.tree.AclRestrictions;
import io.matriarch.core.tree.DataTree;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.DataDirectories;
import io.matriarch.server.metrics.BackupMetrics;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.text.Hex;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The snapshot and restore commands. The caller needs all permissions on the root znode, and authenticates with {@code Authorization:
 * digest user:password} or {@code Authorization: ip}. Deviation: a client certificate is enough, and {@link AdminCaller} also
 * denies what the client port would deny. A caller on another host must be an administrator.
 *
 * <p>Compat: the status codes, which are all that scripts check. Deviation: the error field describes the problem, where ZooKeeper's is
 * null.
 */
final class DatabaseCommands {
    static final List<String> NAMES = List.of("snapshot", "restore", HistoryFilesCommand.NAME);

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseCommands.class);
    private static final Map<String, String> BY_ANY_NAME = Map.of(
            "snapshot",
            "snapshot",
            "snap",
            "snapshot",
            "restore",
            "restore",
            "rest",
            "restore",
            HistoryFilesCommand.NAME,
            HistoryFilesCommand.NAME);
    private static final int MICROS_PER_MILLI = 1000;

    private final AdminSettings settings;
    private final RateLimiter snapshots;
    private final RestoreCommand restore;
    private volatile @Nullable BackupMetrics backupMetrics;

    DatabaseCommands(AdminSettings settings) {
        this.settings = settings;
        int interval = settings.limits().intervalMillis();
        // Compat: for snapshots, ZooKeeper interprets the interval as microseconds.
        this.snapshots = new RateLimiter(interval / MICROS_PER_MILLI);
        this.restore = new RestoreCommand(new RateLimiter(interval), this::updateMetrics);
    }

    /** Registers the metrics of both commands. */
    void measureIn(Metrics metrics) {
        backupMetrics = new BackupMetrics(metrics);
    }

    /** Returns the primary name for {@code name}, or null if it is none of {@link #NAMES}. */
    static @Nullable String named(String name) {
        return BY_ANY_NAME.get(name);
    }

    /**
     * Handles a request.
     *
     * @param name the command name or alias in the request
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the caller waits for the inner future
    CompletableFuture<HttpAnswer> answer(String name, HttpRequest request, AskedServer server) {
        if (name.equals(HistoryFilesCommand.NAME)) {
            return HistoryFilesCommand.answer(request, server);
        }
        return Command.ask(server, now -> {
                    AdminCaller caller = AdminCaller.at(now.config(), now, request);
                    HttpAnswer refusal = refusal(name, request, caller, now, tree -> whyNot(name, caller, tree));
                    return refusal != null
                            ? CompletableFuture.completedFuture(refusal)
                            : permitted(String.valueOf(named(name)), request, caller, server, now);
                })
                .thenCompose(answer -> answer);
    }

    private static @Nullable String whyNot(String name, AdminCaller caller, DataTree tree) {
        String reason = "snapshot".equals(named(name)) ? caller.whyNotReadAll(tree) : caller.whyNotChangeAll(tree);
        return reason == null ? caller.whyNotTransfer(tree) : reason;
    }

    /**
     * Authenticates the caller of a command that needs all permissions on the root. Returns the error response, or null if it may proceed.
     *
     * @param policy returns why even a caller with these permissions is denied, or null if it is not
     */
    static @Nullable HttpAnswer refusal(
            String name,
            HttpRequest request,
            AdminCaller caller,
            AskedServer.Now now,
            Function<DataTree, @Nullable String> policy) {
        String proof = request.header("Authorization");
        if (!Command.isServing(now)) {
            return error(200, name, Command.NOT_SERVING);
        }
        if (proof == null && caller.isAnonymous()) {
            return error(401, name, "Auth info is missing for the command");
        }
        if (proof != null && !caller.authenticate(proof)) {
            return error(401, name, "Not authenticated");
        }
        DataTree tree = now.inspection().tree();
        if (!caller.controlsRoot(tree)) {
            String isolated = caller.whyNotAdminister();
            return error(403, name, isolated == null ? "Not authorized" : AdminCaller.denial(isolated));
        }
        String reason = policy.apply(tree);
        return reason == null ? null : error(403, name, AdminCaller.denial(reason));
    }

    private CompletableFuture<HttpAnswer> permitted(
            String name, HttpRequest request, AdminCaller caller, AskedServer server, AskedServer.Now now) {
        boolean isSnapshot = name.equals("snapshot");
        if (!isSnapshot && RestoreCommand.isAboutWait(request)) {
            // An offline restore starts a wait even where admin.restore.enabled is false.
            return CompletableFuture.completedFuture(RestoreCommand.answerAboutWait(request, now));
        }
        AdminSettings.Limits limits = settings.limits();
        HttpAnswer refusal = null;
        if (!request.method().equals(isSnapshot ? "GET" : "POST")) {
            refusal = error(405, name, "this command requires the method " + (isSnapshot ? "GET" : "POST"));
        } else if (!(isSnapshot ? limits.isSnapshotAllowed() : limits.isRestoreAllowed())) {
            refusal = error(503, name, "this command is disabled by admin." + name + ".enabled");
        } else if (isSnapshot && isLimited(request) && !snapshots.allows(System.nanoTime())) {
            updateMetrics(counts -> counts.rateLimited(true));
            refusal = rateLimited(name);
        }
        if (refusal != null) {
            return CompletableFuture.completedFuture(refusal);
        }
        return isSnapshot ? snapshot(request, caller, server, now) : restore.answer(request, caller, server, now);
    }

    /** Deviation: an administrator can skip the rate limit, so that a mistaken restore can be undone at once. */
    static boolean isLimited(HttpRequest request) {
        return !"false".equals(request.parameter("rate_limit"));
    }

    static HttpAnswer rateLimited(String name) {
        return error(429, name, "rate limit exceeded; retry later, or see admin.rateLimiterIntervalInMS");
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the caller waits for the inner future
    private CompletableFuture<HttpAnswer> snapshot(
            HttpRequest request, AdminCaller caller, AskedServer server, AskedServer.Now now) {
        String streaming = request.parameter("streaming");
        boolean isSent = streaming == null || Boolean.parseBoolean(streaming);
        Predicate<DataTree> isStillAllowed =
                snapshotCheck(caller, now.inspection().tree());
        return Command.ask(server, AskedServer.Now::snapshot)
                .thenCompose(taken -> taken)
                .thenCompose(zxid -> Command.ask(server, later -> {
                    if (!isStillAllowed.test(later.inspection().tree())) {
                        throw new AdminCaller.DeniedException(
                                "znodes may have been restricted while the snapshot was taken");
                    }
                    return zxid;
                }))
                .thenApplyAsync(
                        zxid -> answerOf(
                                DataDirectories.snapshotAt(server.config().dataDir(), zxid), zxid, isSent),
                        BlockingWork.THREADS)
                .exceptionally(failure -> {
                    if (failure.getCause() instanceof AdminCaller.DeniedException denied) {
                        return error(403, "snapshot", denied.getMessage());
                    }
                    updateMetrics(counts -> counts.failed(true));
                    LOG.warn("the snapshot command failed: {}", failure.getMessage());
                    return error(500, "snapshot", "the snapshot failed; see the server log for the cause");
                });
    }

    /**
     * Returns the check to repeat when the snapshot is complete. The snapshot can show any state since {@code tree}, so the check fails if
     * a znode was confidential at any time in between, or if the leader replaced the tree.
     */
    private static Predicate<DataTree> snapshotCheck(AdminCaller caller, DataTree tree) {
        if (caller.isIsolated()) {
            return caller::isExempt;
        } else if (caller.bypassesAcls() || !caller.checksAcls()) {
            return later -> true;
        }
        AclRestrictions restrictions = tree.aclRestrictions();
        long before = restrictions.confidentialAdded();
        return later -> later.aclRestrictions().equals(restrictions) && restrictions.confidentialAdded() == before;
    }

    private void updateMetrics(Consumer<BackupMetrics> counts) {
        BackupMetrics known = backupMetrics;
        if (known != null) {
            counts.accept(known);
        }
    }

    private static HttpAnswer answerOf(Path file, Zxid zxid, boolean isSent) {
        try {
            FileChannel open = FileChannel.open(file);
            long size = open.size();
            HttpAnswer answer =
                    isSent ? HttpAnswer.ofFile("application/octet-stream", open) : error(200, "snapshot", null);
            if (!isSent) {
                open.close();
            }
            return answer.with("last_zxid", Hex.of(zxid.value())).with("snapshot_size", Long.toString(size));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static HttpAnswer error(int status, String name, @Nullable String text) {
        return AdminPort.json(status, Command.page(name, Collections.singletonMap(Command.ERROR, text)));
    }

    /** A rate limiter that allows one use per interval. Thread-safe. */
    static final class RateLimiter {
        private final long intervalNanos;
        private long lastNanos;
        private boolean isUsed;

        RateLimiter(long intervalMillis) {
            this.intervalNanos = intervalMillis * 1_000_000;
        }

        synchronized boolean allows(long nowNanos) {
            boolean isReady = isReady(nowNanos);
            if (isReady) {
                use(nowNanos);
            }
            return isReady;
        }

        synchronized boolean isReady(long nowNanos) {
            return !isUsed || nowNanos - lastNanos >= intervalNanos;
        }

        synchronized void use(long nowNanos) {
            isUsed = true;
            lastNanos = nowNanos;
        }
    }
}
