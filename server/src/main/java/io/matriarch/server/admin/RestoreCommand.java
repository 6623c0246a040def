package io.matriarch.server.admin;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryLimits;
import io.matriarch.core.peer.PeerInspection;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.server.http.DiskReserve;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpRequest;
import io.matriarch.server.internal.inspection.DataDirectories;
import io.matriarch.server.internal.log.LogText;
import io.matriarch.server.metrics.BackupMetrics;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces the database on all servers of the ensemble with an uploaded snapshot.
 *
 * <p>Compat: the response fields. Deviation: ZooKeeper replaces only the in-memory database of the server that receives the request.
 *
 * <p>The response follows the wait for old leases, unless the request has {@code wait=false}. Requests without a body forecast or end that
 * wait. The parameters, status codes, time limits and space requirements are in docs/reference/restore.md.
 */
final class RestoreCommand {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreCommand.class);
    private static final String NAME = "restore";

    /** Storage deletes files with this name prefix at startup. */
    private static final String FILE = "incoming.restore.tmp";

    private final AtomicBoolean isBusy = new AtomicBoolean();
    private final DatabaseCommands.RateLimiter rateLimit;
    private final Consumer<Consumer<BackupMetrics>> metrics;

    /**
     * @param rateLimit used only by a restore that happened or may have happened
     * @param metrics applies an update to the metrics, once they exist
     */
    RestoreCommand(DatabaseCommands.RateLimiter rateLimit, Consumer<Consumer<BackupMetrics>> metrics) {
        this.rateLimit = rateLimit;
        this.metrics = metrics;
    }

    /** Returns an error response if this server is not the leader, or else null. */
    private static @Nullable HttpAnswer refusal(AskedServer.Now now) {
        PeerStatus status = now.status();
        if (status == null || status.role() == PeerState.LEADING) {
            return null;
        }
        ServerId leader = status.leader();
        Member member = leader == null ? null : status.configuration().member(leader);
        String where = member == null ? "the leader" : "the leader, server " + leader + " at " + hostOf(member);
        return DatabaseCommands.error(
                409, NAME, "only the leader can restore a database; send the request to " + where);
    }

    private static String hostOf(Member member) {
        return MemberConfig.of(member).host();
    }

    /** Whether the request is {@code GET restore?wait=forecast} or {@code POST restore?wait=end}, which replace no data. */
    static boolean isAboutWait(HttpRequest request) {
        String wait = request.parameter("wait");
        return (request.method().equals("GET") && "forecast".equals(wait))
                || (request.method().equals("POST") && "end".equals(wait));
    }

    /** Reports the wait for old leases, and starts to end it if the request is a POST. Call on the event loop. */
    static HttpAnswer answerAboutWait(HttpRequest request, AskedServer.Now now) {
        HttpAnswer refusal = refusal(now);
        if (refusal != null) {
            return refusal;
        }
        PeerInspection peer = now.inspection();
        boolean isInProgress = LeaseWait.isInProgress(peer.tree());
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("in_progress", isInProgress);
        fields.put("lease_wait_ms", peer.longestLeaseMillis());
        if (isInProgress && request.method().equals("POST")) {
            LOG.warn("an operator ends the wait for old leases; two instances of a service may lead at once");
            now.endSession(LeaseWait.SESSION_ID);
        }
        return AdminPort.json(200, Command.page(NAME, fields));
    }

    /** Completes when the restore has failed, is uncertain, or is done and old leases have run out. Call on the event loop. */
    @SuppressWarnings("FutureReturnValueIgnored") // the caller waits for the inner future
    CompletableFuture<HttpAnswer> answer(
            HttpRequest request, AdminCaller caller, AskedServer server, AskedServer.Now now) {
        HttpAnswer refusal = refusal(now);
        if (refusal != null) {
            return CompletableFuture.completedFuture(refusal);
        }
        String wait = Objects.requireNonNullElse(request.parameter("wait"), "true");
        if (!wait.equals("true") && !wait.equals("false")) {
            return CompletableFuture.completedFuture(DatabaseCommands.error(
                    400, NAME, "Invalid value '" + wait + "' for wait: expected true, false or end."));
        }
        MemoryLimits memory = now.inspection().memory();
        long heapLimitBytes =
                AdminPort.restoreLimitBytes(Runtime.getRuntime().maxMemory(), memory.overwriteLimitBytes());
        // The ledger does not count an upload, so it may take only half of the replication buffer.
        long roomBytes = memory.ledger().limitBytes(HeapLedger.Buffer.REPLICATION) / 2;
        if (!isBusy.compareAndSet(false, true)) {
            return CompletableFuture.completedFuture(
                    DatabaseCommands.error(409, NAME, "another restore is in progress"));
        }
        long beganNanos = System.nanoTime();
        if (DatabaseCommands.isLimited(request) && !rateLimit.isReady(beganNanos)) {
            isBusy.set(false);
            metrics.accept(counts -> counts.rateLimited(false));
            return CompletableFuture.completedFuture(DatabaseCommands.rateLimited(NAME));
        }
        Path file = fileOf(server.config());
        return CompletableFuture.runAsync(() -> requireSpace(request, file), BlockingWork.THREADS)
                .thenCompose(fits -> request.saveBody(file))
                .thenApplyAsync(saved -> load(file, roomBytes, heapLimitBytes), BlockingWork.THREADS)
                .thenCompose(backup -> Command.ask(server, later -> install(backup, wait.equals("true"), caller, later))
                        .thenCompose(restored -> restored)
                        .whenComplete((zxid, failure) -> backup.close()))
                .handle((zxid, failure) -> finish(zxid, failure, beganNanos));
    }

    /** Checks the caller again, because the ACLs may have changed during the upload. */
    private static CompletableFuture<Zxid> install(
            UploadedSnapshot.Backup backup, boolean waitsForLeases, AdminCaller caller, AskedServer.Now now) {
        DataTree uploaded = backup.tree();
        DataTree current = now.inspection().tree();
        String reason =
                caller.controlsRoot(current) ? caller.whyNotReplace(current, uploaded) : "the ACL of / has changed";
        if (reason != null) {
            throw new AdminCaller.DeniedException(reason);
        }
        SpooledZnodes rest = backup.rest();
        if (rest != null) {
            return now.restoreFromDisk(uploaded, rest, waitsForLeases);
        }
        return waitsForLeases ? now.restore(uploaded) : now.restoreWithoutWait(uploaded);
    }

    /** Rejects an upload before its body is read. The HTTP decoder has validated the header. */
    @SuppressWarnings("NullAway") // the absolute path of a file has a parent
    private static void requireSpace(HttpRequest request, Path file) {
        String length = request.header("Content-Length");
        try {
            DiskReserve.require(file.toAbsolutePath().getParent(), length == null ? 0 : Long.parseLong(length.strip()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static UploadedSnapshot.Backup load(Path file, long roomBytes, long heapLimitBytes) {
        try {
            return UploadedSnapshot.load(file, roomBytes, heapLimitBytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpAnswer finish(Zxid zxid, @Nullable Throwable failure, long beganNanos) {
        Throwable cause = failure == null ? null : causeOf(failure);
        long nowNanos = System.nanoTime();
        if (cause == null || cause instanceof TimeoutException) {
            rateLimit.use(nowNanos);
        }
        isBusy.set(false);
        if (cause == null) {
            metrics.accept(counts -> counts.restored(nowNanos - beganNanos));
            return done(zxid);
        }
        if (cause instanceof TimeoutException) {
            return error(
                    504,
                    "unknown",
                    "The outcome of the restore is unknown: " + cause.getMessage()
                            + ". Check the data on a server that has a quorum before you retry.");
        }
        metrics.accept(counts -> counts.failed(false));
        return failed(cause);
    }

    private static Path fileOf(ServerConfig config) {
        return DataDirectories.versioned(config.dataDir()).resolve(FILE);
    }

    private static HttpAnswer done(Zxid zxid) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("last_zxid", zxid.value());
        return AdminPort.json(200, Command.page(NAME, fields));
    }

    private static Throwable causeOf(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof UncheckedIOException)
                && cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause;
    }

    private static HttpAnswer failed(Throwable cause) {
        int status = 500;
        if (cause instanceof DiskReserve.ExceededException) {
            status = 507;
        } else if (cause instanceof UploadedSnapshot.TooLargeException) {
            status = 413;
        } else if (cause instanceof AdminCaller.DeniedException) {
            status = 403;
        }
        // The message of a plain IOException is often just a path.
        String why = status == 500 && cause instanceof IOException ? cause.toString() : cause.getMessage();
        LOG.warn("the restore command failed: {}", LogText.escape(String.valueOf(why)));
        return error(status, "failed", String.valueOf(why));
    }

    private static HttpAnswer error(int status, String outcome, String message) {
        return AdminPort.json(status, Command.page(NAME, Map.of("outcome", outcome, Command.ERROR, message)));
    }
}
