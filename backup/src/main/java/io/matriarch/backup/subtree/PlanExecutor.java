package io.matriarch.backup.subtree;

import io.matriarch.admin.report.LimitHints;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.backup.subtree.Change.Kind;
import io.matriarch.backup.subtree.SubtreePlan.Counter;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.OpResult;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Sends the writes of a plan. Every write but an append is conditional, so it fails if another client has changed the znode since the plan
 * was made. A write is repeated after a lost reply, unless it may have {@linkplain AddedItems added an item}. A write that fails is
 * reported, and the others continue.
 */
public final class PlanExecutor {
    private static final int MAX_BATCH = 500;
    private static final int MAX_BATCH_BYTES = 128 << 10;
    private static final String CONCURRENT = "another client changed it meanwhile, and that change was kept";
    private static final String UNKNOWN =
            "the reply was lost, so it may have been added, and a consumer may have taken it; it was not sent again";

    private final LiveTree live;
    private final SubtreePlan plan;
    private final InterimAcls acls;
    private final Progress progress;
    private final WriterMark mark;
    private final int limitBytes;
    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> counterProblems = new ArrayList<>();

    /** The znodes that the plan should have created but did not. */
    private final Set<String> missing = new HashSet<>();

    /** The znodes that must not get their final ACL: another client created them, or a later run must finish them. */
    private final Set<String> unfinished = new HashSet<>();

    /** The znodes that kept an ACL with more readers than the source's, and must get nothing from it. */
    private final Set<String> exposed = new HashSet<>();

    private boolean hasWritten;
    private int sent;

    public PlanExecutor(LiveTree live, SubtreePlan plan, InterimAcls acls, Progress progress) {
        this.live = live;
        this.plan = plan;
        this.acls = acls;
        this.progress = progress;
        this.mark = new WriterMark(live);
        this.limitBytes = Math.min(MAX_BATCH_BYTES, live.session().maxRequestBytes() / 2);
    }

    /** Returns the writes that failed. The plan gains the appends and ACLs that turn out to be necessary. */
    public List<Problem> run() throws IOException, InterruptedException {
        if (plan.writes() == 0) {
            return problems;
        }
        inWindows(plan.earlyAcls);
        plan.earlyAcls.stream().map(Change::path).filter(unfinished::contains).forEach(exposed::add);
        TightQuotas quotas = new TightQuotas(live, plan);
        List<Change> deletes = new ArrayList<>(plan.deletes);
        Collections.reverse(deletes);
        // These can make room under a quota. Otherwise they come later, because the servers remove a container that is
        // emptied.
        if (!quotas.isEmpty()) {
            inBatches(deletes, quotas);
            inBatches(plan.dataChanges, quotas);
        }
        createInRounds(quotas);
        counterProblems.addAll(new CounterAdvancer(live, limitBytes, progress).advance(plan.counters));
        for (Change append : plan.appends) {
            sendAlone(append, false);
        }
        if (quotas.isEmpty()) {
            inBatches(plan.dataChanges, quotas);
            inBatches(deletes, quotas);
        }
        setFinalAcls();
        return problems;
    }

    /** Returns the outcome of {@link #run}. */
    public Outcome outcome() {
        List<Problem> all = new ArrayList<>(problems);
        all.addAll(counterProblems);
        if (all.stream().anyMatch(problem -> LiveTree.isLost(problem.code()))) {
            return Outcome.UNKNOWN;
        }
        return all.isEmpty()
                ? Outcome.DONE
                : hasWritten || !plan.counters.isEmpty() ? Outcome.PARTLY_DONE : Outcome.NOT_DONE;
    }

    /** Returns the sequence counters that {@link #run} could not advance. */
    public List<Problem> counterProblems() {
        return counterProblems;
    }

    /** Each round advances the counters of the znodes that exist, and then creates the znodes that wait for no counter. */
    private void createInRounds(TightQuotas quotas) throws IOException, InterruptedException {
        Map<String, Counter> waiting = new LinkedHashMap<>();
        plan.counters.forEach(
                counter -> waiting.put(counter.path(), new Counter(counter.path(), 0, counter.early(), 0)));
        List<Change> pending = plan.creates;
        while (!pending.isEmpty()) {
            Set<String> uncreated = pending.stream()
                    .map(Change::path)
                    .filter(waiting::containsKey)
                    .collect(Collectors.toSet());
            // A counter that fails here is tried again and reported at the end.
            new CounterAdvancer(live, limitBytes, progress)
                    .advance(waiting.values().stream()
                            .filter(counter -> !uncreated.contains(counter.path()))
                            .toList());
            waiting.keySet().retainAll(uncreated);
            Set<String> deferred = new HashSet<>(uncreated);
            List<Change> ready = new CreateList();
            List<Change> later = new CreateList();
            for (Change create : pending) {
                boolean isDeferred = deferred.contains(ZnodePath.parentOrRoot(create.path()));
                (isDeferred ? later : ready).add(create);
                if (isDeferred && !create.znode().children().isEmpty()) {
                    deferred.add(create.path());
                }
            }
            inBatches(ready, quotas);
            pending = later;
        }
    }

    /** ACLs come last, because they may lock the caller out. */
    private void setFinalAcls() throws IOException, InterruptedException {
        List<Change> changes = new ArrayList<>(plan.aclChanges);
        changes.removeIf(change -> exposed.contains(change.path()));
        for (Change change : plan.finalAcls) {
            if (unfinished.contains(change.path()) && !missing.contains(change.path())) {
                problems.add(new Problem(
                        change.path(),
                        Code.BADVERSION,
                        "its final ACL was not set, so that another run can finish it"));
            } else if (!missing.contains(change.path())) {
                changes.add(change);
            }
        }
        inWindows(changes);
    }

    private void inWindows(List<Change> changes) throws IOException, InterruptedException {
        for (int from = 0; from < changes.size(); from += LiveTree.WINDOW) {
            setAcls(unreplaced(changes.subList(from, Math.min(changes.size(), from + LiveTree.WINDOW))));
        }
    }

    private void inBatches(List<Change> changes, TightQuotas quotas) throws IOException, InterruptedException {
        List<Change> batch = new ArrayList<>();
        long bytes = 0;
        for (Change change : changes) {
            int size = change.multiBytes();
            boolean fits = batch.size() < MAX_BATCH
                    && bytes + size <= limitBytes
                    && (change.kind() == Kind.DELETE || !quotas.covers(change.path()));
            if (!fits) {
                flush(batch);
                bytes = 0;
            }
            batch.add(change);
            bytes += size;
        }
        flush(batch);
    }

    private void flush(List<Change> batch) throws IOException, InterruptedException {
        if (!batch.isEmpty()) {
            send(unreplaced(batch.stream().filter(this::isSendable).toList()));
            advance(batch.size());
            batch.clear();
        }
    }

    private void advance(int count) {
        sent += count;
        progress.show(() -> "Sent " + sent + " of " + plan.writes() + " writes");
    }

    private boolean isSendable(Change change) {
        if (change.kind() == Kind.SET_DATA) {
            return !exposed.contains(change.path());
        }
        String parent = ZnodePath.parentOrRoot(change.path());
        boolean isOrphan = change.kind() == Kind.CREATE && (missing.contains(parent) || exposed.contains(parent));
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
                fail(change, Code.BADVERSION, CONCURRENT);
            } else if (stat == null && change.isReplacement()) {
                valid.add(new Change(Kind.CREATE, change.path(), change.saved(), change.interimAcl(), 0, 0));
            } else {
                valid.add(change);
            }
        }
        return valid;
    }

    private void send(List<Change> batch) throws IOException, InterruptedException {
        boolean isReplyLost = false;
        List<Change> remaining = batch;
        if (batch.size() > 1) {
            AddedItems items = new AddedItems(live, batch);
            List<Op> ops = new ArrayList<>();
            for (Change change : batch) {
                mark.before(change);
                ops.addAll(change.ops());
            }
            try {
                List<OpResult> results = live.session().client().multi(ops);
                hasWritten = true;
                for (int i = 0; i < batch.size(); i++) {
                    // A batch has one kind of change.
                    if (results.get(i) instanceof OpResult.SetDataResult result) {
                        checkWritten(batch.get(i), result.getStat());
                    }
                }
                return;
            } catch (KeeperException e) {
                isReplyLost = LiveTree.isLost(e.code());
            }
            if (isReplyLost) {
                hasWritten = true;
                live.session().synced();
                remaining = safeToRepeat(batch, items);
            }
        }
        // Single requests isolate the write that fails, and fit under a smaller jute.maxbuffer.
        for (Change change : remaining) {
            if (isSendable(change)) {
                sendAlone(change, isReplyLost);
            }
        }
    }

    /** Returns the changes of a request whose reply was lost, without the items that it may have added. Reports an unknown outcome. */
    private List<Change> safeToRepeat(List<Change> request, AddedItems items) throws IOException, InterruptedException {
        if (!items.mayBeAdded()) {
            return request;
        }
        List<Change> added = request.stream().filter(Change::addsItem).toList();
        // The request is atomic, so one item shows that all were added.
        boolean isAdded = false;
        for (Change item : added) {
            isAdded = isAdded || isDone(item, true);
        }
        if (!isAdded) {
            added.forEach(item -> fail(item, Code.CONNECTIONLOSS, UNKNOWN));
        }
        return request.stream().filter(change -> !change.addsItem()).toList();
    }

    /** Compat: a multi cannot set ACLs, so the requests are pipelined. */
    private void setAcls(List<Change> changes) throws IOException, InterruptedException {
        List<CompletableFuture<Code>> replies = new ArrayList<>();
        for (Change change : changes) {
            CompletableFuture<Code> reply = new CompletableFuture<>();
            replies.add(reply);
            live.session()
                    .client()
                    .setACL(
                            change.path(),
                            change.acl(),
                            change.version(),
                            (code, path, context, stat) -> reply.complete(Code.get(code)),
                            null);
        }
        for (int i = 0; i < changes.size(); i++) {
            Code code = replies.get(i).join();
            if (LiveTree.isLost(code)) {
                live.session().synced();
                sendAlone(changes.get(i), true);
            } else if (code != Code.OK) {
                settle(changes.get(i), code, false);
            } else {
                hasWritten = true;
            }
        }
        advance(changes.size());
    }

    private void sendAlone(Change change, boolean mayBeDone) throws IOException, InterruptedException {
        boolean hasData = change.kind() == Kind.CREATE && change.dataBytes() > 0;
        for (int attempt = 1; attempt <= LiveTree.MAX_ATTEMPTS; attempt++) {
            // A server closes the connection if a request is too large.
            boolean isTooLarge =
                    attempt > 2 || change.createBytes() > live.session().maxRequestBytes();
            List<ACL> marked = !hasData || !isTooLarge
                    ? null
                    : change.interimAcl() != null ? change.interimAcl() : acls.interim(change.acl());
            AddedItems items = new AddedItems(live, marked == null ? List.of(change) : List.of());
            ZooKeeper client = live.session().client();
            mark.before(change);
            try {
                if (marked != null) {
                    createInSteps(client, change, marked, mayBeDone || attempt > 1);
                } else {
                    write(client, change);
                }
                hasWritten = true;
                return;
            } catch (KeeperException e) {
                if (!LiveTree.isLost(e.code())) {
                    settle(change, e.code(), mayBeDone || attempt > 1);
                    return;
                }
            }
            live.session().synced();
            if (safeToRepeat(List.of(change), items).isEmpty()) {
                return;
            }
        }
        String size = live.session().bufferLimit().explainLostWrite(change.createBytes());
        fail(
                change,
                Code.CONNECTIONLOSS,
                "the server closed the connection on each attempt; "
                        + (size != null
                                ? size
                                : "check that its jute.maxbuffer allows " + change.dataBytes() + " bytes of data")
                        + (hasData && acls.interim(change.acl()) == null ? ", and add --auth digest:FILE" : ""));
    }

    /** A setData request is smaller than a create, so a znode can hold more data than it can be created with. */
    private void createInSteps(ZooKeeper client, Change change, List<ACL> marked, boolean mayBeDone)
            throws KeeperException, IOException, InterruptedException {
        LiveZnode now = mayBeDone ? live.read(change.path(), false) : null;
        if (now == null
                || !now.isBlank(change.path())
                || !InterimAcls.isInterim(now.acl(), change.znode().acl())) {
            create(client, change, null, marked);
        }
        if (change.interimAcl() == null) {
            plan.finalAcls.add(new Change(Kind.SET_ACL, change.path(), change.saved(), null, 0, 0));
        }
        sendAlone(new Change(Kind.SET_DATA, change.path(), change.saved(), null, 0, 0), false);
    }

    private void write(ZooKeeper client, Change change) throws KeeperException, IOException, InterruptedException {
        String path = change.path();
        switch (change.kind()) {
            case CREATE -> create(client, change, change.znode().data(), change.acl());
            case APPEND -> {
                SourceZnode item = change.znode();
                if (item.mode().isTTL()) {
                    client.create(
                            ZnodePaths.prefixOf(path),
                            item.data(),
                            item.acl(),
                            CreateMode.PERSISTENT_SEQUENTIAL_WITH_TTL,
                            null,
                            item.ttlMillis());
                } else {
                    client.create(ZnodePaths.prefixOf(path), item.data(), item.acl(), CreateMode.PERSISTENT_SEQUENTIAL);
                }
            }
            case SET_DATA ->
                checkWritten(change, client.setData(path, change.znode().data(), change.version()));
            case SET_ACL -> client.setACL(path, change.acl(), change.version());
            case DELETE -> client.delete(path, change.version());
        }
    }

    private static void create(ZooKeeper client, Change change, byte @Nullable [] data, List<ACL> acl)
            throws KeeperException, InterruptedException {
        CreateMode mode = change.znode().mode();
        if (change.isReplacement()) {
            client.multi(change.creation(data, acl));
        } else if (mode.isTTL()) {
            client.create(change.path(), data, acl, mode, null, change.znode().ttlMillis());
        } else {
            client.create(change.path(), data, acl, mode);
        }
    }

    private void checkWritten(Change change, Stat stat) {
        if (change.czxid() != 0 && stat.getCzxid() != change.czxid()) {
            problems.add(new Problem(
                    change.path(),
                    Code.BADVERSION,
                    "another client created it again just before the write, and that data was overwritten"));
        }
    }

    /** Decides whether a rejected write is a problem, or has already been done. */
    private void settle(Change change, Code code, boolean mayBeDone) throws IOException, InterruptedException {
        boolean isConflict = code == Code.NODEEXISTS || code == Code.BADVERSION;
        if ((isConflict || mayBeDone) && isDone(change, mayBeDone)) {
            hasWritten |= mayBeDone;
            return;
        } else if (code == Code.NONODE && change.kind() == Kind.DELETE) {
            return;
        } else if (code == Code.NOTEMPTY
                && change.isReplacement()
                && !QueuePositions.hasOtherData(change.path(), change.znode())
                && change.znode().acl().equals(Ids.OPEN_ACL_UNSAFE)) {
            // A client uses the container again. It has no content that the servers could delete.
            return;
        } else if (code == Code.NODEEXISTS
                && plan.queues.contains(ZnodePath.parentOrRoot(change.path()))
                && change.kind() == Kind.CREATE
                && DisplacedItems.isItem(change.znode())
                && change.interimAcl() == null) {
            plan.appends.add(Change.append(change.path(), change.znode()));
            return;
        } else if (code == Code.NODEEXISTS) {
            // The children can still be created.
            unfinished.add(change.path());
            problems.add(new Problem(change.path(), code, CONCURRENT));
            return;
        }
        boolean isAboutParent = change.kind() != Kind.SET_DATA && change.kind() != Kind.SET_ACL;
        fail(
                change,
                code,
                switch (code) {
                    case NOAUTH ->
                        "no permission; use --auth with an identity in the ACL"
                                + (isAboutParent ? " of its parent" : "") + ", or the context of an administrator";
                    case UNIMPLEMENTED ->
                        "the servers do not support " + change.znode().mode()
                                + " znodes; TTL znodes need extendedTypesEnabled=true";
                    default -> explained(code);
                });
    }

    static String explained(Code code) {
        return switch (code) {
            case BADVERSION, NOTEMPTY, NOCHILDRENFOREPHEMERALS -> CONCURRENT;
            case NONODE -> "it or its parent was deleted meanwhile";
            case BADARGUMENTS -> "the server responded with " + code + "; " + LimitHints.FULL_TREE;
            case QUOTAEXCEEDED -> "a hard quota is exceeded; raise it with the shell's setquota";
            case INVALIDACL ->
                "the servers reject its ACL; check their authentication providers, and add --auth digest:FILE";
            default -> "the server responded with " + code;
        };
    }

    private boolean isDone(Change change, boolean mayBeDone) throws IOException, InterruptedException {
        LiveZnode now = live.read(change.path(), false);
        if (now == null) {
            return change.kind() == Kind.DELETE;
        } else if (now.stat() == null) {
            // The znode was missing or readable when the plan was made, so the lost write has locked the caller out.
            return mayBeDone
                    && (change.kind() == Kind.SET_ACL || (change.kind() == Kind.CREATE && change.interimAcl() == null))
                    && !acls.grants(change.acl(), Perms.READ);
        }
        return switch (change.kind()) {
            case CREATE -> now.hasDataOf(change.path(), change.znode()) && hasAclOf(now, change);
            case SET_DATA -> now.hasDataOf(change.path(), change.znode());
            case SET_ACL -> hasAclOf(now, change);
            case APPEND, DELETE -> false;
        };
    }

    private static boolean hasAclOf(LiveZnode now, Change change) {
        return change.interimAcl() == null
                ? MaskedAcls.isSame(now.acl(), change.acl())
                : InterimAcls.isInterim(now.acl(), change.znode().acl());
    }

    private void fail(Change change, Code code, String reason) {
        boolean isMissing = change.kind() == Kind.CREATE && !change.isReplacement();
        if (isMissing) {
            missing.add(change.path());
        }
        unfinished.add(
                isMissing || change.kind() == Kind.APPEND ? ZnodePath.parentOrRoot(change.path()) : change.path());
        boolean hasChildren = isMissing && !change.znode().children().isEmpty();
        problems.add(new Problem(change.path() + (hasChildren ? " and its descendants" : ""), code, reason));
    }
}
