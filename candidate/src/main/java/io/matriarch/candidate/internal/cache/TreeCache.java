package io.matriarch.candidate.internal.cache;

import io.matriarch.candidate.TreeEvent;
import io.matriarch.candidate.TreeWatch;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.client.ClientFeature;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Caches a subtree with one recursive watch. Except for the concurrent views, its state belongs to the session's thread. */
public final class TreeCache implements AutoCloseable, SessionListener {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** No watch reports a changed ACL, so znodes that could not be read are polled. */
    private static final long RECHECK_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Reading pauses while this many events wait for the listener. */
    private static final int MAX_UNDELIVERED = 10_000;

    /** The number of znodes that one recheck reads. */
    private static final int RECHECKED_ZNODES = 16;

    private final Session session;
    private final String root;
    private final Consumer<TreeEvent> listener;
    private final SerialExecutor listening;
    private final WatchScope watches;
    private final TreeModel model;
    private final Problems.Slot problem;
    private final ReadQueue reads = new ReadQueue(this::read);

    /** The tree as the listener knows it. */
    private final ConcurrentSkipListMap<String, TreeWatch.Znode> tree = new ConcurrentSkipListMap<>();

    private final CompletableFuture<Void> firstComplete = new CompletableFuture<>();
    private final AtomicInteger undelivered = new AtomicInteger();
    private final NavigableSet<String> unreadable = new ConcurrentSkipListSet<>();
    /** Znodes whose list of children is too large. The tree is not complete while there is one. */
    private final Set<String> unlisted = new HashSet<>();
    /** Znodes that the current scan has found but not read yet. */
    private final Set<String> unscanned = new HashSet<>();

    /** Znodes whose children are listed after their next read, although they are known. */
    private final Set<String> rechecking = new HashSet<>();
    /** The last path that a recheck read. */
    private String rechecked = "";

    /** Incremented to ignore the replies in flight. */
    private int generation;

    private int listsInFlight;
    private boolean isWatching;
    private boolean isComplete;
    private boolean isRecheckScheduled;
    private volatile boolean isClosed;

    private TreeCache(Session session, String root, Consumer<TreeEvent> listener) {
        this.session = session;
        this.root = root;
        this.listener = listener;
        this.listening = new SerialExecutor(session.userThreads());
        this.problem = session.problems().newSlot();
        this.watches = WatchScope.onSessionThread(session, this::changed, this::recheck);
        this.model = new TreeModel(root, this::report);
    }

    public static TreeCache start(Session session, String path, Consumer<TreeEvent> listener) {
        if (!ClientFeature.RECURSIVE_WATCHES.isAvailable()) {
            throw new IllegalStateException(ClientFeature.RECURSIVE_WATCHES.missingFor("Watching the tree at " + path));
        }
        TreeCache watch = new TreeCache(session, path, listener);
        session.follow(watch);
        return watch;
    }

    /** A live view of the tree by path, also while no server is reachable. */
    public NavigableMap<String, TreeWatch.Znode> tree() {
        return Collections.unmodifiableNavigableMap(tree);
    }

    /** A live view of the znodes that are left out because this client may not read them. */
    public Set<String> unreadable() {
        return Collections.unmodifiableSet(unreadable);
    }

    /** Waits until {@link #tree()} has been loaded for the first time, and returns false after the timeout. */
    public boolean awaitComplete(Duration timeout) throws InterruptedException {
        return TimeLimit.await(firstComplete, Deadline.nanos(timeout));
    }

    /** Stops the events and removes the watch. */
    @Override
    public void close() {
        isClosed = true;
        watches.close();
        session.execute(() -> {
            stop();
            problem.clear();
            session.keeper().leave(this);
        });
    }

    @Override
    public void connected(long sessionId, int timeoutMillis) {
        restart();
    }

    @Override
    public void disconnected() {
        stop();
    }

    @Override
    public void expired() {
        stop();
    }

    @Override
    public void closed() {
        isClosed = true;
    }

    private void stop() {
        generation++;
        isWatching = false;
        isComplete = false;
        listsInFlight = 0;
        reads.reset();
        unscanned.clear();
        unlisted.clear();
        rechecking.clear();
    }

    /** Sets the watch again, and compares the next few znodes and their children with the servers. */
    private void recheck() {
        if (!isComplete) {
            return;
        }
        watches.watchTree(session.keeper().client(), root, code -> {});
        for (int i = 0; i < RECHECKED_ZNODES; i++) {
            String next = rechecked.isEmpty() ? root : model.after(rechecked);
            rechecked = next == null ? "" : next;
            if (next == null) {
                return;
            }
            rechecking.add(next);
            reads.add(next);
        }
    }

    /** Sets the watch before reading, so that it reports whatever changes during the scan. */
    private void restart() {
        stop();
        ZooKeeper client = session.keeper().present();
        if (isClosed || client == null) {
            return;
        }
        Executor ifCurrent = ifCurrent(client);
        watches.watchTree(
                client,
                root,
                code -> ifCurrent.execute(() -> {
                    if (code == Code.OK) {
                        isWatching = true;
                        model.startScan();
                        scan(root);
                    } else if (code == Code.UNIMPLEMENTED) {
                        // Such a server also closes the connection, so a retry would disturb the other recipes.
                        session.warn("Cannot watch the tree at " + root
                                + ": the server is older than 3.6. This TreeWatch is closed.");
                        close();
                    } else {
                        failed(code, "watching " + root);
                    }
                }));
    }

    /** Runs tasks on the session's thread unless the generation or the client has changed. */
    private Executor ifCurrent(ZooKeeper client) {
        int requestGeneration = generation;
        return task -> session.keeper().runFor(client, () -> {
            if (requestGeneration == generation) {
                task.run();
            }
        });
    }

    private void changed(String path) {
        if (isWatching) {
            reads.add(path);
        }
    }

    private void scan(String path) {
        if (!isComplete) {
            unscanned.add(path);
        }
        reads.add(path);
    }

    private void read(String path) {
        ZooKeeper client = session.keeper().present();
        if (client != null) {
            Executor ifCurrent = ifCurrent(client);
            Requests.on(client)
                    .getData(
                            path,
                            (code, p, context, content, stat) -> ifCurrent.execute(
                                    () -> answered(client, path, ResultCodes.codeOf(code), content, stat)));
        }
    }

    private void answered(ZooKeeper client, String path, Code code, byte @Nullable [] content, Stat stat) {
        if (code != Code.OK && code != Code.NONODE && (code != Code.NOAUTH || path.equals(root))) {
            failed(code, "reading " + path);
            return;
        }
        reads.received(content);
        unscanned.remove(path);
        boolean wasUnlisted = unlisted.remove(path);
        boolean isRecheck = rechecking.remove(path);
        if (code == Code.NOAUTH && model.isAttached(path)) {
            skipUnreadable(path);
        } else if (code == Code.OK && model.isAttached(path)) {
            unreadable.remove(path);
            boolean isNew = model.put(path, content == null ? new byte[0] : content, stat);
            if ((isNew || wasUnlisted || isRecheck) && stat.getNumChildren() > 0) {
                list(client, path, stat.getNumChildren(), !isNew && !wasUnlisted);
                return;
            }
        } else {
            unreadable.remove(path);
            model.remove(path);
        }
        settled();
    }

    private void list(ZooKeeper client, String path, int count, boolean skipsKnown) {
        Executor ifCurrent = ifCurrent(client);
        listsInFlight++;
        session.services()
                .childLists()
                .list(
                        client,
                        path,
                        count,
                        (code, names) -> ifCurrent.execute(() -> {
                            listsInFlight--;
                            if (code == ResultCodes.LIST_TOO_LARGE) {
                                problem.failed(code, "listing " + path + ": " + ResultCodes.text(code));
                                unlisted.add(path);
                                recheckLater();
                            } else if (code == Code.NOAUTH && !path.equals(root)) {
                                skipUnreadable(path);
                            } else if (code != Code.OK && code != Code.NONODE) {
                                failed(code, "listing " + path);
                                return;
                            }
                            names.stream()
                                    .map(name -> ZnodePaths.childPrefix(path) + name)
                                    .filter(child -> !(skipsKnown && model.contains(child)))
                                    .forEach(this::scan);
                            settled();
                        }));
    }

    private void skipUnreadable(String path) {
        model.remove(path);
        if (unreadable.isEmpty()) {
            session.warn("The tree cache of " + root + " leaves out " + path + ": " + ResultCodes.text(Code.NOAUTH)
                    + ". TreeWatch.unreadable() lists all such znodes.");
        }
        unreadable.add(path);
        recheckLater();
    }

    private void recheckLater() {
        if (isRecheckScheduled) {
            return;
        }
        isRecheckScheduled = true;
        session.later(RECHECK_NANOS, () -> {
            isRecheckScheduled = false;
            List.copyOf(unlisted).forEach(this::changed);
            unreadable.forEach(this::changed);
            if (!isClosed && !unreadable.isEmpty()) {
                recheckLater();
            }
        });
    }

    /** Finishes one read, and the scan if that was its last. */
    private void settled() {
        reads.done();
        if (isComplete && unlisted.isEmpty()) {
            problem.clear();
        }
        if (isComplete || listsInFlight > 0 || !unscanned.isEmpty()) {
            return;
        }
        model.removeUnseen(unlisted);
        if (unlisted.isEmpty()) {
            isComplete = true;
            problem.clear();
            report(new TreeEvent.Complete(root));
        }
    }

    private void failed(Code code, String what) {
        if (!ResultCodes.isLoss(code)) {
            problem.failed(code, what + ": " + ResultCodes.text(code));
        }
        stop();
        int requestGeneration = generation;
        session.later(RETRY_NANOS, () -> {
            if (requestGeneration == generation) {
                restart();
            }
        });
    }

    private void report(TreeEvent event) {
        if (undelivered.incrementAndGet() >= MAX_UNDELIVERED) {
            reads.pause(true);
        }
        listening.execute(() -> {
            if (undelivered.decrementAndGet() == MAX_UNDELIVERED / 2) {
                session.execute(() -> reads.pause(false));
            }
            if (!isClosed) {
                apply(event);
                listener.accept(event);
            }
        });
    }

    private void apply(TreeEvent event) {
        if (event instanceof TreeEvent.Added added) {
            tree.put(added.path(), new TreeWatch.Znode(added.content(), added.stat()));
        } else if (event instanceof TreeEvent.Changed changed) {
            tree.put(changed.path(), new TreeWatch.Znode(changed.content(), changed.stat()));
        } else if (event instanceof TreeEvent.Removed) {
            tree.remove(event.path());
        } else {
            firstComplete.complete(null);
        }
    }
}
