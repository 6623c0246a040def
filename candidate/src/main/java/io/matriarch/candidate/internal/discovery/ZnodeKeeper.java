package io.matriarch.candidate.internal.discovery;

import io.matriarch.candidate.internal.session.FormerZnodes;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.HexIds;
import io.matriarch.candidate.internal.znode.Limits;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Recreates an ephemeral znode at a fixed path after a session expiry or a deletion. It works in rounds on the session's thread: each reads
 * the znode, and corrects it with asynchronous requests. The first round expects no znode, and creates it before the read. Thread-safe.
 */
public final class ZnodeKeeper implements AutoCloseable, SessionListener {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Session session;
    private final String path;
    private final WatchScope watches;
    private final Problems.Slot problem;
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    private volatile byte[] content;
    private volatile boolean isClosed;

    /** The content that the servers are known to have, or null. Confined to the session's thread, like the fields below. */
    private byte @Nullable [] written;

    /** The client on which a round is in flight, or null. A round ends with its client, whose replies are dropped. */
    private @Nullable ZooKeeper busyClient;

    /** Whether something has changed since the current round started. */
    private boolean needsRound;

    private boolean hasStarted;

    private ZnodeKeeper(Session session, String path, byte[] content) {
        this.session = session;
        this.path = path;
        this.content = Limits.content(content, Limits.bytes(path));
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

    /** Schedules one round, however many changes come before it starts. */
    private void keepSoon() {
        if (isScheduled.compareAndSet(false, true)) {
            session.execute(() -> {
                isScheduled.set(false);
                needsRound = true;
                startRound();
            });
        }
    }

    private void startRound() {
        ZooKeeper client = session.keeper().present();
        if (isClosed || client == null || client == busyClient) {
            return;
        }
        busyClient = client;
        needsRound = false;
        if (hasStarted) {
            read(client);
        } else {
            hasStarted = true;
            // The read sets the watch and checks the owner. It also finds and reports what has prevented the creation.
            create(client, _ -> read(client));
        }
    }

    private void read(ZooKeeper client) {
        watches.stat(client, path, (code, stat) -> resume(client, () -> found(client, code, stat)));
    }

    /** Continues a round on the session's thread. No write can therefore follow the deletion that {@link #close} starts there. */
    private void resume(ZooKeeper client, Runnable step) {
        session.keeper().runFor(client, () -> {
            if (!isClosed) {
                step.run();
            }
        });
    }

    private void found(ZooKeeper client, Code code, @Nullable Stat stat) {
        if (code == Code.NONODE) {
            create(client, this::created);
        } else if (code != Code.OK || stat == null) {
            failed(code, ResultCodes.text(code));
        } else if (stat.getEphemeralOwner() == 0) {
            problem.failed(Code.NODEEXISTS, path + " belongs to no session: delete this persistent znode");
            endRound();
        } else if (stat.getEphemeralOwner() != client.getSessionId()) {
            session.warn(path + " belongs to session " + HexIds.of(stat.getEphemeralOwner())
                    + "; waiting for it to be deleted");
            succeeded(null);
        } else if (written != content) {
            update(client, stat.getVersion());
        } else {
            succeeded(written);
        }
    }

    /** Creates the znode and its missing parents. {@code then} receives NONODE only if the chroot is missing. */
    private void create(ZooKeeper client, Consumer<Code> then) {
        byte[] next = content;
        written = null;
        Requests.on(client)
                .create(
                        path,
                        next,
                        session.acl(),
                        CreateMode.EPHEMERAL,
                        (number, _, _, _) -> resume(client, () -> {
                            Code code = ResultCodes.codeOf(number);
                            if (code == Code.NONODE) {
                                createWithParents(client, then);
                            } else {
                                written = code == Code.OK ? next : null;
                                then.accept(code);
                            }
                        }));
    }

    private void createWithParents(ZooKeeper client, Consumer<Code> then) {
        ParentCreations.of(session)
                .createFor(
                        client,
                        path,
                        code -> resume(client, () -> {
                            if (code == Code.OK) {
                                create(client, then);
                            } else {
                                then.accept(code);
                            }
                        }));
    }

    private void created(Code code) {
        switch (code) {
            // The watch fires either way, and the next round checks the owner.
            case OK, NODEEXISTS -> succeeded(written);
            case NONODE -> failed(code, ResultCodes.rootMissing(session.chroot()));
            default -> failed(code, ResultCodes.text(code));
        }
    }

    private void update(ZooKeeper client, int version) {
        byte[] next = content;
        written = null;
        Requests.on(client)
                .multi(
                        List.of(Op.setData(path, next, version)),
                        (code, _, _, _) -> resume(client, () -> updated(ResultCodes.codeOf(code), next)));
    }

    private void updated(Code code, byte[] sent) {
        switch (code) {
            case OK -> succeeded(sent);
            case NONODE, BADVERSION -> succeeded(null); // the watch has fired
            default -> failed(code, ResultCodes.text(code));
        }
    }

    private void succeeded(byte @Nullable [] stored) {
        written = stored;
        problem.clear();
        endRound();
    }

    private void failed(Code code, String why) {
        if (!ResultCodes.isUnanswered(code)) {
            written = null;
            problem.failed(code, "keeping " + path + ": " + why);
        }
        if (code != Code.SESSIONEXPIRED) { // else connected() follows
            session.later(RETRY_NANOS, this::keepSoon);
        }
        endRound();
    }

    private void endRound() {
        busyClient = null;
        if (needsRound) {
            startRound();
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
        // Dropped if the session is closed, and the znode with it.
        session.execute(() -> {
            session.keeper().leave(this);
            problem.clear();
            ZooKeeper client = session.keeper().present();
            if (client != null) {
                session.services().cleanup().deleteIfOwned(client, path, any -> true);
            }
        });
    }
}
