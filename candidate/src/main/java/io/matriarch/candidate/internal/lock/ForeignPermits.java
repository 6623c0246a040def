package io.matriarch.candidate.internal.lock;

import io.matriarch.candidate.internal.blocking.BlockingRequests;
import io.matriarch.candidate.internal.blocking.TimeLimit;
import io.matriarch.candidate.internal.election.Rivals;
import io.matriarch.candidate.internal.session.ChangeSignal;
import io.matriarch.candidate.internal.session.ChildLists;
import io.matriarch.candidate.internal.session.ContenderFilter;
import io.matriarch.candidate.internal.session.Problems;
import io.matriarch.candidate.internal.session.Requests;
import io.matriarch.candidate.internal.session.SemaphorePermits;
import io.matriarch.candidate.internal.session.Session;
import io.matriarch.candidate.internal.session.WatchScope;
import io.matriarch.candidate.internal.znode.Contenders;
import io.matriarch.candidate.internal.znode.ResultCodes;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;
import org.jspecify.annotations.Nullable;

/**
 * The permits that other layouts hold on a semaphore's path. Each layout keeps them in another place, so none counts those of another.
 *
 * <p>A caller looks for foreign permits after it has created its own, and gives that back if there are any. Of two such callers, at least
 * one sees the other. A holder therefore yields only to clients that do not look: Curator, kazoo and release 0.3.0. Thread-safe.
 */
final class ForeignPermits implements Rivals {
    /** The queue and the permits. */
    private static final int OWN_CHILDREN = 2;

    /** Two callers that have seen each other try again after a random part of this time. */
    private static final long MAX_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Session session;
    private final String root;
    private final PermitLayout other;

    ForeignPermits(Session session, String root, PermitLayout other) {
        this.session = session;
        this.root = root;
        this.other = other;
    }

    @Override
    public void list(ZooKeeper client, @Nullable WatchScope scope, BiConsumer<Code, List<String>> then) {
        ChildLists lists = session.services().childLists();
        lists.list(client, root, scope, (code, children) -> {
            if (code != Code.OK) {
                then.accept(code, children);
            } else if (children.contains(other.permits())) {
                lists.listCandidates(client, root + "/" + other.permits(), scope, (outcome, permits) -> {
                    if (outcome == Code.OK || outcome == Code.NONODE) {
                        addKazoo(client, children, Contenders.of(permits).names(), then);
                    } else {
                        then.accept(outcome, permits);
                    }
                });
            } else {
                addKazoo(client, children, List.of(), then);
            }
        });
    }

    private void addKazoo(
            ZooKeeper client, List<String> children, List<String> permits, BiConsumer<Code, List<String>> then) {
        ContenderFilter.ephemerals(
                client,
                root,
                children.stream().filter(SemaphorePermits::isKazooName).toList(),
                (code, found) -> then.accept(
                        code, Stream.concat(permits.stream(), found.stream()).toList()));
    }

    @Override
    public Optional<String> mismatch(String own, List<String> names) {
        return names.stream()
                .filter(name -> !other.naming().hasCurrentEnding(name))
                .findFirst()
                .map(this::describe);
    }

    private String describe(String permit) {
        if (SemaphorePermits.isKazooName(permit)) {
            return Rivals.message(root, "of kazoo's Semaphore", "use another path");
        }
        return other.equals(PermitLayout.CURATOR)
                ? Rivals.message(
                        root,
                        "of Curator's InterProcessSemaphoreV2",
                        "use semaphore(path, permits, LockLayout.CURATOR)")
                : Rivals.message(
                        root,
                        "of the default layout",
                        "use semaphore(path, permits, LockLayout.CURATOR) on all instances");
    }

    /** Completes with true if the path has no children besides the two under which the caller has its znodes now. Does not block. */
    CompletableFuture<Boolean> isPathOwn() {
        ZooKeeper client = session.keeper().present();
        if (client == null) {
            return CompletableFuture.completedFuture(false);
        }
        CompletableFuture<Boolean> isOwn = new CompletableFuture<>();
        Requests.on(client)
                .exists(
                        root,
                        (code, path, context, stat) ->
                                isOwn.complete(stat != null && stat.getNumChildren() == OWN_CHILDREN));
        return isOwn;
    }

    /**
     * Keeps the caller's permit if there is no foreign one. Otherwise gives it back, and waits until they are gone or the time is over.
     */
    void keepOrYield(LockGrant permit, TimeLimit limit) throws InterruptedException {
        try {
            List<String> foreign = read(null, limit);
            if (!foreign.isEmpty()) {
                permit.close();
                awaitNone(describe(foreign.get(0)), limit);
            }
        } catch (KeeperException.RequestTimeoutException e) {
            permit.undo();
        } catch (KeeperException e) {
            String fix = e.code() == Code.NOAUTH ? ". A semaphore needs READ on its own path." : "";
            throw new IllegalStateException("listing " + root + ": " + ResultCodes.text(e.code()) + fix, e);
        }
    }

    private void awaitNone(String mismatch, TimeLimit limit) throws KeeperException, InterruptedException {
        Problems.Slot problem = session.problems().newSlot();
        problem.set(Problems.of(false, mismatch));
        session.warn(mismatch);
        try (ChangeSignal signal = new ChangeSignal(session)) {
            do {
                if (limit.isOver()) {
                    return;
                }
            } while (!read(signal.scope(), limit).isEmpty() && signal.await(limit.remainingNanos()));
        } finally {
            problem.clear();
        }
        TimeUnit.NANOSECONDS.sleep(
                Math.min(limit.remainingNanos(), ThreadLocalRandom.current().nextLong(MAX_PAUSE_NANOS)));
    }

    private List<String> read(@Nullable WatchScope scope, TimeLimit limit)
            throws KeeperException, InterruptedException {
        return new BlockingRequests(session)
                .within(limit)
                .<List<String>>ifPresent(root, (client, reply) -> list(client, scope, reply))
                .orElse(List.of());
    }
}
