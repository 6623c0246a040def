package io.matriarch.candidate.internal.blocking;

import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Blocking requests for user threads. Each request is sent again after a connection loss or a session expiry until it is answered.
 *
 * <p>Every method throws IllegalStateException if the session is closed, and a KeeperException with the code
 * REQUESTTIMEOUT when the time limit is over. After a timeout or an interrupt, a write may still be applied.
 *
 * <p>All recipes therefore follow one rule. A call that does not deliver its result undoes every step that it may have taken toward it. The
 * undo is ordered after the call's requests and is retried in the background, so an interrupted caller never waits for it.
 */
public final class BlockingRequests {
    private static final long PAUSE_MILLIS = 100;
    private static final long CLIENT_POLL_MILLIS = 10;

    private final Session session;
    private final TimeLimit limit;
    private final @Nullable ZooKeeper pinned;

    /** Sends an asynchronous request and passes on its reply. */
    @FunctionalInterface
    public interface Request<T> {
        void send(ZooKeeper client, BiConsumer<Code, T> reply);
    }

    /** @param wasRetried an earlier attempt got no reply and may have been applied */
    private record Reply<T>(Code code, T value, boolean wasRetried) {}

    /** The content of a znode, never null, and its stat. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Znode(byte[] content, Stat stat) {
        public String text() {
            return new String(content, StandardCharsets.UTF_8);
        }
    }

    /**
     * The result of a transaction.
     *
     * @param failedOp the index of the operation that failed, or -1
     * @param wasRetried an earlier attempt got no reply and may have been applied
     */
    public record Outcome(Code code, int failedOp, boolean wasRetried) {
        public boolean failedAt(int op, Code with) {
            return failedOp == op && code == with;
        }

        /** Returns whether the transaction succeeded. Throws unless it did or failed with one of the {@code expected} codes. */
        public boolean isOk(Code... expected) throws KeeperException {
            if (code != Code.OK && !List.of(expected).contains(code)) {
                throw KeeperException.create(code);
            }
            return code == Code.OK;
        }
    }

    public BlockingRequests(Session session) {
        this(session, TimeLimit.none(session), null);
    }

    private BlockingRequests(Session session, TimeLimit limit, @Nullable ZooKeeper pinned) {
        this.session = session;
        this.limit = limit;
        this.pinned = pinned;
    }

    public BlockingRequests within(TimeLimit other) {
        return new BlockingRequests(session, other, pinned);
    }

    /** Sends everything on the session of {@code client}, and fails with SESSIONEXPIRED once that has ended. */
    public BlockingRequests on(ZooKeeper client) {
        return new BlockingRequests(session, limit, client);
    }

    /** The client of the current session, which may not be connected. */
    public ZooKeeper client() throws KeeperException, InterruptedException {
        while (true) {
            ZooKeeper client = session.keeper().present();
            if (pinned != null && (client != pinned || pinned.getState() == ZooKeeper.States.CLOSED)) {
                throw new KeeperException.SessionExpiredException();
            }
            if (client != null && client.getState() != ZooKeeper.States.CLOSED) {
                return client;
            }
            session.requireOpen();
            pause(CLIENT_POLL_MILLIS);
        }
    }

    /** Null if the znode does not exist. */
    public @Nullable Stat exists(String path) throws KeeperException, InterruptedException {
        return this.<Optional<Stat>>ifPresent(
                        path,
                        (client, reply) -> Requests.on(client)
                                .exists(
                                        path,
                                        (code, p, context, stat) ->
                                                reply.accept(ResultCodes.codeOf(code), Optional.ofNullable(stat))))
                .flatMap(stat -> stat)
                .orElse(null);
    }

    /** The reply to one request of {@link #exists(String, String)}. It throws only if the caller uses it. */
    public record StatReply(
            String path, Code code, @Nullable Stat stat) {
        /** Null if the znode does not exist. */
        public @Nullable Stat get() throws KeeperException {
            if (code != Code.OK && code != Code.NONODE) {
                throw KeeperException.create(code, path);
            }
            return stat;
        }
    }

    /** Checks two znodes in this order, in one round trip. */
    public List<StatReply> exists(String first, String second) throws KeeperException, InterruptedException {
        return this.<List<StatReply>>send((client, reply) -> {
                    CompletableFuture<Void> _ = stat(client, first)
                            .thenAcceptBoth(
                                    stat(client, second),
                                    (a, b) -> reply.accept(
                                            ResultCodes.isUnanswered(a.code) ? a.code : b.code, List.of(a, b)));
                })
                .value;
    }

    private static CompletableFuture<StatReply> stat(ZooKeeper client, String path) {
        CompletableFuture<StatReply> reply = new CompletableFuture<>();
        Requests.on(client)
                .exists(
                        path,
                        (code, _, _, stat) -> reply.complete(new StatReply(path, ResultCodes.codeOf(code), stat)));
        return reply;
    }

    /** Returns whether the znode exists, and watches it either way. */
    public boolean watch(String path, WatchScope scope) throws KeeperException, InterruptedException {
        return this.<Boolean>ifPresent(
                        path, (client, reply) -> scope.exists(client, path, code -> reply.accept(code, true)))
                .isPresent();
    }

    public Optional<Znode> read(String path) throws KeeperException, InterruptedException {
        return ifPresent(
                path,
                (client, reply) -> Requests.on(client)
                        .getData(
                                path,
                                (code, p, context, content, stat) -> reply.accept(
                                        ResultCodes.codeOf(code),
                                        new Znode(content == null ? new byte[0] : content, stat))));
    }

    /**
     * Empty if the znode does not exist.
     *
     * @param scope sets a watch unless it is null
     */
    public Optional<List<String>> children(String path, @Nullable WatchScope scope)
            throws KeeperException, InterruptedException {
        return ifPresent(
                path, (client, reply) -> session.services().childLists().list(client, path, scope, reply));
    }

    /** An empty list if the znode does not exist. */
    public List<String> children(String path) throws KeeperException, InterruptedException {
        return children(path, null).orElse(List.of());
    }

    /** A znode's content with its ACL. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Copy(byte[] content, List<ACL> acl) {}

    /** Reads several znodes in one round trip; empty if one of them does not exist. */
    public Optional<List<Copy>> copy(List<String> paths) throws KeeperException, InterruptedException {
        return ifPresent(paths.get(0), (client, reply) -> {
            // Callbacks run in the order of their requests.
            List<Copy> copies = Collections.synchronizedList(new ArrayList<>());
            AtomicReference<Code> failure = new AtomicReference<>(Code.OK);
            AtomicInteger missing = new AtomicInteger(paths.size());
            for (String path : paths) {
                AtomicReference<byte[]> data = new AtomicReference<>(new byte[0]);
                Requests.on(client).getData(path, (code, p, context, content, stat) -> {
                    failure.compareAndSet(Code.OK, ResultCodes.codeOf(code));
                    data.set(content == null ? new byte[0] : content);
                });
                Requests.on(client).getACL(path, (code, p, context, acl, stat) -> {
                    failure.compareAndSet(Code.OK, ResultCodes.codeOf(code));
                    copies.add(new Copy(Objects.requireNonNull(data.get()), acl));
                    if (missing.decrementAndGet() == 0) {
                        reply.accept(Objects.requireNonNull(failure.get()), copies);
                    }
                });
            }
        });
    }

    /** The transaction is sent again if no reply comes, so it must be safe to repeat. {@link Receipts} makes any transaction safe. */
    public Outcome multi(List<Op> ops) throws KeeperException, InterruptedException {
        Reply<Integer> reply = send((client, answer) -> Requests.on(client)
                .multi(
                        ops,
                        (code, p, context, results) ->
                                answer.accept(ResultCodes.codeOf(code), ResultCodes.failedOp(results))));
        return new Outcome(reply.code, reply.value, reply.wasRetried);
    }

    /** Deletes a znode if {@code guard} passes, and returns whether this call did. After a lost reply, a missing znode counts as deleted. */
    public boolean claim(Op guard, String path) throws KeeperException, InterruptedException {
        Outcome outcome = multi(List.of(guard, Op.delete(path, -1)));
        return outcome.isOk(Code.NONODE) || (outcome.wasRetried && outcome.failedAt(1, Code.NONODE));
    }

    /** Creates a persistent znode and its ancestors. An existing znode is left as it is. */
    public void make(String path, byte[] content) throws KeeperException, InterruptedException {
        create(path, content, CreateMode.PERSISTENT);
    }

    /** Creates a znode and its missing ancestors. Returns false if it exists, possibly from an attempt whose reply was lost. */
    public boolean create(String path, byte[] content, CreateMode mode) throws KeeperException, InterruptedException {
        while (true) {
            Code code = this.<Boolean>send((client, reply) -> Requests.on(client)
                            .create(
                                    path,
                                    content,
                                    session.acl(),
                                    mode,
                                    (number, p, context, name) -> reply.accept(ResultCodes.codeOf(number), true)))
                    .code;
            if (code == Code.OK || code == Code.NODEEXISTS) {
                return code == Code.OK;
            }
            if (code != Code.NONODE) {
                throw KeeperException.create(code, path);
            }
            String parent = ZnodePaths.parentOf(path);
            if (parent.equals("/")) {
                throw new IllegalStateException(ResultCodes.rootMissing(session.chroot()));
            }
            make(parent, new byte[0]);
        }
    }

    /** Throws IllegalStateException if the chroot does not exist, in which case no other znode can appear either. */
    public void requireRoot() throws KeeperException, InterruptedException {
        try {
            if (exists("/") == null) {
                throw new IllegalStateException(ResultCodes.rootMissing(session.chroot()));
            }
        } catch (KeeperException.NoAuthException e) {
            // It exists.
        }
    }

    /** Sends a read of {@code path}. Empty if the znode does not exist. */
    public <T> Optional<T> ifPresent(String path, Request<T> request) throws KeeperException, InterruptedException {
        Reply<T> reply = send(request);
        if (reply.code != Code.OK && reply.code != Code.NONODE) {
            throw KeeperException.create(reply.code, path);
        }
        return reply.code == Code.OK ? Optional.of(reply.value) : Optional.empty();
    }

    private <T> Reply<T> send(Request<T> request) throws KeeperException, InterruptedException {
        for (int attempt = 0; ; attempt++) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            boolean isRetry = attempt > 0;
            CompletableFuture<Reply<T>> reply = new CompletableFuture<>();
            request.send(client(), (code, value) -> reply.complete(new Reply<>(code, value, isRetry)));
            if (!limit.awaitReply(reply)) {
                throw new KeeperException.RequestTimeoutException();
            }
            if (!ResultCodes.isUnanswered(reply.join().code)) {
                return reply.join();
            }
            pause(PAUSE_MILLIS);
        }
    }

    private void pause(long millis) throws KeeperException, InterruptedException {
        if (!limit.allowsReply()) {
            throw new KeeperException.RequestTimeoutException();
        }
        TimeUnit.MILLISECONDS.sleep(millis);
    }
}
