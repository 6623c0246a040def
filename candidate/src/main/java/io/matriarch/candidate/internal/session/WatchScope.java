package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.Event.EventType;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one recipe. Sends the reads that set them and removes them when they are released. A notification may be spurious.
 * Callbacks run on the client's event thread. Thread-safe.
 */
public final class WatchScope implements AutoCloseable {
    private final Watches watches;
    private final BiConsumer<ZooKeeper, String> onChange;
    private final Runnable onSessionEnd;
    /** By path; guarded by {@link #watches}, like the fields below. */
    private final Map<String, Set<Watches.Watch>> held = new HashMap<>();

    private @Nullable ZooKeeper lastClient;
    private boolean isClosed;
    private Rechecks.@Nullable Timer rechecks;

    /** The reply to a read. Content and stat are null unless the code is OK; the content of an empty znode may be null too. */
    public interface ReadCallback {
        void accept(Code code, byte @Nullable [] content, @Nullable Stat stat);
    }

    /** Neither listener may block. */
    WatchScope(Watches watches, BiConsumer<ZooKeeper, String> onChange, Runnable onSessionEnd) {
        this.watches = watches;
        this.onChange = onChange;
        this.onSessionEnd = onSessionEnd;
    }

    /**
     * A scope that reports changed paths on the session's thread, unless the client has been replaced.
     *
     * @param recheck looks for a change that no watch has reported; see {@link Rechecks}
     */
    public static WatchScope onSessionThread(Session session, Consumer<String> onChange, Runnable recheck) {
        WatchScope scope = new WatchScope(
                session.services().watches(),
                (client, path) -> session.keeper().runFor(client, () -> onChange.accept(path)),
                () -> {});
        synchronized (scope.watches) {
            scope.rechecks = session.services().rechecks().start(recheck);
        }
        return scope;
    }

    public void getData(ZooKeeper client, String path, ReadCallback then) {
        send(
                client,
                Watches.Kind.DATA,
                path,
                watch -> Requests.on(client)
                        .getData(
                                path,
                                watch,
                                (code, p, context, content, stat) ->
                                        then.accept(answered(watch, code, false), content, stat)));
    }

    public void exists(ZooKeeper client, String path, Consumer<Code> then) {
        stat(client, path, (code, stat) -> then.accept(code));
    }

    public void stat(ZooKeeper client, String path, BiConsumer<Code, @Nullable Stat> then) {
        send(
                client,
                Watches.Kind.DATA,
                path,
                watch -> Requests.on(client)
                        .exists(
                                path,
                                watch,
                                (code, p, context, stat) -> then.accept(answered(watch, code, true), stat)));
    }

    /** Only for {@link ChildLists}, which checks the size of the list first. */
    void getChildren(ZooKeeper client, String path, BiConsumer<Code, @Nullable List<String>> then) {
        send(
                client,
                Watches.Kind.CHILDREN,
                path,
                watch -> Requests.on(client)
                        .getChildren(
                                path,
                                watch,
                                (code, p, context, names) -> then.accept(answered(watch, code, false), names)));
    }

    public void watchTree(ZooKeeper client, String path, Consumer<Code> then) {
        send(client, Watches.Kind.TREE, path, watch -> {
            if (watch != null) {
                Requests.on(client)
                        .addWatch(
                                path,
                                watch,
                                AddWatchMode.PERSISTENT_RECURSIVE,
                                (code, p, context) -> then.accept(answered(watch, code, false)));
            }
        });
    }

    private void send(ZooKeeper client, Watches.Kind kind, String path, Consumer<Watches.@Nullable Watch> request) {
        synchronized (watches) {
            if (isClosed || !client.getState().isAlive()) {
                request.accept(null);
                return;
            }
            if (client != lastClient) {
                releaseAll();
                lastClient = client;
            }
            Watches.Watch watch = watches.subscribe(this, client, kind, path, request);
            held.computeIfAbsent(path, key -> new HashSet<>(2)).add(watch);
        }
    }

    private static Code answered(Watches.@Nullable Watch watch, int number, boolean watchesMissingZnode) {
        Code code = ResultCodes.codeOf(number);
        if (watch != null) {
            watch.answered(code == Code.OK || (watchesMissingZnode && code == Code.NONODE));
        }
        return code;
    }

    /** Runs the code that handles a watch event, without sending a request. Closes this scope. */
    public void warmUp(ZooKeeper client) {
        String path = "/" + UUID.randomUUID();
        send(client, Watches.Kind.DATA, path, watch -> {
            if (watch != null) {
                watch.answered(false);
                watch.process(new WatchedEvent(EventType.NodeDeleted, Watcher.Event.KeeperState.SyncConnected, path));
            }
        });
        close();
    }

    public void release(String path) {
        synchronized (watches) {
            Set<Watches.Watch> onPath = held.remove(path);
            if (onPath != null) {
                onPath.forEach(watch -> watches.unsubscribe(this, watch));
            }
        }
    }

    void releaseAll() {
        synchronized (watches) {
            List.copyOf(held.keySet()).forEach(this::release);
        }
    }

    /** Releases all watches. Later reads set none. */
    @Override
    public void close() {
        synchronized (watches) {
            isClosed = true;
            releaseAll();
            if (rechecks != null) {
                rechecks.cancel();
            }
        }
    }

    void changed(ZooKeeper client, String path) {
        onChange.accept(client, path);
    }

    void sessionEnded() {
        onSessionEnd.run();
    }
}
