package io.matriarch.candidate.internal.group;

import io.matriarch.candidate.Member;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.cache.MemberCache;
import io.matriarch.candidate.internal.concurrent.Deadline;
import io.matriarch.candidate.internal.election.Candidate;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/** One party of a double barrier: a group member that creates a marker znode when it sees all others. Not thread-safe. */
public final class BarrierParty implements AutoCloseable {
    private static final String MARK = "all-here";
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Session session;
    private final String path;
    private final int parties;
    private @Nullable Candidate membership;

    /** Matches the members of the current round. */
    private volatile Predicate<Member> isOfRound = member -> true;

    /** The members in the last report. The next wait does not read them again. */
    private volatile List<Member> seen = List.of();

    /** Completes when nothing is left of the calls that were interrupted, timed out or failed. */
    private CompletableFuture<Void> undone = CompletableFuture.completedFuture(null);

    public BarrierParty(Session session, String path, int parties) {
        if (parties < 1) {
            throw new IllegalArgumentException("a barrier needs at least one party, not " + parties);
        }
        this.session = session;
        this.path = path;
        this.parties = parties;
    }

    /** Enters the barrier and waits until all parties have arrived. */
    public boolean enter(Duration timeout) throws InterruptedException {
        Objects.requireNonNull(timeout, "timeout");
        if (membership != null) {
            throw new IllegalStateException(
                    "this party has already entered the barrier " + path + "; use one Barrier object per party");
        }
        TimeLimit limit = new TimeLimit(session, timeout);
        if (!limit.awaitReply(undone)) {
            return false; // a former znode of this party could open the barrier
        }
        Candidate joined = new GroupMembership(session, path).joinAs(PartyIds.next());
        membership = joined;
        boolean isComplete = false;
        try {
            isComplete = await(new Entering(joined), Duration.ofNanos(limit.remainingNanos()));
            if (!isComplete) {
                close();
            }
        } finally {
            if (!isComplete) {
                undo(joined);
            }
        }
        return isComplete;
    }

    /** Leaves the barrier and waits until all parties have left. */
    public boolean leave(Duration timeout) throws InterruptedException {
        Objects.requireNonNull(timeout, "timeout");
        Candidate joined = membership;
        close();
        boolean isComplete = false;
        try {
            isComplete = awaitOthers(timeout);
        } finally {
            if (!isComplete && joined != null) {
                undo(joined);
            }
        }
        return isComplete;
    }

    /** Leaves in the background. The last party to do so deletes the marker, which would let the next party pass alone. */
    private void undo(Candidate joined) {
        membership = null;
        Waiting erasing = new Waiting() {
            @Override
            void check(List<Member> members, List<String> others) {
                if (members.isEmpty() && others.contains(MARK)) {
                    erase(this);
                } else {
                    reached.complete(null);
                }
            }
        };
        undone = joined.closeAsync().thenCompose(closed -> {
            MemberCache watch = MemberCache.ofImmutable(session, path, erasing, seen, PartyIds::memberAt);
            watch.start();
            return erasing.reached.whenComplete((erased, failure) -> watch.close());
        });
    }

    private boolean awaitOthers(Duration timeout) throws InterruptedException {
        Predicate<Member> isAwaited = isOfRound;
        // Fast parties may already have entered the next round.
        Waiting waiting = new Waiting() {
            @Override
            void check(List<Member> members, List<String> others) {
                if (members.stream().noneMatch(isAwaited)) {
                    reached.complete(null);
                }
            }
        };
        if (!await(waiting, timeout)) {
            return false;
        }
        // Every party deletes the marker before it enters again, so the next round's marker cannot exist yet.
        Waiting erasing = new Waiting() {
            @Override
            void check(List<Member> members, List<String> others) {
                if (others.contains(MARK)) {
                    erase(this);
                } else {
                    reached.complete(null);
                }
            }
        };
        return await(erasing, timeout);
    }

    /** Leaves the barrier without waiting for the other parties. */
    @Override
    public void close() {
        Candidate joined = membership;
        if (joined != null) {
            joined.close();
            membership = null;
        }
    }

    private boolean await(Waiting condition, Duration timeout) throws InterruptedException {
        try (MemberCache watch = MemberCache.ofImmutable(session, path, condition, seen, PartyIds::memberAt)) {
            watch.start();
            condition.reached.get(Deadline.nanos(timeout), TimeUnit.NANOSECONDS);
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

    /** A condition on the barrier's children that a caller waits for. */
    private abstract class Waiting implements MemberCache.View {
        final CompletableFuture<Void> reached = new CompletableFuture<>();

        abstract void check(List<Member> members, List<String> others);

        @Override
        public final void changed(List<Member> members, List<String> others) {
            seen = members;
            check(members, others);
        }

        @Override
        public void refused(String why) {
            reached.completeExceptionally(new IllegalStateException(why));
        }
    }

    private final class Entering extends Waiting {
        Entering(Candidate joined) {
            CompletableFuture<Void> _ = joined.whenRefused().thenAccept(this::refused);
        }

        @Override
        void check(List<Member> members, List<String> others) {
            if (others.contains(MARK)) {
                open(members);
            } else if (members.size() >= parties) {
                // Does not wait to see the marker, which may be deleted or lose its session before the next list.
                mark(this, () -> session.execute(() -> open(members)));
            }
        }

        private void open(List<Member> members) {
            if (!reached.isDone()) {
                Set<String> round = members.stream().map(BarrierParty::partyOf).collect(Collectors.toSet());
                isOfRound = member -> round.contains(partyOf(member));
                reached.complete(null);
            }
        }
    }

    /** Identifies a party in one round, also after it has rejoined with a new znode. */
    private static String partyOf(Member member) {
        return new String(member.content(), StandardCharsets.US_ASCII);
    }

    private void mark(Entering party, Runnable then) {
        change(
                party,
                "creating",
                then,
                (client, reply) -> Requests.on(client)
                        .create(
                                path + "/" + MARK,
                                new byte[0],
                                session.acl(),
                                CreateMode.EPHEMERAL,
                                (code, p, context, name) -> reply.accept(ResultCodes.codeOf(code))));
    }

    private void erase(Waiting party) {
        change(
                party,
                "deleting",
                () -> {},
                (client, reply) -> Requests.on(client)
                        .delete(path + "/" + MARK, -1, (code, p, context) -> reply.accept(ResultCodes.codeOf(code))));
    }

    /** Creates or deletes the marker, on the session's thread. Retries until the outcome is known. Runs {@code then} on success. */
    private void change(Waiting party, String what, Runnable then, BiConsumer<ZooKeeper, Consumer<Code>> request) {
        if (party.reached.isDone()) {
            return;
        }
        Runnable retry = () -> session.later(RETRY_NANOS, () -> change(party, what, then, request));
        if (!session.keeper().hasClient()) {
            retry.run();
            return;
        }
        request.accept(session.keeper().client(), code -> {
            if (ResultCodes.isRefusal(code)) {
                party.refused(what + " " + path + "/" + MARK + ": " + ResultCodes.text(code));
            } else if (code == Code.OK || code == Code.NODEEXISTS) {
                then.run();
            } else if (code != Code.NONODE) {
                retry.run();
            }
        });
    }
}
