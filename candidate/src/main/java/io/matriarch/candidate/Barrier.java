package io.matriarch.candidate;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * A place where a number of processes wait for one another: {@link #enter} returns once all have come, {@link #leave} once
 * all that are still alive have gone. Whoever sees all of them there first leaves a mark, so that nobody misses the moment
 * when a quick one goes again. A party that dies is not waited for at the way out; at the way in its place counts for nothing
 * until it comes again. One {@code Barrier} object is one party, and may be used again after {@code leave}.
 */
public final class Barrier implements AutoCloseable {
    private static final String MARK = "all-here";
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final ElectionSession session;
    private final String path;
    private final int parties;
    private @Nullable Candidacy membership;

    /** Zxid at which the last one of the present round had come. */
    private volatile long lastOfRound = Long.MAX_VALUE;

    Barrier(ElectionSession session, String path, int parties) {
        if (parties < 1) {
            throw new IllegalArgumentException("a barrier needs at least one party, not " + parties);
        }
        this.session = session;
        this.path = path;
        this.parties = parties;
    }

    /**
     * Comes, and waits until all parties have come; says false, and goes again, if that took longer than {@code patience}.
     *
     * @throws IllegalStateException if this party is in already, the servers refuse, or the session is closed, with the reason
     */
    public boolean enter(Duration patience) throws InterruptedException {
        Objects.requireNonNull(patience, "patience");
        if (membership != null) {
            throw new IllegalStateException(
                    "this party is in the barrier " + path + " already; each needs a Barrier of its own");
        }
        Candidacy joined = new Group(session, path).join(new byte[0]);
        membership = joined;
        boolean isComplete = false;
        try {
            isComplete = await(new Entering(joined), patience);
        } finally {
            if (!isComplete) {
                close();
            }
        }
        return isComplete;
    }

    /** Goes, and waits until all have gone; says false if that took longer than {@code patience}. */
    public boolean leave(Duration patience) throws InterruptedException {
        Objects.requireNonNull(patience, "patience");
        close();
        long last = lastOfRound;
        // Quick ones may be back for the next round.
        Waiting waiting = new Waiting() {
            @Override
            public void changed(List<Member> members, List<String> others) {
                if (members.stream().noneMatch(member -> member.czxid() <= last)) {
                    reached.complete(null);
                }
            }
        };
        if (!await(waiting, patience)) {
            return false;
        }
        // Everybody does this, and before coming again: the next round's mark cannot be there yet.
        Waiting erasing = new Waiting() {
            @Override
            public void changed(List<Member> members, List<String> others) {
                if (others.contains(MARK)) {
                    erase(this);
                } else {
                    reached.complete(null);
                }
            }
        };
        return await(erasing, patience);
    }

    /** Goes without waiting for the others. */
    @Override
    public void close() {
        Candidacy joined = membership;
        if (joined != null) {
            joined.close();
            membership = null;
        }
    }

    private boolean await(Waiting condition, Duration patience) throws InterruptedException {
        try (GroupWatch watch = new GroupWatch(session, path, condition)) {
            watch.start();
            condition.reached.get(Deadline.nanos(patience), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    e.getCause() == null ? "" : e.getCause().getMessage(), e);
        } finally {
            condition.reached.cancel(false); // ends the retries of change()
        }
    }

    /** Somebody waits here until something is seen on the path. */
    private abstract static class Waiting implements GroupWatch.View {
        final CompletableFuture<Void> reached = new CompletableFuture<>();

        @Override
        public void refused(String why) {
            reached.completeExceptionally(new IllegalStateException(why));
        }
    }

    private final class Entering extends Waiting {
        Entering(Candidacy joined) {
            CompletableFuture<Void> unused = joined.whenRefused().thenAccept(this::refused);
        }

        @Override
        public void changed(List<Member> members, List<String> others) {
            if (others.contains(MARK)) {
                lastOfRound = members.stream().mapToLong(Member::czxid).max().orElse(lastOfRound);
                reached.complete(null);
            } else if (members.size() >= parties) {
                mark(this);
            }
        }
    }

    private void mark(Entering party) {
        change(
                party,
                "creating",
                (client, answer) -> client.create(
                        path + "/" + MARK,
                        new byte[0],
                        session.acl(),
                        CreateMode.EPHEMERAL,
                        (code, p, context, name) -> answer.accept(Answers.codeOf(code)),
                        null));
    }

    private void erase(Waiting party) {
        change(
                party,
                "deleting",
                (client, answer) -> client.delete(
                        path + "/" + MARK, -1, (code, p, context) -> answer.accept(Answers.codeOf(code)), null));
    }

    /** Changes the mark, on the session's thread, again and again until an answer says what became of it. */
    private void change(Waiting party, String what, BiConsumer<ZooKeeper, Consumer<Code>> request) {
        if (party.reached.isDone()) {
            return;
        }
        Runnable again = () -> session.later(RETRY_NANOS, () -> change(party, what, request));
        if (!session.keeper().hasClient()) {
            again.run();
            return;
        }
        request.accept(session.keeper().client(), code -> {
            if (Answers.isRefusal(code)) {
                party.refused(what + " " + path + "/" + MARK + ": " + Answers.text(code));
            } else if (code != Code.OK && code != Code.NODEEXISTS && code != Code.NONODE) {
                again.run();
            }
        });
    }
}
