package io.matriarch.candidate.internal.cache;

import io.matriarch.candidate.internal.concurrent.LatestValue;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Reports the content of one znode, across reconnects and session expiries. Its state belongs to the session's thread. */
public final class ContentCache implements AutoCloseable, SessionListener {
    private static final long RETRY_NANOS = 1_000_000_000;

    private final Session session;
    private final String path;
    private final LatestValue<Optional<byte[]>> listener;
    private final WatchScope watches;

    private final Problems.Slot problem;

    private int generation;
    /** The mzxid of the content that was read last, or -1 if the znode did not exist. */
    private long readZxid = -1;

    private Optional<byte[]> reported = Optional.empty();
    private boolean hasReported;
    private volatile boolean isClosed;

    private ContentCache(Session session, String path, Consumer<Optional<byte[]>> listener) {
        this.session = session;
        this.path = path;
        this.listener = new LatestValue<>(session.userThreads(), content -> {
            if (!isClosed) {
                listener.accept(content);
            }
        });
        this.problem = session.problems().newSlot();
        this.watches = WatchScope.onSessionThread(session, changed -> read(), this::recheck);
    }

    public static ContentCache start(Session session, String path, Consumer<Optional<byte[]>> listener) {
        if (listener instanceof ContentStore.Receiver receiver) {
            receiver.store = new ContentStore(session, path);
        }
        ContentCache watch = new ContentCache(session, path, listener);
        session.follow(watch);
        return watch;
    }

    /** Stops the notifications and removes the watch. */
    @Override
    public void close() {
        isClosed = true;
        watches.close();
        session.execute(() -> {
            generation++;
            problem.clear();
            session.keeper().leave(this);
        });
    }

    /** Compares only the stat, because the content may be large. */
    private void recheck() {
        ZooKeeper client = session.keeper().client();
        watches.stat(
                client,
                path,
                (code, stat) -> session.keeper().runFor(client, () -> {
                    if ((code != Code.OK && code != Code.NONODE) || zxidOf(stat) != readZxid) {
                        read();
                    }
                }));
    }

    private static long zxidOf(@Nullable Stat stat) {
        return stat == null ? -1 : stat.getMzxid();
    }

    private void read() {
        if (isClosed || !session.keeper().hasClient()) {
            return; // connected() follows
        }
        int requestGeneration = ++generation;
        ZooKeeper client = session.keeper().client();
        watches.getData(
                client,
                path,
                (code, bytes, stat) -> session.keeper().runFor(client, () -> {
                    if (requestGeneration == generation) {
                        readZxid = zxidOf(stat);
                        answered(client, requestGeneration, code, bytes == null ? new byte[0] : bytes);
                    }
                }));
    }

    private void answered(ZooKeeper client, int requestGeneration, Code code, byte[] bytes) {
        switch (code) {
            case OK -> report(Optional.of(bytes));
            case NONODE -> awaitCreation(client, requestGeneration);
            default -> retryLater(code);
        }
    }

    private void awaitCreation(ZooKeeper client, int requestGeneration) {
        watches.exists(
                client,
                path,
                code -> session.keeper().runFor(client, () -> {
                    if (requestGeneration != generation) {
                        return;
                    }
                    switch (code) {
                        case OK -> read();
                        case NONODE -> report(Optional.empty());
                        default -> retryLater(code);
                    }
                }));
    }

    /** A failed read says nothing about the content, so the last reported value stands until a retry succeeds. */
    private void retryLater(Code code) {
        if (ResultCodes.isLoss(code)) {
            return; // connected() follows
        }
        problem.failed(code, "reading " + path + ": " + ResultCodes.text(code));
        int requestGeneration = ++generation;
        session.later(RETRY_NANOS, () -> {
            if (requestGeneration == generation) {
                read();
            }
        });
    }

    private void report(Optional<byte[]> now) {
        problem.clear();
        if (hasReported && Arrays.equals(now.orElse(null), reported.orElse(null))) {
            return;
        }
        hasReported = true;
        reported = now;
        listener.offer(now);
    }

    @Override
    public void connected(long sessionId, int timeoutMillis) {
        read();
    }

    @Override
    public void disconnected() {
        generation++;
    }

    @Override
    public void expired() {
        generation++;
    }

    @Override
    public void closed() {
        isClosed = true;
    }
}
