package io.matriarch.candidate.internal.session;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.AsyncCallback.ACLCallback;
import org.apache.zookeeper.AsyncCallback.ChildrenCallback;
import org.apache.zookeeper.AsyncCallback.Create2Callback;
import org.apache.zookeeper.AsyncCallback.DataCallback;
import org.apache.zookeeper.AsyncCallback.EphemeralsCallback;
import org.apache.zookeeper.AsyncCallback.MultiCallback;
import org.apache.zookeeper.AsyncCallback.StatCallback;
import org.apache.zookeeper.AsyncCallback.StringCallback;
import org.apache.zookeeper.AsyncCallback.VoidCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.common.PathUtils;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.jspecify.annotations.Nullable;

/**
 * The requests of ZooKeeper's client, sent through its {@link RequestWindow}. They keep their order. Only the requests that leases depend
 * on use the client directly. Thread-safe.
 */
public final class Requests {
    /** A client can come from the user's factory, so it cannot hold its own window. */
    private static final Map<ZooKeeper, RequestWindow> WINDOWS = Collections.synchronizedMap(new WeakHashMap<>());

    private final ZooKeeper client;
    private final RequestWindow window;

    private Requests(ZooKeeper client, RequestWindow window) {
        this.client = client;
        this.window = window;
    }

    public static Requests on(ZooKeeper client) {
        return new Requests(client, WINDOWS.computeIfAbsent(client, key -> new RequestWindow(System::nanoTime)));
    }

    /** Closes the client after the requests that are waiting. Blocks. */
    void close() throws InterruptedException {
        window.removeLimit();
        client.close();
    }

    public void exists(String path, StatCallback then) {
        exists(path, null, then);
    }

    void exists(String path, @Nullable Watcher watcher, StatCallback then) {
        submit(path, 0, done -> {
            StatCallback callback =
                    (code, p, context, stat) -> answer(done, () -> then.processResult(code, p, context, stat));
            if (watcher == null) {
                client.exists(path, false, callback, null);
            } else {
                client.exists(path, watcher, callback, null);
            }
        });
    }

    public void getData(String path, DataCallback then) {
        getData(path, null, then);
    }

    void getData(String path, @Nullable Watcher watcher, DataCallback then) {
        submit(path, 0, done -> {
            DataCallback callback = (code, p, context, content, stat) ->
                    answer(done, () -> then.processResult(code, p, context, content, stat));
            if (watcher == null) {
                client.getData(path, false, callback, null);
            } else {
                client.getData(path, watcher, callback, null);
            }
        });
    }

    void getChildren(String path, ChildrenCallback then) {
        getChildren(path, null, then);
    }

    void getChildren(String path, @Nullable Watcher watcher, ChildrenCallback then) {
        submit(path, 0, done -> {
            ChildrenCallback callback =
                    (code, p, context, names) -> answer(done, () -> then.processResult(code, p, context, names));
            if (watcher == null) {
                client.getChildren(path, false, callback, null);
            } else {
                client.getChildren(path, watcher, callback, null);
            }
        });
    }

    public void getACL(String path, ACLCallback then) {
        submit(
                path,
                0,
                done -> client.getACL(
                        path,
                        new Stat(),
                        (code, p, context, acl, stat) ->
                                answer(done, () -> then.processResult(code, p, context, acl, stat)),
                        null));
    }

    public void getEphemerals(String prefix, EphemeralsCallback then) {
        submit(
                prefix,
                0,
                done -> client.getEphemerals(
                        prefix,
                        (code, context, paths) -> answer(done, () -> then.processResult(code, context, paths)),
                        null));
    }

    public void sync(String path, VoidCallback then) {
        submit(
                path,
                0,
                done -> client.sync(
                        path, (code, p, context) -> answer(done, () -> then.processResult(code, p, context)), null));
    }

    public void create(String path, byte[] content, List<ACL> acl, CreateMode mode, StringCallback then) {
        submit(
                mode.isSequential() ? path + "0" : path,
                content.length,
                done -> client.create(
                        path,
                        content,
                        acl,
                        mode,
                        (code, p, context, name) -> answer(done, () -> then.processResult(code, p, context, name)),
                        null));
    }

    public void create(String path, byte[] content, List<ACL> acl, CreateMode mode, Create2Callback then) {
        submit(
                mode.isSequential() ? path + "0" : path,
                content.length,
                done -> client.create(
                        path,
                        content,
                        acl,
                        mode,
                        (code, p, context, name, stat) ->
                                answer(done, () -> then.processResult(code, p, context, name, stat)),
                        null));
    }

    public void setData(String path, byte[] content, int version, StatCallback then) {
        submit(
                path,
                content.length,
                done -> client.setData(
                        path,
                        content,
                        version,
                        (code, p, context, stat) -> answer(done, () -> then.processResult(code, p, context, stat)),
                        null));
    }

    public void delete(String path, int version, VoidCallback then) {
        submit(
                path,
                0,
                done -> client.delete(
                        path,
                        version,
                        (code, p, context) -> answer(done, () -> then.processResult(code, p, context)),
                        null));
    }

    void addWatch(String path, Watcher watcher, AddWatchMode mode, VoidCallback then) {
        submit(
                path,
                0,
                done -> client.addWatch(
                        path,
                        watcher,
                        mode,
                        (code, p, context) -> answer(done, () -> then.processResult(code, p, context)),
                        null));
    }

    void removeAllWatches(String path, Watcher.WatcherType type, boolean isLocal, VoidCallback then) {
        submit(
                path,
                0,
                done -> client.removeAllWatches(
                        path,
                        type,
                        isLocal,
                        (code, p, context) -> answer(done, () -> then.processResult(code, p, context)),
                        null));
    }

    /** Removes one watcher from the client. The server keeps its watch. */
    void forgetWatcher(String path, Watcher watcher, Watcher.WatcherType type) {
        submit(
                path,
                0,
                done -> client.removeWatches(path, watcher, type, true, (_, _, _) -> answer(done, () -> {}), null));
    }

    public void multi(List<Op> ops, MultiCallback then) {
        List<Op> own = List.copyOf(ops);
        window.submit(
                bytesOf(own),
                client.getSessionTimeout(),
                done -> client.multi(
                        own,
                        (code, p, context, results) ->
                                answer(done, () -> then.processResult(code, p, context, results)),
                        null));
    }

    /** Blocks. Uses the client's blocking call, because only its exceptions carry the results. */
    public List<OpResult> multi(List<Op> ops) throws KeeperException, InterruptedException {
        CompletableFuture<Runnable> admitted = new CompletableFuture<>();
        window.submit(bytesOf(ops), client.getSessionTimeout(), admitted::complete);
        try {
            admitted.get();
            return client.multi(ops);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e);
        } finally {
            CompletableFuture<Void> _ = admitted.thenAccept(Runnable::run);
        }
    }

    private static int bytesOf(List<Op> ops) {
        int bytes = 0;
        for (Op op : ops) {
            Object request = op.toRequestRecord();
            byte[] content = request instanceof CreateRequest create
                    ? create.getData()
                    : request instanceof SetDataRequest set ? set.getData() : null;
            bytes += op.getPath().length() + (content == null ? 0 : content.length);
        }
        return bytes;
    }

    /** Validates the path first, so that the caller gets the client's IllegalArgumentException. */
    private void submit(String path, int contentBytes, Consumer<Runnable> send) {
        PathUtils.validatePath(path);
        window.submit(contentBytes, client.getSessionTimeout(), send);
    }

    private static void answer(Runnable done, Runnable callback) {
        try {
            callback.run();
        } finally {
            done.run();
        }
    }
}
