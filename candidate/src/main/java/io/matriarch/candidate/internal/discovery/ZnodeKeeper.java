package io.matriarch.candidate.internal.discovery;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.session.FormerZnodes;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.HexIds;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Recreates an ephemeral znode at a fixed path after a session expiry or a deletion. Thread-safe. */
public final class ZnodeKeeper implements AutoCloseable, SessionListener {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Session session;
    private final BlockingRequests calls;
    private final String path;

    /** Runs the blocking requests one at a time. */
    private final SerialExecutor work;

    private final WatchScope watches;
    private final Problems.Slot problem;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    private volatile byte[] content;
    private volatile boolean isClosed;

    /** The content that the servers are known to have, or null. Used only by {@link #work}. */
    private byte @Nullable [] written;

    private ZnodeKeeper(Session session, String path, byte[] content) {
        this.session = session;
        this.calls = new BlockingRequests(session);
        this.path = path;
        this.content = Limits.content(content, Limits.bytes(path));
        this.work = new SerialExecutor(session.userThreads());
        this.problem = session.problems().newSlot();
        this.watches = WatchScope.onSessionThread(session, changed -> keepSoon(), this::keepSoon);
    }

    public static ZnodeKeeper start(Session session, String path, byte[] content) {
        ZnodeKeeper znode = new ZnodeKeeper(session, path, content);
        session.follow(znode);
        return znode;
    }

    /** Returns the path of the znode. */
    public String path() {
        return path;
    }

    /** Sets the content of the znode, now or as soon as it exists. */
    public void publish(byte[] next) {
        content = Limits.content(next, Limits.bytes(path));
        keepSoon();
    }

    @Override
    public void connected(long sessionId, int timeoutMillis) {
        keepSoon();
    }

    @Override
    public void expired() {
        ZooKeeper former = session.keeper().present();
        if (former != null) {
            session.services().formerZnodes().remove(new FormerZnodes.Former(former.getSessionId(), path, false));
        }
    }

    @Override
    public void closed() {
        isClosed = true;
    }

    private void keep() {
        try {
            if (!isClosed) {
                keep(calls.client());
            }
        } catch (KeeperException e) {
            written = null;
            if (!ResultCodes.isLoss(e.code())) { // else connected() follows
                retryLater(e.code(), ResultCodes.text(e.code()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (IllegalStateException e) {
            retryLater(Code.NONODE, String.valueOf(e.getMessage()));
        }
    }

    private void retryLater(Code code, String why) {
        // Dropped if the session is closed, and the znode with it.
        session.execute(() -> problem.failed(code, "keeping " + path + ": " + why));
        session.later(RETRY_NANOS, this::keepSoon);
    }

    private void keep(ZooKeeper client) throws KeeperException, InterruptedException {
        BlockingRequests pinned = calls.on(client);
        Stat stat = pinned.watch(path, watches) ? pinned.exists(path) : null;
        byte[] next = content;
        if (isClosed) {
            return;
        }
        if (stat != null && stat.getEphemeralOwner() == 0) {
            problem.failed(Code.NODEEXISTS, path + " belongs to no session: delete this persistent znode");
            return;
        }
        if (stat == null) {
            written = null;
            // The watch fires either way, and the next round checks the owner.
            written = pinned.create(path, next, CreateMode.EPHEMERAL) ? next : null;
        } else if (stat.getEphemeralOwner() != client.getSessionId()) {
            session.warn(path + " belongs to session " + HexIds.of(stat.getEphemeralOwner())
                    + "; waiting for it to be deleted");
        } else if (written != next) {
            written = null;
            written = pinned.multi(List.of(Op.setData(path, next, stat.getVersion())))
                            .isOk(Code.NONODE, Code.BADVERSION)
                    ? next
                    : null;
        }
        problem.clear();
    }

    /** Schedules one round, however many changes come while the servers are unreachable. */
    private void keepSoon() {
        if (isScheduled.compareAndSet(false, true)) {
            work.execute(() -> {
                isScheduled.set(false);
                keep();
            });
        }
    }

    /** Deletes the znode in the background, as soon as the servers can be reached. */
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        watches.close();
        session.execute(() -> session.keeper().leave(this));
        work.execute(() -> {
            session.execute(problem::clear);
            ZooKeeper client = session.keeper().present();
            if (client != null) {
                session.services().cleanup().deleteIfOwned(client, path, any -> true);
            }
        });
    }
}
