package io.matriarch.candidate.internal.election;

import io.matriarch.candidate.Member;
import io.matriarch.candidate.internal.concurrent.SerialExecutor;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.SessionListener;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Tracks the first candidate of an election with a single watch. Its state belongs to the session's thread. */
public final class LeaderTracker implements AutoCloseable {
    private static final long RETRY_MILLIS = 1000;

    private final Session session;
    private final String path;
    private final Consumer<Optional<Member>> listener;
    private final SerialExecutor listening;
    private final SessionListener sessionEvents = new SessionEvents();

    private final WatchScope watches;
    private final Problems.Slot problem;

    private int generation;
    private volatile boolean isClosed;
    private boolean isSyncNeeded;
    private String watched = "";
    private long highestToken;
    private @Nullable Member reported;
    private boolean hasReported;

    private LeaderTracker(Session session, String path, Consumer<Optional<Member>> listener) {
        this.session = session;
        this.path = path;
        this.listener = listener;
        this.listening = new SerialExecutor(session.userThreads());
        this.problem = session.problems().newSlot();
        this.watches = WatchScope.onSessionThread(session, changed -> list(false), this::recheck);
    }

    public static LeaderTracker start(Session session, String path, Consumer<Optional<Member>> listener) {
        LeaderTracker tracker = new LeaderTracker(session, path, listener);
        session.follow(tracker.sessionEvents);
        return tracker;
    }

    /** Stops the notifications and removes the watch. */
    @Override
    public void close() {
        isClosed = true;
        watches.close();
        session.execute(() -> {
            generation++;
            problem.clear();
            session.keeper().leave(sessionEvents);
        });
    }

    /** No candidate can get ahead of the first, so one read is enough while there is one. */
    private void recheck() {
        if (reported != null && reported.path().equals(watched) && !isSyncNeeded) {
            readFirst(session.keeper().client(), watched);
        } else {
            list(false);
        }
    }

    private void list(boolean isAfterSync) {
        if (isClosed) {
            return;
        }
        // A watch can fire between a reconnect and the reply to its sync.
        isSyncNeeded |= isAfterSync;
        int requestGeneration = ++generation;
        ZooKeeper client = session.keeper().client();
        AtomicInteger synced = new AtomicInteger(Code.OK.intValue());
        if (isSyncNeeded) {
            // Without the sync, a lagging server could report that there are no candidates.
            synced.set(Code.SYSTEMERROR.intValue());
            Requests.on(client).sync(path, (code, p, context) -> synced.set(code));
        }
        session.services()
                .childLists()
                .listCandidates(
                        client,
                        path,
                        null,
                        (code, names) -> session.keeper().runFor(client, () -> {
                            if (requestGeneration == generation) {
                                isSyncNeeded = synced.get() != Code.OK.intValue();
                                listed(client, isSyncNeeded ? ResultCodes.codeOf(synced.get()) : code, names);
                            }
                        }));
    }

    /** Keeps a single watch, so that a change further back in the queue does not wake this follower. */
    private WatchScope watchOnly(String next) {
        if (!next.equals(watched)) {
            watches.release(watched);
            watched = next;
        }
        return watches;
    }

    private void listed(ZooKeeper client, Code code, List<String> names) {
        String first = Contenders.of(names).first();
        if (code == Code.OK && first != null) {
            readFirst(client, path + "/" + first);
        } else if (code == Code.OK) {
            watchEmpty(client);
        } else if (code == Code.NONODE) {
            watchMissing(client);
        } else {
            retryLater(code, "listing " + path);
        }
    }

    /** A failed read says nothing about the leader, so the last reported one stands until a retry succeeds. */
    private void retryLater(Code code, String what) {
        if (!ResultCodes.isLoss(code)) {
            problem.failed(code, what + ": " + ResultCodes.text(code));
        }
        int requestGeneration = ++generation;
        session.later(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS), () -> {
            if (requestGeneration == generation && session.keeper().hasClient()) {
                list(false);
            }
        });
    }

    private void readFirst(ZooKeeper client, String first) {
        int requestGeneration = ++generation;
        watchOnly(first)
                .getData(
                        client,
                        first,
                        (code, content, stat) -> session.keeper().runFor(client, () -> {
                            if (requestGeneration == generation) {
                                firstRead(code, first, content, stat);
                            }
                        }));
    }

    private void firstRead(Code code, String first, byte @Nullable [] content, @Nullable Stat stat) {
        if (code == Code.OK && stat != null) {
            if (stat.getCzxid() >= highestToken) {
                highestToken = stat.getCzxid();
                report(Optional.of(Contenders.memberOf(first, content, stat)));
            }
        } else if (code == Code.NONODE) {
            list(false);
        } else {
            retryLater(code, "reading " + first);
        }
    }

    /** Waits for the first candidate to join. */
    private void watchEmpty(ZooKeeper client) {
        int requestGeneration = ++generation;
        session.services()
                .childLists()
                .listCandidates(
                        client,
                        path,
                        watchOnly(path),
                        (code, names) -> session.keeper().runFor(client, () -> {
                            if (requestGeneration != generation) {
                                return;
                            }
                            if (code == Code.OK && Contenders.of(names).first() == null) {
                                report(Optional.empty());
                            } else {
                                listed(client, code, names);
                            }
                        }));
    }

    private void watchMissing(ZooKeeper client) {
        int requestGeneration = ++generation;
        watchOnly(path)
                .exists(
                        client,
                        path,
                        code -> session.keeper().runFor(client, () -> {
                            if (requestGeneration != generation) {
                                return;
                            }
                            if (code == Code.NONODE) {
                                lookForRoot(client, requestGeneration);
                            } else if (code == Code.OK) {
                                list(false);
                            } else {
                                retryLater(code, "looking for " + path);
                            }
                        }));
    }

    private void lookForRoot(ZooKeeper client, int requestGeneration) {
        session.keeper().lookForRoot(client, root -> {
            if (requestGeneration != generation || isClosed) {
                return;
            }
            if (root == Code.OK) {
                report(Optional.empty());
            } else if (root == Code.NONODE) {
                problem.failed(root, "looking for " + path + ": " + ResultCodes.rootMissing(session.chroot()));
                session.later(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS), () -> {
                    if (requestGeneration == generation && !isClosed) {
                        lookForRoot(client, requestGeneration);
                    }
                });
            } else {
                retryLater(root, "looking for " + session.chroot());
            }
        });
    }

    private void report(Optional<Member> leader) {
        problem.clear();
        Member next = leader.orElse(null);
        if (!isClosed && !(hasReported && Objects.equals(next, reported))) {
            hasReported = true;
            reported = next;
            listening.execute(() -> {
                if (!isClosed) {
                    listener.accept(leader);
                }
            });
        }
    }

    private final class SessionEvents implements SessionListener {
        @Override
        public void connected(long sessionId, int timeoutMillis) {
            // The new server may lag behind the state that was already reported.
            list(true);
        }

        @Override
        public void disconnected() {
            generation++;
        }

        @Override
        public void expired() {
            generation++;
            highestToken = 0; // tokens start again if the servers have lost their data
        }

        @Override
        public void closed() {
            isClosed = true;
        }

        @Override
        public void openFailed(String what) {
            // The session retries and reports the failure itself. Then connected() follows.
        }
    }
}
