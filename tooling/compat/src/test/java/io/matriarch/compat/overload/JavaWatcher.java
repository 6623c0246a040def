package io.matriarch.compat.overload;

import io.matriarch.harness.client.RejectedException;
import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** ZooKeeper's Java client with watches that it set before the tree was filled. It must receive every event or lose its session. */
record JavaWatcher(int watches, Reconnect reconnect) implements Workload {
    /** The fate of the connection while the watched znodes change. */
    enum Reconnect {
        NONE,
        COMPLETE,
        CUT_OFF
    }

    private static final int NAME_BYTES = 42;
    private static final int MAX_CHANGES = 1000;

    static JavaWatcher draw(Choices choices) {
        Reconnect reconnect = choices.oneIn(3) ? choices.of(Reconnect.values()) : Reconnect.NONE;
        // The client splits setWatches at 128 KB.
        int min = reconnect == Reconnect.CUT_OFF ? 4000 : 100;
        return new JavaWatcher(choices.oneIn(10) ? choices.size(5000, 50_000) : choices.size(min, 1000), reconnect);
    }

    @Override
    public Task prepare(ClientGroup group) throws Exception {
        Trial trial = group.trial();
        PipelineClient writer = group.open();
        writer.batch(watches, NAME_BYTES, i -> Requests.create(path(group, i), 0, Requests.PERSISTENT));
        AtomicBoolean cutsNext = new AtomicBoolean();
        ClientProxy proxy = new ClientProxy(group.nextServer().getPort(), request -> {
            boolean setsWatches =
                    request.operation() == OpCode.SET_WATCHES || request.operation() == OpCode.SET_WATCHES2;
            if (!setsWatches || !cutsNext.getAndSet(false)) {
                return ClientProxy.Cut.NONE;
            }
            trial.count("setWatches cut off");
            return ClientProxy.Cut.AFTER_REPLY;
        });
        PausedAddress address = new PausedAddress(proxy.port());
        Set<String> notified = ConcurrentHashMap.newKeySet();
        AtomicInteger connects = new AtomicInteger();
        ZooKeeper client = new ZooKeeper(
                proxy.connectString(),
                SmallHeapServers.MAX_SESSION_MILLIS,
                event -> {
                    if (event.getPath() != null) {
                        notified.add(event.getPath());
                    } else if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                        connects.incrementAndGet();
                    }
                },
                false,
                address);
        trial.onClose(() -> {
            try (proxy) {
                address.release();
                client.close();
            }
        });
        watch(group, client);
        return () -> {
            // Let the other clients build up their load.
            trial.isLoadedAfter(Pace.STEP_MILLIS);
            if (reconnect != Reconnect.NONE) {
                address.pause();
                cutsNext.set(reconnect == Reconnect.CUT_OFF);
                proxy.breakConnections();
            }
            List<String> changed = change(group, writer);
            address.release();
            awaitEvents(trial, client);
            long missed =
                    changed.stream().filter(path -> !notified.contains(path)).count();
            if (missed > 0) {
                throw new IllegalStateException("missed " + missed + " of " + changed.size() + " events");
            }
            if (connects.get() > 1 + reconnect.ordinal()) {
                throw new IOException("the server closed the connection");
            }
        };
    }

    private void watch(ClientGroup group, ZooKeeper client) throws Exception {
        Set<Integer> results = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < watches; i++) {
            String path = path(group, i);
            // The protocol does not replay what a persistent watch missed while its client was away.
            switch (i % (reconnect == Reconnect.NONE ? 5 : 3)) {
                case 0 -> client.getData(path, true, (code, at, context, data, stat) -> results.add(code), null);
                case 1 -> client.exists(path, true, (code, at, context, stat) -> results.add(code), null);
                case 2 -> client.getChildren(path, true, (code, at, context, names) -> results.add(code), null);
                default ->
                    client.addWatch(path, AddWatchMode.values()[i % 2], (code, at, context) -> results.add(code), null);
            }
        }
        awaitEvents(group.trial(), client);
        for (int code : results) {
            if (code != ErrorCode.OK) {
                throw new RejectedException(OpCode.ADD_WATCH, code);
            }
        }
    }

    /** Triggers a sample of the watches with writes that a full tree accepts, and returns their paths. */
    private List<String> change(ClientGroup group, PipelineClient writer) throws IOException {
        int[] sample = new SplittableRandom(watches)
                .ints(MAX_CHANGES, 0, watches)
                .distinct()
                .toArray();
        writer.batch(sample.length, NAME_BYTES, i -> {
            boolean watchesChildren = sample[i] % (reconnect == Reconnect.NONE ? 5 : 3) == 2;
            return watchesChildren ? Requests.delete(path(group, sample[i])) : Requests.set(path(group, sample[i]), 0);
        });
        return Arrays.stream(sample).mapToObj(i -> path(group, i)).toList();
    }

    /** Waits for the callback of a write, which runs after the events of all earlier writes. */
    private static void awaitEvents(Trial trial, ZooKeeper client) throws Exception {
        for (int attempt = 0; attempt < 8; attempt++) {
            CompletableFuture<Integer> result = new CompletableFuture<>();
            client.setData(Trial.ROOT, new byte[0], -1, (code, at, context, stat) -> result.complete(code), null);
            int error = result.get(trial.deadlineMillis(), TimeUnit.MILLISECONDS);
            if (error == ErrorCode.OK) {
                return;
            }
            if (error != ErrorCode.CONNECTION_LOSS) {
                throw new RejectedException(OpCode.SET_DATA, error);
            }
        }
        throw new IllegalStateException("the client keeps its session, but is disconnected repeatedly");
    }

    private static String path(ClientGroup group, int number) {
        return Requests.child(group.path(), number, NAME_BYTES);
    }
}
