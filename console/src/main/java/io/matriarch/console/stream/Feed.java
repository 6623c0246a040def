package io.matriarch.console.stream;

import io.matriarch.admin.connection.Credentials;
import io.matriarch.console.access.SessionPool;
import io.matriarch.console.znode.ChangeLog;
import io.matriarch.server.history.Change;
import io.matriarch.server.history.ChangeHistory.Position;
import io.matriarch.server.http.HttpStream;
import io.matriarch.server.json.Json;
import io.matriarch.wire.Zxid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Broadcasts the changes under one path to the streams of one caller. The servers check the caller's ACL permissions for each event.
 *
 * <p>Recent events are buffered so that a client can resume after it reconnects. Older events, and events that this feed missed, are read
 * from the transaction log if it is available.
 */
final class Feed implements Watcher {
    private static final int MAX_KEPT = 10_000;
    private static final int MAX_KEPT_BESIDE_LOG = 1_000;

    private final SessionPool.Session session;
    private final List<Credentials> caller;
    private final String path;
    private final @Nullable ChangeLog past;
    private final RecentEvents kept;
    /** With the position at which each joined. A listener that comes from another server can be ahead of this feed. */
    private final Map<HttpStream, Position> listeners = new LinkedHashMap<>();

    private final List<Runnable> tasks = new ArrayList<>();
    /** All listeners have been sent every event up to this position. */
    private Position last = ChangeLog.after(Zxid.ZERO);
    /** The position of the last received event, whether or not it was sent. */
    private Position newest = last;
    /** All events after this position are buffered; null if unknown. */
    private @Nullable Position keptFrom;

    private boolean isDisconnected;
    private boolean isOver;

    /** Takes ownership of {@code session} and closes it with the feed. */
    private Feed(
            SessionPool.Session session,
            List<Credentials> caller,
            String path,
            @Nullable ChangeLog past,
            AtomicLong freeBytes) {
        this.kept = new RecentEvents(past == null ? MAX_KEPT : MAX_KEPT_BESIDE_LOG, freeBytes);
        this.session = session;
        this.caller = caller;
        this.path = path;
        this.past = past;
    }

    /** Opens a feed. {@code freeBytes} is the remaining memory budget that all feeds share for recent events. */
    static Feed open(
            SessionPool.Session session,
            List<Credentials> caller,
            String path,
            @Nullable ChangeLog past,
            AtomicLong freeBytes)
            throws KeeperException, InterruptedException {
        Feed feed = new Feed(session, caller, path, past, freeBytes);
        session.client().addWatch(path, feed, AddWatchMode.PERSISTENT_RECURSIVE);
        if (past != null) {
            Position now = ChangeLog.await(past.now(), null);
            synchronized (feed) {
                feed.keptFrom = now;
            }
        }
        return feed;
    }

    ZooKeeper client() {
        return session.client();
    }

    String path() {
        return path;
    }

    // --- event formats ---

    static String event(@Nullable String id, String name, String data) {
        return (id == null ? "" : "id: " + id + "\n") + "event: " + name + "\ndata: " + data + "\n\n";
    }

    String event(Change change) {
        Position place = new Position(change.zxid(), change.index() + 1);
        return event(
                ChangeLog.id(place),
                change.kind().name().toLowerCase(Locale.ROOT),
                Json.MAPPER
                        .createObjectNode()
                        .put("path", change.path())
                        .put(
                                "zxid",
                                change.zxid().value() < 0 ? null : change.zxid().toString())
                        .toString());
    }

    /** Formats the first event. {@code why} explains why the stream cannot start at the requested position, or is null. */
    String begin(String from, @Nullable Position place, @Nullable String why) {
        ObjectNode node = Json.MAPPER.createObjectNode().put("path", path).put("from", from);
        return event(
                place == null ? null : ChangeLog.id(place),
                "begin",
                (why == null ? node : node.put("why", why)).toString());
    }

    /** Formats an event that says events may be missing. The stream continues at {@code to}, or from now if that is null. */
    String gap(@Nullable Position to) {
        return event(
                to == null ? null : ChangeLog.id(to),
                "gap",
                Json.MAPPER
                        .createObjectNode()
                        .put("path", path)
                        .put("from", to == null ? "now" : ChangeLog.id(to))
                        .toString());
    }

    // --- listeners ---

    /** Adds a listener. If the event {@code lastId} is still buffered, first sends the events after it. */
    synchronized void add(HttpStream stream, @Nullable String lastId) {
        Position from = lastId == null ? null : ChangeLog.after(lastId);
        boolean isKnown =
                kept.entries().stream().anyMatch(event -> event.place().equals(from));
        boolean isLost = lastId != null && !isKnown && !lastId.equals("now");
        stream.send(begin(
                isKnown && lastId != null ? lastId : "now",
                null,
                isLost
                        ? "earlier events are available only from the console on a Matriarch" + " server's admin port"
                        : null));
        if (isKnown && from != null) {
            sendKept(stream, from);
        }
        listeners.put(stream, last);
    }

    /** Adds a listener that has all events up to {@code from}. Returns false if it must first read more from the log. */
    synchronized boolean join(HttpStream stream, Position from) {
        if (isOver) {
            stream.end();
            return true;
        } else if (!isDisconnected) {
            Position whole = keptFrom;
            if (whole == null || whole.zxid().isAfter(from.zxid())) {
                return false;
            }
            sendKept(stream, from);
        }
        listeners.put(stream, from);
        return true;
    }

    private void sendKept(HttpStream stream, Position from) {
        for (RecentEvents.Entry event : kept.entries()) {
            if (isAfter(event.place(), from)) {
                stream.send(event.text());
            }
        }
    }

    private static boolean isAfter(Position one, Position other) {
        return one.zxid().isAfter(other.zxid()) || (one.zxid().equals(other.zxid()) && one.seen() > other.seen());
    }

    /** Registers a task to run after each change. The task must not block. */
    synchronized void whenChanged(Runnable task) {
        tasks.add(task);
    }

    synchronized void remove(HttpStream stream) {
        listeners.remove(stream);
    }

    synchronized void remove(Runnable task) {
        tasks.remove(task);
    }

    // --- watch events ---

    @Override
    public synchronized void process(WatchedEvent event) {
        if (isOver) {
            return;
        } else if (event.getType() == Event.EventType.None) {
            stateChanged(event.getState());
            return;
        }
        Zxid zxid = new Zxid(event.getZxid());
        int index = zxid.equals(newest.zxid()) ? newest.seen() : 0;
        Change change = new Change(zxid, index, kind(event.getType()), event.getPath());
        newest = new Position(zxid, index + 1);
        String text = event(change);
        Position gone = kept.add(new RecentEvents.Entry(newest, text));
        if (gone != null) {
            keptFrom = keptFrom != null && isAfter(gone, keptFrom) ? ChangeLog.after(gone.zxid()) : keptFrom;
        }
        if (isDisconnected && keptFrom != null) {
            return; // listeners must first receive the events missed during the disconnection
        }
        last = newest;
        sendToStreamsBefore(newest, text);
        List.copyOf(tasks).forEach(Runnable::run);
    }

    /** Skips the listeners that are already at or after {@code place}. Servers before ZooKeeper 3.9 send no zxid with an event. */
    private void sendToStreamsBefore(Position place, String text) {
        // A failed send closes the stream, which can remove it from the map.
        new LinkedHashMap<>(listeners).forEach((stream, from) -> {
            if ((place.zxid().value() < 0 || isAfter(place, from)) && !stream.send(text)) {
                listeners.remove(stream);
            }
        });
    }

    private static Change.Kind kind(Event.EventType type) {
        return switch (type) {
            case NodeCreated -> Change.Kind.CREATED;
            case NodeDeleted -> Change.Kind.DELETED;
            default -> Change.Kind.CHANGED;
        };
    }

    /** Handles connection changes. Watches miss events while disconnected, so the feed replays them from the log or sends a gap. */
    private void stateChanged(Event.KeeperState state) {
        if (state == Event.KeeperState.Disconnected) {
            isDisconnected = true;
            kept.clear();
        } else if (state == Event.KeeperState.Expired || state == Event.KeeperState.Closed) {
            isOver = true;
            List.copyOf(listeners.keySet()).forEach(HttpStream::end);
        } else if (isDisconnected && keptFrom != null) {
            afterAnswer(this::watchesAgain);
        } else if (isDisconnected) {
            isDisconnected = false;
            listeners.keySet().forEach(stream -> stream.send(gap(null)));
            List.copyOf(tasks).forEach(Runnable::run);
        }
    }

    /**
     * Runs {@code task} after a round trip. By then the server has sent all earlier events and restored the watches of a new connection.
     */
    private void afterAnswer(Runnable task) {
        session.client()
                .exists(
                        path,
                        false,
                        (code, at, context, stat) -> {
                            if (code == Code.OK.intValue() || code == Code.NONODE.intValue()) {
                                task.run();
                            }
                        },
                        null);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the next connection or mark retries
    private void watchesAgain() {
        ChangeLog log = past;
        if (log != null) {
            log.now().thenAccept(now -> resume(log, now));
        }
    }

    private synchronized void resume(ChangeLog log, Position now) {
        if (!isDisconnected) {
            return;
        }
        isDisconnected = false;
        keptFrom = now;
        Map<HttpStream, Position> missing = new LinkedHashMap<>(listeners);
        listeners.clear();
        missing.forEach(
                (stream, from) -> new CatchUp(log, this, caller, stream, isAfter(last, from) ? last : from).next());
        List.copyOf(tasks).forEach(Runnable::run);
    }

    /** Sends listeners the current position, so that a client on a quiet path does not need an old log to resume. Call it periodically. */
    @SuppressWarnings("FutureReturnValueIgnored") // the next call retries
    void mark() {
        if (past != null) {
            past.now().thenAccept(now -> afterAnswer(() -> marked(now)));
        }
    }

    private synchronized void marked(Position now) {
        if (isDisconnected) {
            watchesAgain();
        } else if (isAfter(now, last)) {
            last = now;
            // A browser stores an id without data but does not dispatch an event.
            sendToStreamsBefore(now, "id: " + ChangeLog.id(now) + "\n\n");
        }
        List.copyOf(listeners.entrySet()).stream()
                .filter(listener -> isAfter(listener.getValue(), now))
                .forEach(listener -> verifyPosition(listener.getKey(), listener.getValue()));
    }

    /**
     * Finds out why a listener is ahead of this server. A lagging server catches up with a sync. If the position is still ahead after
     * that, it belongs to another history, and the listener gets a gap instead of waiting forever.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the next mark retries
    void verifyPosition(HttpStream stream, Position position) {
        ChangeLog log = past;
        if (log != null) {
            session.client()
                    .sync(
                            path,
                            (code, at, context) -> {
                                if (code == Code.OK.intValue()) {
                                    log.now().thenAccept(now -> rewind(stream, position, now));
                                }
                            },
                            null);
        }
    }

    private synchronized void rewind(HttpStream stream, Position position, Position now) {
        if (isAfter(position, now) && !isDisconnected && position.equals(listeners.get(stream))) {
            Position resumed = isAfter(last, now) ? last : now;
            listeners.put(stream, resumed);
            stream.send(gap(resumed));
        }
    }

    /** Returns whether the session has ended or the feed is closed, so that no more events can come. */
    synchronized boolean isOver() {
        return isOver;
    }

    void close() {
        synchronized (this) {
            isOver = true;
            kept.clear();
        }
        // Removing a single watcher would leave the watch on the server. A session has at most one feed for each path.
        session.client().removeAllWatches(path, WatcherType.Any, true, (code, at, context) -> {}, null);
        session.close();
    }
}
