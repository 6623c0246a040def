package io.matriarch.backup.transfer;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.backup.subtree.InterimAcls;
import io.matriarch.backup.subtree.LiveTree;
import io.matriarch.backup.subtree.PlanExecutor;
import io.matriarch.backup.subtree.PlanPolicy;
import io.matriarch.backup.subtree.Problem;
import io.matriarch.backup.subtree.SavedZnode;
import io.matriarch.backup.subtree.SubtreeException;
import io.matriarch.backup.subtree.SubtreePlan;
import io.matriarch.backup.subtree.SubtreePlanner;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.backup.transfer.ImportSettings.OnDifference;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.ClientInfo;
import org.apache.zookeeper.data.Id;
import org.jspecify.annotations.Nullable;

/** Writes a subtree file with the writer of {@code restore}, through the caller's session. Unlike a restore, it refuses any obstacle. */
final class Importer implements LiveTree.Session {
    private static final int MAX_EXAMPLES = 5;

    private final ZooKeeper client;
    private final BufferLimit limit;
    private final PipelinedRequests requests;
    private final ImportFile file;
    private final OnDifference onDifference;
    private final Progress progress;
    private final Function<KeeperException, String> errorText;
    private final PlanPolicy policy;
    private final InterimAcls acls = new InterimAcls(Set.of(), this::self);
    private @Nullable Id self;

    Importer(
            ZooKeeper client,
            BufferLimit limit,
            ImportFile file,
            OnDifference onDifference,
            Progress progress,
            Function<KeeperException, String> errorText) {
        this.errorText = errorText;
        this.limit = limit;
        this.client = client;
        this.requests = new PipelinedRequests(client);
        this.file = file;
        this.onDifference = onDifference;
        this.progress = progress;
        this.policy = new PlanPolicy(
                onDifference == OnDifference.OVERWRITE,
                Long.MAX_VALUE,
                false,
                PlanPolicy.Extras.IGNORE,
                PlanPolicy.Counters.ALL,
                null,
                true,
                null);
    }

    @Override
    public ZooKeeper client() {
        return client;
    }

    @Override
    public ZooKeeper synced() throws SubtreeException, InterruptedException {
        return retrying(isRetry -> {
            requests.sync();
            return client;
        });
    }

    @Override
    public BufferLimit bufferLimit() {
        return limit;
    }

    @Override
    public int maxRequestBytes() {
        return BufferLimit.requestBytes(limit.settings());
    }

    private <T> T retrying(PipelinedRequests.Batch<T> batch) throws SubtreeException, InterruptedException {
        try {
            return requests.retrying(batch);
        } catch (KeeperException e) {
            throw new SubtreeException(e.code(), errorText.apply(e));
        }
    }

    /** Compares the file with the live tree, and fails if the import cannot succeed. Changes nothing. */
    SubtreePlan plan() throws IOException, KeeperException, InterruptedException {
        synced();
        for (SavedZnode sample : file.samples()) {
            Code code =
                    sample.acl().equals(Ids.OPEN_ACL_UNSAFE) && !sample.mode().isTTL() ? Code.NONODE : probe(sample);
            if (code != Code.NONODE) {
                throw KeeperException.create(code, sample.path());
            }
        }
        SubtreePlan plan = new SubtreePlanner(new LiveTree(this), policy, acls, progress)
                .plan(file.tree().at(ZnodePaths.ROOT), ZnodePaths.ROOT);
        for (Problem problem : plan.problems) {
            boolean isKept = onDifference == OnDifference.KEEP
                    && problem.code() == Code.NODEEXISTS
                    && file.tree().at(problem.path()).children().isEmpty();
            if (!isKept) {
                throw new SubtreeException(problem.code(), problem + ". Nothing was changed");
            }
            plan.keptChanged.add(problem.path());
        }
        if (!plan.keptChanged.isEmpty() && onDifference == OnDifference.FAIL) {
            throw new SubtreeException(
                    Code.NODEEXISTS,
                    "Node already exists with other data or another ACL: " + examples(plan.keptChanged, ", ")
                            + ". Nothing was changed; use -o to overwrite, -k to keep, or import to another PATH");
        }
        return plan;
    }

    /** Writes the difference. Returns a remark about the sequence counters that stay behind, or "". */
    String apply(SubtreePlan plan) throws IOException, InterruptedException {
        PlanExecutor executor = new PlanExecutor(new LiveTree(this), plan, acls, progress);
        List<Problem> problems;
        try {
            problems = executor.run();
        } catch (SubtreeException e) {
            throw new SubtreeException(e.code(), Outcome.UNKNOWN, String.valueOf(e.getMessage()));
        }
        if (!problems.isEmpty()) {
            throw new SubtreeException(problems.get(0).code(), executor.outcome(), examples(problems, "\n"));
        }
        return executor.counterProblems().isEmpty()
                ? ""
                : examples(executor.counterProblems(), "\n")
                        + "\nRun the import again as an administrator, or with -S if numbers may repeat.";
    }

    private static String examples(List<?> all, String separator) {
        return all.stream().limit(MAX_EXAMPLES).map(Object::toString).collect(Collectors.joining(separator))
                + (all.size() > MAX_EXAMPLES ? " and " + (all.size() - MAX_EXAMPLES) + " more" : "");
    }

    /**
     * Returns NONODE if the server accepts the sample's ACL and mode. A server validates both before it looks for the parent, so a create
     * below a random name tests them without creating anything.
     */
    private Code probe(SavedZnode sample) throws SubtreeException, InterruptedException {
        String path = "/import-check-" + UUID.randomUUID() + "/znode";
        SavedZnode orphan = new SavedZnode(path, null, sample.acl(), sample.mode(), sample.ttlMillis());
        return retrying(isRetry ->
                requests.create(orphan).await(Code.NONODE, Code.INVALIDACL, Code.UNIMPLEMENTED, Code.NOTREADONLY));
    }

    /** Returns the narrowest ACL id that matches this session: its users, or else its address. */
    private @Nullable Id self() throws SubtreeException, InterruptedException {
        if (self == null && probe(SavedZnode.persistent("/", null, Ids.CREATOR_ALL_ACL)) == Code.NONODE) {
            self = Ids.AUTH_IDS;
        } else if (self == null) {
            self = Objects.requireNonNullElse(client.whoAmI(), List.<ClientInfo>of()).stream()
                    .filter(identity -> identity.getAuthScheme().equals("ip"))
                    .map(identity -> new Id("ip", identity.getUser()))
                    .findFirst()
                    .orElse(null);
        }
        return self;
    }
}
