package io.matriarch.cli.restore;

import io.matriarch.cli.contact.LimitHints;
import io.matriarch.cli.subtree.MaskedAcls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Sends the writes of a plan. Every write is conditional, so it is safe to repeat after a lost reply, and it fails if another client has
 * changed the znode since the plan was made. A write that fails is reported, and the others continue.
 */
final class PlanExecutor {
    private static final int MAX_BATCH = 500;
    private static final int MAX_BATCH_BYTES = 128 << 10;
    private static final String CONCURRENT = "another client changed it during the restore, and that change was kept";

    private final LiveEnsemble live;
    private final SubtreePlan plan;
    private final RestoreOutput output;
    private final List<String> problems = new ArrayList<>();

    /** The znodes that the plan should have created but did not. */
    private final Set<String> missing = new HashSet<>();

    /** The znodes that must not get their final ACL: another client created them, or a later run must create their children. */
    private final Set<String> unfinished = new HashSet<>();

    private int sent;

    PlanExecutor(LiveEnsemble live, SubtreePlan plan, RestoreOutput output) {
        this.live = live;
        this.plan = plan;
        this.output = output;
    }

    /** Returns the writes that failed, each with the reason. */
    List<String> run() throws IOException, InterruptedException {
        inBatches(plan.creates);
        inBatches(plan.dataChanges);
        List<Change> deletes = new ArrayList<>(plan.deletes);
        Collections.reverse(deletes);
        inBatches(deletes);
        // ACLs come last, because they may lock the caller out.
        List<Change> acls = new ArrayList<>(plan.aclChanges);
        for (Change change : plan.finalAcls) {
            if (unfinished.contains(change.path()) && !missing.contains(change.path())) {
                problems.add(change.path() + ": its final ACL was not set, so that another run can finish it");
            } else if (!missing.contains(change.path())) {
                acls.add(change);
            }
        }
        for (int from = 0; from < acls.size(); from += LiveEnsemble.WINDOW) {
            setAcls(unreplaced(acls.subList(from, Math.min(acls.size(), from + LiveEnsemble.WINDOW))));
        }
        return problems;
    }

    private void inBatches(List<Change> changes) throws IOException, InterruptedException {
        int limitBytes = Math.min(MAX_BATCH_BYTES, live.maxRequestBytes() / 2);
        for (int from = 0, to = 0; from < changes.size(); from = to) {
            long bytes = changes.get(to++).sizeBytes();
            while (to < changes.size()
                    && to - from < MAX_BATCH
                    && bytes + changes.get(to).sizeBytes() <= limitBytes) {
                bytes += changes.get(to++).sizeBytes();
            }
            send(unreplaced(
                    changes.subList(from, to).stream().filter(this::hasParent).toList()));
            advance(to - from);
        }
    }

    private void advance(int count) {
        sent += count;
        output.progress(() -> "Sent " + sent + " of " + plan.writes() + " writes");
    }

    private boolean hasParent(Change change) {
        boolean isOrphan = change.kind().isCreate() && missing.contains(ZnodePaths.parent(change.path()));
        if (isOrphan) {
            missing.add(change.path());
        }
        return !isOrphan;
    }

    /** Drops the changes whose znode was deleted and created again. A version alone does not reveal that. */
    private List<Change> unreplaced(List<Change> changes) throws IOException, InterruptedException {
        Map<String, Stat> stats = live.stats(changes.stream()
                .filter(change -> change.czxid() != 0)
                .map(Change::path)
                .toList());
        List<Change> valid = new ArrayList<>();
        for (Change change : changes) {
            Stat stat = stats.get(change.path());
            if (stat != null && stat.getCzxid() != change.czxid()) {
                fail(change, CONCURRENT);
            } else {
                valid.add(change);
            }
        }
        return valid;
    }

    private void send(List<Change> batch) throws IOException, InterruptedException {
        boolean isReplyLost = false;
        if (batch.size() > 1) {
            try {
                List<OpResult> results =
                        live.client().multi(batch.stream().map(Change::op).toList());
                for (int i = 0; i < batch.size(); i++) {
                    if (results.get(i) instanceof OpResult.SetDataResult result) {
                        checkWritten(batch.get(i), result.getStat());
                    }
                }
                return;
            } catch (KeeperException e) {
                isReplyLost = LiveEnsemble.isLost(e.code());
            }
        }
        if (isReplyLost) {
            live.synced();
        }
        // Single requests isolate the write that fails, and fit under a smaller jute.maxbuffer.
        for (Change change : batch) {
            if (hasParent(change)) {
                sendAlone(change, isReplyLost);
            }
        }
    }

    /** Compat: a multi cannot set ACLs, so the requests are pipelined. */
    private void setAcls(List<Change> changes) throws IOException, InterruptedException {
        List<CompletableFuture<Code>> replies = new ArrayList<>();
        for (Change change : changes) {
            CompletableFuture<Code> reply = new CompletableFuture<>();
            replies.add(reply);
            live.client()
                    .setACL(
                            change.path(),
                            change.acl(),
                            change.version(),
                            (code, path, context, stat) -> reply.complete(Code.get(code)),
                            null);
        }
        for (int i = 0; i < changes.size(); i++) {
            Code code = replies.get(i).join();
            if (LiveEnsemble.isLost(code)) {
                sendAlone(changes.get(i), true);
            } else if (code != Code.OK) {
                settle(changes.get(i), code, false);
            }
        }
        advance(changes.size());
    }

    private void sendAlone(Change change, boolean mayBeDone) throws IOException, InterruptedException {
        for (int attempt = 1; attempt <= LiveEnsemble.MAX_ATTEMPTS; attempt++) {
            try {
                write(attempt == 1 ? live.client() : live.synced(), change);
                return;
            } catch (KeeperException e) {
                if (!LiveEnsemble.isLost(e.code())) {
                    settle(change, e.code(), mayBeDone || attempt > 1);
                    return;
                }
            }
        }
        live.synced();
        fail(
                change,
                "the server closed the connection on each attempt; check that its jute.maxbuffer allows "
                        + change.dataBytes() + " bytes of data");
    }

    private void write(ZooKeeper client, Change change) throws KeeperException, InterruptedException {
        String path = change.path();
        switch (change.kind()) {
            case CREATE, CREATE_INTERIM -> {
                if (change.mode().isTTL()) {
                    client.create(path, change.data(), change.acl(), change.mode(), null, change.ttlMillis());
                } else {
                    client.create(path, change.data(), change.acl(), change.mode());
                }
            }
            case SET_DATA -> checkWritten(change, client.setData(path, change.data(), change.version()));
            case SET_ACL -> client.setACL(path, change.acl(), change.version());
            case DELETE -> client.delete(path, change.version());
        }
    }

    private void checkWritten(Change change, Stat stat) {
        if (stat.getCzxid() != change.czxid()) {
            problems.add(change.path()
                    + ": another client created it again just before the write, and that data was overwritten");
        }
    }

    /** Decides whether a rejected write is a problem, or has already been done. */
    private void settle(Change change, Code code, boolean mayBeDone) throws IOException, InterruptedException {
        boolean isConflict = code == Code.NODEEXISTS || code == Code.BADVERSION;
        if ((isConflict || mayBeDone) && isDone(change, mayBeDone)) {
            return;
        } else if (code == Code.NONODE && change.kind() == Change.Kind.DELETE) {
            return;
        } else if (code == Code.NODEEXISTS) {
            // The children can still be created.
            unfinished.add(change.path());
            problems.add(change.path() + ": " + CONCURRENT);
            return;
        }
        fail(
                change,
                switch (code) {
                    case BADVERSION, NOTEMPTY, NOCHILDRENFOREPHEMERALS -> CONCURRENT;
                    case NONODE -> "it or its parent was deleted during the restore";
                    case NOAUTH ->
                        "no permission; use --auth with an identity in the ACL"
                                + (change.kind().isCreate() || change.kind() == Change.Kind.DELETE
                                        ? " of its parent"
                                        : "")
                                + ", or the superuser";
                    case BADARGUMENTS -> "the server responded with " + code + "; " + LimitHints.FULL_TREE;
                    case QUOTAEXCEEDED -> "a hard quota is exceeded; raise it with the shell's setquota";
                    case INVALIDACL ->
                        "the servers reject its ACL; check their authentication providers, and add --auth digest:FILE";
                    case UNIMPLEMENTED ->
                        "the servers do not support " + change.mode()
                                + " znodes; TTL znodes need extendedTypesEnabled=true";
                    default -> "the server responded with " + code;
                });
    }

    private boolean isDone(Change change, boolean mayBeDone) throws IOException, InterruptedException {
        LiveZnode now = live.read(List.of(change.path())).get(change.path());
        if (now == null) {
            return change.kind() == Change.Kind.DELETE;
        } else if (now.stat() == null) {
            // The znode was missing or readable when the plan was made, so the lost write has locked the caller out.
            return mayBeDone && (change.kind() == Change.Kind.CREATE || change.kind() == Change.Kind.SET_ACL);
        }
        return switch (change.kind()) {
            case CREATE -> hasData(now, change) && MaskedAcls.isSame(now.acl(), change.acl());
            case CREATE_INTERIM ->
                hasData(now, change) && RestoreAcls.isInterim(now.acl(), RestoreAcls.of(change.znode()));
            case SET_DATA -> hasData(now, change);
            case SET_ACL -> MaskedAcls.isSame(now.acl(), change.acl());
            case DELETE -> false;
        };
    }

    private static boolean hasData(LiveZnode now, Change change) {
        return Objects.equals(now.data(), change.znode().data());
    }

    private void fail(Change change, String reason) {
        if (change.kind().isCreate()) {
            missing.add(change.path());
            unfinished.add(ZnodePaths.parent(change.path()));
        }
        boolean hasChildren = change.kind().isCreate() && change.znode().childCount() > 0;
        problems.add(change.path() + (hasChildren ? " and its descendants: " : ": ") + reason);
    }
}
