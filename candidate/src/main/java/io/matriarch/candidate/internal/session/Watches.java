package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.client.ClientFeature;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * The watches of one session, shared by its recipes. A server keeps one watch per path, kind and connection, so a watch can be removed only
 * when the last {@link WatchScope} has released it. Thread-safe.
 *
 * <p>Compat: before 3.9, ZooKeeper keeps one watch mode per path and connection, and a data watch silently replaces a recursive one. While
 * a path has a recursive watch, its data watches are therefore served from the recursive watch's events.
 */
final class Watches {
    enum Kind {
        /** Set by getData or exists. */
        DATA,
        CHILDREN,
        /** Persistent and recursive. */
        TREE
    }

    private final Map<String, List<Watch>> byPath = new HashMap<>();

    /** Cleared when a server older than 3.5 has rejected a removal, which also closes the connection. */
    private volatile boolean canRemove = true;

    private final Consumer<ZooKeeper> onConnectionLoss;

    /** @param onConnectionLoss receives a client whose connection was lost during a removal; runs on that client's event thread */
    Watches(Consumer<ZooKeeper> onConnectionLoss) {
        this.onConnectionLoss = onConnectionLoss;
    }

    /** One watch of one client, with the scopes that it notifies. Guarded by the enclosing instance. */
    final class Watch implements Watcher {
        private final ZooKeeper client;
        private final Kind kind;
        private final String path;
        private final Set<WatchScope> scopes = new LinkedHashSet<>();
        /** Requests in flight that may set the watch. */
        private int pending;

        private boolean isSet;

        private Watch(ZooKeeper client, Kind kind, String path) {
            this.client = client;
            this.kind = kind;
            this.path = path;
        }

        @Override
        public void process(WatchedEvent event) {
            switch (event.getType()) {
                case NodeCreated, NodeDeleted, NodeDataChanged, NodeChildrenChanged -> fired(event.getPath());
                case None -> {
                    if (!client.getState().isAlive()) {
                        scopes().forEach(WatchScope::sessionEnded);
                    }
                }
                default -> {
                    // Confirms a removal that this class requested.
                    // Compat: if it reports a lost connection, the client drops its Disconnected event as a duplicate.
                    if (event.getState() == Event.KeeperState.Disconnected) {
                        onConnectionLoss.accept(client);
                    }
                }
            }
        }

        private void fired(String changed) {
            synchronized (Watches.this) {
                isSet &= kind == Kind.TREE;
            }
            notifyScopes(changed);
            if (kind == Kind.TREE && changed.equals(path)) {
                notifyDataWatch();
            }
        }

        /** Records the reply to a request that {@link #subscribe} sent with this watcher. */
        void answered(boolean hasSetWatch) {
            synchronized (Watches.this) {
                pending--;
                isSet |= hasSetWatch;
            }
            if (kind == Kind.TREE) {
                // A data watch may have relied on this one before it was in place.
                notifyDataWatch();
            }
        }

        private void notifyDataWatch() {
            Watch data = find(client, Kind.DATA, path);
            if (data != null) {
                data.notifyScopes(path);
            }
        }

        private void notifyScopes(String changed) {
            scopes().forEach(scope -> scope.changed(client, changed));
        }

        private List<WatchScope> scopes() {
            synchronized (Watches.this) {
                return List.copyOf(scopes);
            }
        }

        private boolean mayBeSet() {
            return isSet || pending > 0;
        }
    }

    /**
     * Adds a scope to a watch and sends a request. Both happen under the lock, so that the request cannot overtake a removal.
     *
     * @param request receives the watcher to pass to the client, or null if it must not set a watch
     */
    synchronized Watch subscribe(
            WatchScope scope, ZooKeeper client, Kind kind, String path, Consumer<@Nullable Watch> request) {
        Watch watch = find(client, kind, path);
        if (watch == null) {
            watch = new Watch(client, kind, path);
            byPath.computeIfAbsent(path, key -> new ArrayList<>(1)).add(watch);
        }
        watch.scopes.add(scope);
        if (kind == Kind.DATA && hasTreeWatch(client, path)) {
            request.accept(null);
        } else {
            watch.pending++;
            request.accept(watch);
        }
        return watch;
    }

    /** Removes a scope from a watch, and the watch from the client and the server if no other scope needs it. */
    synchronized void unsubscribe(WatchScope scope, Watch watch) {
        List<Watch> onPath = byPath.get(watch.path);
        if (!watch.scopes.remove(scope) || !watch.scopes.isEmpty() || onPath == null) {
            return;
        }
        onPath.remove(watch);
        if (onPath.isEmpty()) {
            byPath.remove(watch.path);
        }
        if (!watch.mayBeSet() || !canRemove || !watch.client.getState().isAlive()) {
            return;
        }
        if (watch.kind == Kind.TREE) {
            // Before 3.9 only the type Any removes a recursive watch. The other scopes on the path read again and set
            // new watches.
            remove(watch, WatcherType.Any);
            List.copyOf(onPath).stream()
                    .filter(other -> other.client == watch.client)
                    .forEach(other -> other.notifyScopes(watch.path));
        } else if (!hasTreeWatch(watch.client, watch.path)) {
            remove(watch, watch.kind == Kind.DATA ? WatcherType.Data : WatcherType.Children);
        }
    }

    private void remove(Watch watch, WatcherType type) {
        // With local = true the client forgets the watcher even if the connection is lost, and the server forgets it
        // with the connection.
        Requests.on(watch.client).removeAllWatches(watch.path, type, true, (code, path, context) -> {
            if (ResultCodes.codeOf(code) == Code.UNIMPLEMENTED) {
                canRemove = false;
            } else if (ResultCodes.codeOf(code) == Code.NOWATCHER && ClientFeature.CHROOT_WRAPPERS.isAvailable()) {
                // Compat: with a chroot, this client forgets only a watcher that the request names.
                Requests.on(watch.client).forgetWatcher(watch.path, watch, type);
            }
        });
    }

    private boolean hasTreeWatch(ZooKeeper client, String path) {
        Watch tree = find(client, Kind.TREE, path);
        return tree != null && tree.mayBeSet();
    }

    private synchronized @Nullable Watch find(ZooKeeper client, Kind kind, String path) {
        for (Watch watch : byPath.getOrDefault(path, List.of())) {
            if (watch.client == client && watch.kind == kind) {
                return watch;
            }
        }
        return null;
    }
}
