package io.matriarch.candidate.internal.session;

import io.matriarch.candidate.internal.znode.ResultCodes;
import io.matriarch.candidate.internal.znode.ZnodePaths;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooKeeper;

/**
 * Deletes the ephemeral znodes of sessions that the client has given up. Restarted servers grant every session a full timeout, during which
 * these znodes would block their own successors. If a deletion is rejected, the znode still goes when its session expires.
 */
public final class FormerZnodes implements SessionKeeper.Preparation {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SessionKeeper keeper;
    private final SessionThread thread;
    private final ChildLists childLists;
    /** Used on the session's thread. */
    private final Set<Former> pending = new LinkedHashSet<>();

    /**
     * A znode that may still belong to a former session.
     *
     * @param isPrefix whether {@code path} lacks the sequence number, because the reply to the create was lost
     */
    public record Former(long sessionId, String path, boolean isPrefix) {}

    FormerZnodes(SessionKeeper keeper, SessionThread thread, ChildLists childLists) {
        this.keeper = keeper;
        this.thread = thread;
        this.childLists = childLists;
    }

    /** Deletes the znode now or on the next connection. The work that it protects must have stopped. Thread-safe. */
    public void remove(Former znode) {
        if (znode.sessionId != 0) {
            thread.run(() -> {
                pending.add(znode);
                removeIfConnected(znode);
            });
        }
    }

    private void removeIfConnected(Former znode) {
        if (keeper.isConnected() && pending.contains(znode)) {
            CompletableFuture<?> _ = attempt(keeper.client(), znode);
        }
    }

    /** Recipes rejoin only afterward. Otherwise a barrier could count one party twice. */
    @Override
    public void prepare(ZooKeeper client, Runnable done) {
        if (pending.isEmpty()) {
            done.run();
            return;
        }
        Set<Former> first = Set.copyOf(pending);
        CompletableFuture<?> _ = allAnswered(first.stream().map(znode -> attempt(client, znode)))
                .thenRun(() -> keeper.runFor(client, () -> {
                    done.run();
                    pending.stream().filter(znode -> !first.contains(znode)).forEach(this::removeIfConnected);
                }));
    }

    /** The result is false if a reply was lost, in which case the attempt is repeated. */
    private CompletableFuture<Boolean> attempt(ZooKeeper client, Former znode) {
        CompletableFuture<Boolean> result =
                znode.isPrefix ? deleteMatching(client, znode) : deleteIfOwned(client, znode.path, znode.sessionId);
        return result.thenApply(isAnswered -> {
            if (isAnswered) {
                thread.run(() -> pending.remove(znode));
            } else {
                thread.later(RETRY_NANOS, () -> removeIfConnected(znode));
            }
            return isAnswered;
        });
    }

    private CompletableFuture<Boolean> deleteMatching(ZooKeeper client, Former znode) {
        String parent = ZnodePaths.parentOf(znode.path);
        CompletableFuture<CompletableFuture<Boolean>> listed = new CompletableFuture<>();
        childLists.listCandidates(
                client,
                parent,
                null,
                (code, names) -> listed.complete(
                        ResultCodes.isUnanswered(code)
                                ? CompletableFuture.completedFuture(false)
                                : allAnswered(names.stream()
                                        .map(name -> parent + "/" + name)
                                        .filter(path -> path.startsWith(znode.path))
                                        .map(path -> deleteIfOwned(client, path, znode.sessionId)))));
        return listed.thenCompose(deletions -> deletions);
    }

    private static CompletableFuture<Boolean> deleteIfOwned(ZooKeeper client, String path, long sessionId) {
        CompletableFuture<Boolean> isAnswered = new CompletableFuture<>();
        Consumer<Code> finish = code -> isAnswered.complete(!ResultCodes.isUnanswered(code));
        Requests.on(client).exists(path, (code, p, context, stat) -> {
            if (stat == null || stat.getEphemeralOwner() != sessionId) {
                finish.accept(ResultCodes.codeOf(code));
            } else {
                Requests.on(client)
                        .delete(path, stat.getVersion(), (deleted, q, c) -> finish.accept(ResultCodes.codeOf(deleted)));
            }
        });
        return isAnswered;
    }

    private static CompletableFuture<Boolean> allAnswered(Stream<CompletableFuture<Boolean>> attempts) {
        List<CompletableFuture<Boolean>> all = attempts.toList();
        return CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new))
                .thenApply(nothing -> all.stream().allMatch(CompletableFuture::join));
    }
}
