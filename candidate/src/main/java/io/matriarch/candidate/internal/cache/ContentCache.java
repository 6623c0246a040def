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

    private Optional<byte[]> told = Optional.empty();
    private boolean isAnythingTold;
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
        watches.stat(client, path, (code, stat) -> session.keeper().runFor(client, () -> {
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
        int asked = ++generation;
        ZooKeeper client = session.keeper().client();
        watches.getData(client, path, (code, bytes, stat) -> session.keeper().runFor(client, () -> {
            if (asked == generation) {
                readZxid = zxidOf(stat);
                answered(client, asked, code, bytes == null ? new byte[0] : bytes);
            }
        }));
    }

    private void answered(ZooKeeper client, int asked, Code code, byte[] bytes) {
        switch (code) {
            case OK -> tell(Optional.of(bytes));
            case NONODE -> awaitCreation(client, asked);
            default -> retryLater(code);
        }
    }

    private void awaitCreation(ZooKeeper client, int asked) {
        watches.exists(client, path, code -> session.keeper().runFor(client, () -> {
            if (asked != generation) {
                return;
            }
            switch (code) {
                case OK -> read();
                case NONODE -> tell(Optional.empty());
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
        int asked = ++generation;
        session.later(RETRY_NANOS, () -> {
            if (asked == generation) {
                read();
            }
        });
    }

    private void tell(Optional<byte[]> now) {
        problem.clear();
        if (isAnythingTold && Arrays.equals(now.orElse(null), told.orElse(null))) {
            return;
        }
        isAnythingTold = true;
        told = now;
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
