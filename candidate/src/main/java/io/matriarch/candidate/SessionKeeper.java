package io.matriarch.candidate;

import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.WatchedEvent;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a session with the ensemble, and opens a new one when it has expired. Everything here, and everything told to the
 * {@link Follower followers}, happens on one thread; what a client says that was replaced since is dropped.
 */
final class SessionKeeper {
    /** How long to wait before a client is made again that could not be made. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Makes a client, and with it a session, that tells its connection's states to {@code watcher}. */
    interface ClientFactory {
        ZooKeeper newClient(Watcher watcher) throws IOException;
    }

    /** Told of what becomes of the session, on the keeper's thread. */
    interface Follower {
        default void connected(long sessionId, int timeoutMillis) {}

        default void disconnected() {}

        default void expired() {}

        /**
         * Its owner closes the session for good: nothing that rests on it holds from now on. The session ends once what is
         * returned is complete.
         */
        default CompletableFuture<?> closing() {
            return CompletableFuture.completedFuture(null);
        }

        /** The session was closed for good, or could not be, which the servers will do in time. */
        default void closed() {}

        /** No client could be made, or no server is reached; it is tried again. */
        default void openFailed(String what) {}

        /** The servers refuse the client's credentials; it is tried again. */
        default void denied(String why) {}
    }

    private final ClientFactory clients;
    private final SessionThread thread;
    private final UserThreads others;
    private final Outage outage;
    private final Set<Follower> followers = new LinkedHashSet<>();

    private volatile @Nullable Session session;
    /** False from a failed or lost connection until the next one is established. */
    private volatile boolean isReachable = true;

    private boolean isConnected;
    private boolean isClosed;

    /** Nothing follows that anybody could be told. */
    private boolean isOver;

    /**
     * @param thread that of all who follow this session
     * @param others for what may block
     * @param cause finds out why no server is reached; may block
     */
    SessionKeeper(ClientFactory clients, SessionThread thread, UserThreads others, Supplier<String> cause) {
        this.clients = clients;
        this.thread = thread;
        this.others = others;
        this.outage = new Outage(thread, others, cause, this::tellTrouble);
    }

    /** Adds one who is told, at once if the session is connected, or over: somebody may come while it is being closed. */
    void follow(Follower follower) {
        if (isOver) {
            follower.closed();
            return;
        }
        followers.add(follower);
        if (isConnected) {
            ZooKeeper client = client();
            follower.connected(client.getSessionId(), client.getSessionTimeout());
        }
    }

    void leave(Follower follower) {
        followers.remove(follower);
    }

    void open() {
        if (isClosed) {
            return;
        }
        outage.begin();
        Session opened = new Session();
        session = opened;
        // Users decide where to connect, and how: their code may block, and may miss a class.
        others.execute(() -> {
            try {
                opened.client.complete(clients.newClient(opened));
            } catch (Throwable e) {
                opened.client.completeExceptionally(e);
                thread.run(() -> openFailed(opened, e));
            }
        });
    }

    private void openFailed(Session failed, Throwable e) {
        if (session == failed) {
            session = null;
            tellTrouble("cannot make a client: " + e + "; trying again");
            thread.later(RETRY_NANOS, this::open);
        }
    }

    private void tellTrouble(String what) {
        isReachable &= isConnected;
        tell(follower -> follower.openFailed(what));
    }

    private void tell(Consumer<Follower> event) {
        for (Follower follower : List.copyOf(followers)) {
            try {
                event.accept(follower);
            } catch (RuntimeException e) {
                // A defect in one recipe must not keep the event from the others.
                others.execute(() -> UserThreads.tell(e));
            }
        }
    }

    /** Ends the session for good, then runs {@code then}: once the server was told, or could not be. */
    void close(Runnable then) {
        isClosed = true;
        outage.end();
        end(then);
    }

    /** Ends the session for good; the followers hear of it before, because others may lead as soon as it has ended. */
    void abandon(Runnable then) {
        isClosed = true;
        CompletableFuture<?>[] ready =
                List.copyOf(followers).stream().map(Follower::closing).toArray(CompletableFuture<?>[]::new);
        CompletableFuture<Void> unused = CompletableFuture.allOf(ready)
                .thenRun(() -> thread.run(() -> close(() -> {
                    isOver = true;
                    tell(Follower::closed);
                    then.run();
                })));
    }

    /** Ends the session, which the followers hear of before as an expiry, and begins another. */
    void renew() {
        isConnected = false;
        tell(Follower::expired);
        end(() -> {});
        open();
    }

    /** Ending takes as long as a connection attempt may, and is waited for if there is a session that a server should hear of. */
    private void end(Runnable then) {
        Session ending = session;
        ZooKeeper client = present();
        session = null;
        isConnected = false;
        if (ending == null) {
            then.run();
        } else if (client == null || client.getSessionId() == 0) {
            others.execute(ending::close);
            then.run();
        } else {
            others.execute(() -> {
                ending.close();
                thread.run(then);
            });
        }
    }

    /** The client; throws IllegalStateException if there is none. */
    ZooKeeper client() {
        ZooKeeper client = present();
        if (client == null) {
            throw new IllegalStateException("no session is open");
        }
        return client;
    }

    boolean hasClient() {
        return present() != null;
    }

    /** Whether a request can expect a reply soon. Any thread may call this. */
    boolean isReachable() {
        return isReachable;
    }

    /** The client, or null between sessions. Any thread may call this. */
    @Nullable
    ZooKeeper present() {
        Session current = session;
        return current == null || !current.client.isDone() || current.client.isCompletedExceptionally()
                ? null
                : current.client.join();
    }

    /** For answers and watches of the present client: runs the task on the thread, unless the client was replaced. */
    void runFor(ZooKeeper asked, Runnable task) {
        thread.run(() -> {
            if (present() == asked) {
                task.run();
            }
        });
    }

    /**
     * Finds out whether the root of this client's paths is there: if it is not, a path that is missing does not mean that nobody is
     * under it. OK or what is wrong is told on the thread.
     */
    void lookForRoot(ZooKeeper client, Consumer<Code> then) {
        client.exists(
                "/",
                false,
                (code, path, context, stat) -> runFor(client, () -> then.accept(Answers.codeOf(code))),
                null);
    }

    /** One client and its connection events. */
    private final class Session implements Watcher {
        /** Complete once the constructor has returned, which may be after the first event. */
        final CompletableFuture<ZooKeeper> client = new CompletableFuture<>();

        @Override
        public void process(WatchedEvent event) {
            if (event.getType() == Event.EventType.None) {
                // The first event may come before the constructor has returned, and the next one must not overtake it.
                if (client.handle((made, failure) -> made != null).join()) {
                    thread.run(() -> happened(event.getState()));
                }
            }
        }

        private void happened(Event.KeeperState state) {
            if (session != this) {
                return;
            }
            switch (state) {
                case SyncConnected -> {
                    isConnected = true;
                    isReachable = true;
                    outage.end();
                    ZooKeeper connected = client();
                    tell(f -> f.connected(connected.getSessionId(), connected.getSessionTimeout()));
                }
                case Disconnected -> {
                    isConnected = false;
                    isReachable = false;
                    outage.begin();
                    tell(Follower::disconnected);
                }
                case Expired -> renew();
                case AuthFailed -> authenticationFailed();
                default -> {
                    // Of the other states none changes what can be done.
                }
            }
        }

        private void authenticationFailed() {
            if (client().getState().isAlive()) {
                tellTrouble(
                        "the client could not log in as its JAAS configuration says, and goes on without; its log has"
                                + " the reason");
                return;
            }
            tell(follower -> follower.denied("the servers refuse the client's credentials"));
            isConnected = false;
            tell(Follower::disconnected);
            thread.later(RETRY_NANOS, () -> {
                if (session == this) {
                    renew();
                }
            });
        }

        void close() {
            try {
                client.join().close();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (CompletionException e) {
                // There never was a client.
            }
        }
    }
}
