package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.client.ClientInternals;
import io.matriarch.candidate.internal.client.ClientSettings;
import io.matriarch.candidate.internal.concurrent.UserThreads;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Maintains a session with the ensemble, and opens a new one after an expiry. Its state and all calls to {@link SessionListener listeners} are
 * confined to one thread. Events from a client that has been replaced are dropped.
 */
public final class SessionKeeper {
    /** The delay before retrying after a client could not be created or authenticated. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final long LAST_CLOSE_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** Creates a client with a new session, which reports its connection state to {@code watcher}. */
    interface ClientFactory {
        ZooKeeper newClient(Watcher watcher) throws IOException;
    }

    /** Work that precedes {@link SessionListener#connected} on each connection. */
    interface Preparation {
        /** Runs {@code done} on the session's thread when it has finished. Until then, it is started again at growing intervals. */
        void prepare(ZooKeeper client, Runnable done);
    }

    private final ClientFactory clients;
    private final SessionThread thread;
    private final UserThreads blockingExecutor;
    private final OutageReporter outage;
    private final Set<SessionListener> listeners = new LinkedHashSet<>();

    private final List<Preparation> preparations = new ArrayList<>();
    private final int requestedMillis;

    private volatile @Nullable ClientSession session;
    /** False from a failed or lost connection until the next one is established. */
    private volatile boolean isReachable = true;

    private boolean isConnected;
    private boolean isClosed;

    /** Whether the last event has been delivered. */
    private boolean isOver;

    /**
     * Creates a keeper that has no session yet.
     *
     * @param thread runs all listeners
     * @param blockingExecutor runs tasks that may block
     * @param probeKey equal for the sessions that share a diagnosis
     * @param cause finds out why no server is reachable; may block
     * @param requestedMillis the session timeout that the clients request
     */
    SessionKeeper(
            ClientFactory clients,
            SessionThread thread,
            UserThreads blockingExecutor,
            Object probeKey,
            Supplier<String> cause,
            int requestedMillis) {
        this.requestedMillis = requestedMillis;
        this.clients = clients;
        this.thread = thread;
        this.blockingExecutor = blockingExecutor;
        this.outage =
                new OutageReporter(thread, blockingExecutor, probeKey, cause, this::reportOpenFailure, requestedMillis);
    }

    /** Adds a preparation, which runs after those that were added earlier. Call before {@link #open}. */
    void prepareWith(Preparation preparation) {
        preparations.add(preparation);
    }

    /** Adds a listener. It is notified immediately if the session is connected or already closed. */
    void follow(SessionListener listener) {
        if (isOver) {
            listener.closed();
            return;
        }
        listeners.add(listener);
        if (isConnected) {
            ZooKeeper client = client();
            listener.connected(client.getSessionId(), client.getSessionTimeout());
        }
    }

    public void leave(SessionListener listener) {
        listeners.remove(listener);
    }

    void open() {
        if (isClosed) {
            return;
        }
        outage.start();
        ClientSession opened = new ClientSession();
        session = opened;
        // The factory and the host provider are user code, which may block or throw an Error.
        blockingExecutor.execute(() -> {
            try {
                opened.client.complete(clients.newClient(opened));
            } catch (Throwable e) {
                opened.client.completeExceptionally(e);
                thread.run(() -> openFailed(opened, e));
            }
        });
    }

    private void openFailed(ClientSession failed, Throwable e) {
        if (session == failed) {
            session = null;
            reportOpenFailure("cannot create a client: " + e + "; retrying");
            thread.later(RETRY_NANOS, this::open);
        }
    }

    private void reportOpenFailure(String what) {
        isReachable &= isConnected;
        notifyListeners(listener -> listener.openFailed(what));
    }

    /** Reports a warning that concerns the whole session to all listeners. */
    public void warn(String what) {
        notifyListeners(listener -> listener.warning(what));
    }

    private void notifyListeners(Consumer<SessionListener> event) {
        for (SessionListener listener : List.copyOf(listeners)) {
            try {
                event.accept(listener);
            } catch (RuntimeException e) {
                // A defect in one recipe must not keep the event from the others.
                blockingExecutor.execute(() -> UserThreads.reportUncaught(e));
            }
        }
    }

    /** Closes the session permanently. Runs {@code then} when the server has replied or the attempt has failed. */
    void close(Runnable then) {
        isClosed = true;
        outage.end();
        end(then);
    }

    /** Closes the session permanently. Notifies the listeners first, because other candidates can lead as soon as it is closed. */
    void abandon(Runnable then) {
        isClosed = true;
        CompletableFuture<?>[] ready =
                List.copyOf(listeners).stream().map(SessionListener::closing).toArray(CompletableFuture<?>[]::new);
        CompletableFuture<Void> _ = CompletableFuture.allOf(ready)
                .thenRun(() -> thread.run(() -> close(() -> {
                    isOver = true;
                    notifyListeners(SessionListener::closed);
                    then.run();
                })));
    }

    /** Reports an expiry to the listeners, closes the session and opens a new one. */
    public void renew() {
        isConnected = false;
        notifyListeners(SessionListener::expired);
        end(() -> {});
        open();
    }

    /**
     * Closes the client in the background, which can take as long as a connection attempt. {@code then} waits for that only if a session
     * was established.
     */
    private void end(Runnable then) {
        ClientSession ending = session;
        ZooKeeper client = present();
        session = null;
        isConnected = false;
        if (ending != null) {
            ending.cancelGiveUp();
        }
        if (ending == null) {
            then.run();
        } else if (client == null || client.getSessionId() == 0) {
            blockingExecutor.execute(ending::close);
            then.run();
        } else {
            blockingExecutor.execute(() -> {
                ending.close();
                thread.run(then);
            });
            shortenClose(client, TimeUnit.MILLISECONDS.toNanos(1));
        }
    }

    /** Compat: the client's close sleeps after the server's reply, and no event reports that reply. */
    private void shortenClose(ZooKeeper client, long delayNanos) {
        thread.later(delayNanos, () -> {
            try {
                if (!ClientInternals.skipFinalPause(client) && delayNanos < LAST_CLOSE_CHECK_NANOS) {
                    shortenClose(client, delayNanos * 3 / 2);
                }
            } catch (ReflectiveOperationException e) {
                // Closing takes its usual time.
            }
        });
    }

    /** The current client. Throws IllegalStateException if there is none. */
    public ZooKeeper client() {
        ZooKeeper client = present();
        if (client == null) {
            throw new IllegalStateException("no session is open");
        }
        return client;
    }

    public boolean hasClient() {
        return present() != null;
    }

    /** Whether the listeners' last event was {@link SessionListener#connected}. */
    boolean isConnected() {
        return isConnected;
    }

    /** Whether a request can expect a reply soon. Any thread may call this. */
    public boolean isReachable() {
        return isReachable;
    }

    /** The client, or null between sessions. Any thread may call this. */
    public @Nullable ZooKeeper present() {
        ClientSession current = session;
        return current == null || !current.client.isDone() || current.client.isCompletedExceptionally()
                ? null
                : current.client.join();
    }

    /** Reports a lost connection that the client may not report itself. Call on the client's event thread, which keeps events in order. */
    void connectionLost(ZooKeeper client) {
        runFor(client, () -> Objects.requireNonNull(session).disconnected());
    }

    /** Runs a reply or watch callback on the session's thread, unless its client has been replaced. */
    public void runFor(ZooKeeper sender, Runnable task) {
        thread.run(() -> {
            if (present() == sender) {
                task.run();
            }
        });
    }

    /** As {@link Session#after}, but the task overtakes all ordinary ones once it is due. Only for work that keeps leases alive. */
    public @Nullable ScheduledFuture<?> urgentlyAfter(long nanos, Runnable task) {
        return thread.urgentlyAfter(nanos, task);
    }

    /** As {@link #urgentlyAfter}, without a delay. */
    public void urgently(Runnable task) {
        ScheduledFuture<?> _ = thread.urgentlyAfter(0, task);
    }

    /**
     * Checks that the chroot exists, and passes the result to {@code then} on the session's thread. If it does not, a missing path is a
     * configuration error and not an empty election.
     */
    public void lookForRoot(ZooKeeper client, Consumer<Code> then) {
        Requests.on(client)
                .exists(
                        "/",
                        (code, path, context, stat) -> runFor(
                                client,
                                () -> // Only a znode that exists has an ACL.
                                then.accept(code == Code.NOAUTH.intValue() ? Code.OK : ResultCodes.codeOf(code))));
    }

    /** One client and its connection events. */
    private final class ClientSession implements Watcher {
        /** Completes when the client's constructor has returned, which may be after its first event. */
        final CompletableFuture<ZooKeeper> client = new CompletableFuture<>();

        /** Identifies the preparation that may still announce the connection. */
        private int connection;
        /** The session timeout that the servers granted, or 0 before the first connection. */
        private int grantedMillis;

        /** Whether the loss of the last connection has been handled. */
        private boolean isDown;

        private @Nullable ScheduledFuture<?> giveUp;

        @Override
        public void process(WatchedEvent event) {
            if (event.getType() == Event.EventType.None) {
                // Waits for the constructor on the event thread, which keeps the events in order.
                if (client.handle((made, failure) -> made != null).join()) {
                    // Compat: the event has no state if the client could not create its SASL mechanism.
                    Event.KeeperState state =
                            Objects.requireNonNullElse(event.getState(), Event.KeeperState.AuthFailed);
                    thread.run(() -> stateChanged(state));
                }
            }
        }

        private void stateChanged(Event.KeeperState state) {
            if (session != this) {
                return;
            }
            switch (state) {
                case SyncConnected -> connected();
                case Disconnected -> disconnected();
                case Expired -> renew();
                case AuthFailed -> authenticationFailed();
                default -> {
                    // The other states need no action.
                }
            }
        }

        private void connected() {
            if (grantedMillis > 0) {
                disconnected(); // in case that event was dropped
            }
            isDown = false;
            cancelGiveUp();
            isReachable = true;
            outage.end();
            int granted = client().getSessionTimeout();
            if (granted > 0 && granted < requestedMillis && granted != grantedMillis) {
                warn("the servers granted a session timeout of " + granted + " ms instead of " + requestedMillis
                        + " ms, so a lease lasts " + granted / 2 + " ms and work has " + granted / 4
                        + " ms to stop; raise maxSessionTimeout on the servers, or request less");
            }
            grantedMillis = granted > 0 ? granted : grantedMillis;
            prepare(++connection, RETRY_NANOS);
            verifyLater(connection);
        }

        /** Compat: the client drops a Disconnected event that follows another event in that state, so its own state is checked too. */
        private void verifyLater(int number) {
            thread.later(TimeUnit.MILLISECONDS.toNanos(grantedMillis > 0 ? grantedMillis : requestedMillis) / 4, () -> {
                if (session != this || number != connection) {
                    return;
                }
                if (client().getState().isConnected()) {
                    verifyLater(number);
                } else {
                    disconnected();
                }
            });
        }

        private boolean isPreparing(int number) {
            return session == this && number == connection && !isConnected;
        }

        private void prepare(int number, long retryNanos) {
            prepareFrom(0, number);
            if (isPreparing(number)) {
                thread.later(retryNanos, () -> {
                    if (isPreparing(number)) {
                        prepare(number, 2 * retryNanos);
                    }
                });
            }
        }

        private void prepareFrom(int index, int number) {
            if (!isPreparing(number)) {
                return;
            }
            ZooKeeper connected = client();
            if (index < preparations.size()) {
                preparations.get(index).prepare(connected, () -> prepareFrom(index + 1, number));
            } else {
                isConnected = true;
                notifyListeners(listener -> listener.connected(connected.getSessionId(), grantedMillis));
            }
        }

        /**
         * Gives the session up after one timeout, when all its leases have long ended. Servers that have lost their data never report an
         * expiry to a client that has seen a later zxid, and clients before 3.9.3 would try forever.
         */
        private void disconnected() {
            if (isDown) {
                return;
            }
            isDown = true;
            connection++;
            isConnected = false;
            isReachable = false;
            outage.start();
            if (grantedMillis > 0 && giveUp == null && !isClosed) {
                giveUp = thread.after(TimeUnit.MILLISECONDS.toNanos(grantedMillis), SessionKeeper.this::renew);
            }
            notifyListeners(SessionListener::disconnected);
        }

        void cancelGiveUp() {
            if (giveUp != null) {
                giveUp.cancel(false);
                giveUp = null;
            }
        }

        private void authenticationFailed() {
            if (client().getState().isAlive()) {
                warn("the JAAS login failed, and the client continues without SASL; see the client's log");
                return;
            }
            isDown = true;
            connection++;
            String obstacle = ClientSettings.loginObstacle(client().getClientConfig());
            notifyListeners(listener ->
                    listener.denied(obstacle == null ? "the servers rejected the client's credentials" : obstacle));
            isConnected = false;
            notifyListeners(SessionListener::disconnected);
            thread.later(RETRY_NANOS, () -> {
                if (session == this) {
                    renew();
                }
            });
        }

        void close() {
            try {
                Requests.on(client.join()).close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (CompletionException e) {
                // The client was never created.
            }
        }
    }
}
