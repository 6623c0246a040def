package io.matriarch.compat.overload;

import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Watchers of many znodes that are deleted in bulk. Each watcher must receive every event. If the server disconnects a watcher whose
 * persistent watch misses an event, the session must end. Stalled watchers read only after the load.
 */
record EventBurst(
        Kind kind, int znodes, int nameBytes, int watchers, int stalled, boolean closesSession, boolean watchesEarly)
        implements Workload {
    /** The limit that docs/reference/compatibility.md states for one transaction. A larger burst is split into several. */
    static final int MAX_TRANSACTION_EVENTS = 250_000;

    /** The limit that the same page states for a whole burst. A larger one runs too, but the latency bound does not apply to it. */
    static final int MAX_TIMELY_EVENTS = 1_000_000;

    enum Kind {
        RECURSIVE,
        PARENT,
        PERSISTENT,
        DATA,
        EXISTS,
        CHILDREN,
        SET_WATCHES
    }

    static EventBurst draw(Choices choices) {
        Kind kind = choices.oneIn(3) ? Kind.RECURSIVE : choices.of(Kind.values());
        int nameBytes = choices.oneIn(4) ? choices.size(50, 5000) : 19;
        int znodes = choices.size(500, Math.min(20_000, 4_000_000 / nameBytes));
        int maxEvents = switch (kind) {
            case RECURSIVE, PARENT -> 4_000_000;
            case SET_WATCHES -> 600_000;
            default -> 120_000;
        };
        int watchers = choices.size(2, Math.min(200, maxEvents / znodes / (1 + nameBytes / 60)));
        int stalled = choices.oneIn(3) ? choices.size(1, watchers - 1) : 0;
        boolean closesSession = choices.oneIn(2) && znodes * watchers <= MAX_TRANSACTION_EVENTS;
        return new EventBurst(kind, znodes, nameBytes, watchers, stalled, closesSession, choices.oneIn(2));
    }

    int events() {
        return znodes * watchers;
    }

    @Override
    public Task prepare(ClientGroup group) throws IOException {
        List<String> paths = IntStream.range(0, znodes)
                .mapToObj(i -> Requests.child(group.path(), i, nameBytes))
                .toList();
        PipelineClient owner = group.open();
        owner.batch(
                znodes,
                nameBytes,
                i -> Requests.create(paths.get(i), 0, closesSession ? Requests.EPHEMERAL : Requests.PERSISTENT));
        List<Runnable> early = watchesEarly ? addWatchers(group, paths) : List.of();
        return () -> {
            (watchesEarly ? early : addWatchers(group, paths)).forEach(Runnable::run);
            if (closesSession) {
                owner.closeSession();
            } else {
                int size = Math.min(
                        Requests.MAX_DATA_BYTES / (paths.get(0).length() + 17), MAX_TRANSACTION_EVENTS / watchers);
                for (int from = 0; from < znodes; from += size) {
                    owner.call(Requests.multi(from, Math.min(znodes, from + size), n -> Requests.delete(paths.get(n))));
                }
            }
        };
    }

    /** Returns, for each watcher that the server accepted, an action that starts reading. */
    private List<Runnable> addWatchers(ClientGroup group, List<String> paths) {
        List<Runnable> readers = new ArrayList<>();
        for (int i = 0; i < watchers; i++) {
            Pace pace = i < stalled ? Pace.STALLED : Pace.HEALTHY;
            group.run(() -> {
                PipelineClient client = group.open(pace);
                watch(client, group.path(), paths);
                readers.add(() -> startReading(group, client, pace));
            });
        }
        return readers;
    }

    private void watch(PipelineClient client, String parent, List<String> paths) throws IOException {
        switch (kind) {
            case RECURSIVE -> client.call(new Request.AddWatch(parent, 1));
            case PARENT -> client.call(new Request.AddWatch(parent, 0));
            case PERSISTENT -> client.pipeline(znodes, i -> new Request.AddWatch(paths.get(i), 0));
            case DATA -> client.pipeline(znodes, i -> new Request.GetData(paths.get(i), true));
            case EXISTS -> client.pipeline(znodes, i -> new Request.Exists(paths.get(i), true));
            case CHILDREN -> client.pipeline(znodes, i -> new Request.GetChildren(paths.get(i), true, false));
            case SET_WATCHES -> {
                int size = Requests.MAX_DATA_BYTES / (paths.get(0).length() + 4);
                List<String> none = List.of();
                client.pipeline(
                        (znodes + size - 1) / size,
                        i -> new Request.SetWatches(
                                Long.MAX_VALUE,
                                paths.subList(i * size, Math.min(znodes, (i + 1) * size)),
                                none,
                                none,
                                none,
                                none,
                                false));
            }
        }
    }

    private void startReading(ClientGroup group, PipelineClient client, Pace pace) {
        if (pace == Pace.HEALTHY) {
            group.start(() -> receiveAll(client));
        } else {
            group.startSlow(() -> {
                group.trial().awaitEndOfLoad();
                client.socket().setReceiveBufferSize(1 << 20);
                receiveAll(client);
            });
        }
    }

    private void receiveAll(PipelineClient client) throws IOException {
        try {
            client.awaitEvents(znodes);
        } catch (SocketTimeoutException e) {
            throw new IllegalStateException("received only " + client.events() + " of " + znodes + " events", e);
        } catch (IOException disconnected) {
            boolean isPersistent = kind == Kind.RECURSIVE || kind == Kind.PARENT || kind == Kind.PERSISTENT;
            if (isPersistent && client.canResume()) {
                throw new IllegalStateException(
                        "the session survived with " + client.events() + " of " + znodes + " events", disconnected);
            }
            throw disconnected;
        }
    }
}
