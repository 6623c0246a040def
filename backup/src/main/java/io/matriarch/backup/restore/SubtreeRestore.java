package io.matriarch.backup.restore;

import io.matriarch.admin.connection.ClientAccess;
import io.matriarch.admin.connection.Credentials;
import io.matriarch.admin.report.Outcome;
import io.matriarch.backup.subtree.InterimAcls;
import io.matriarch.backup.subtree.LiveZnode;
import io.matriarch.backup.subtree.PlanExecutor;
import io.matriarch.backup.subtree.PlanPolicy;
import io.matriarch.backup.subtree.Problem;
import io.matriarch.backup.subtree.SubtreePlan;
import io.matriarch.backup.subtree.SubtreePlanner;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;

/** Restores one subtree into a running Matriarch or ZooKeeper ensemble through client requests. */
final class SubtreeRestore {
    private static final String QUOTAS = "/zookeeper/quota";
    private static final String LIMITS = "zookeeper_limits";
    private static final String INCOMPLETE = "The restore is incomplete: run the same command again to finish it.";

    private final LiveEnsemble live;
    private final RestoreSettings settings;
    private final RestoreSettings.Subtree subtree;
    private final RestoreOutput output;
    private final InterimAcls acls;
    private final String target;

    SubtreeRestore(LiveEnsemble live, RestoreSettings settings, RestoreSettings.Subtree subtree, RestoreOutput output) {
        this.live = live;
        this.settings = settings;
        this.subtree = subtree;
        this.output = output;
        this.acls = aclsOf(live.network().access());
        this.target = subtree.targetPath();
    }

    /** An anonymous caller gets no entry, because its address may be that of other clients too. */
    private static InterimAcls aclsOf(ClientAccess access) {
        Set<Id> identities = new HashSet<>();
        for (Credentials credentials : access.credentials()) {
            try {
                if (credentials.scheme().equals("digest")) {
                    identities.add(new Id(
                            "digest",
                            DigestAuthenticationProvider.generateDigest(
                                    credentials.secret().asUtf8())));
                }
            } catch (NoSuchAlgorithmException e) {
                // An unknown identity only costs an interim ACL.
            }
        }
        return new InterimAcls(identities, () -> !access.isAnonymous() || access.isSecure() ? Ids.AUTH_IDS : null);
    }

    /**
     * Prints the plan, and executes it if the settings confirm it.
     *
     * @param quotas the limits that the source has at or below the target, by the path of their znode
     * @throws RestoreException if the restore is incomplete
     */
    void run(SubtreeSource source, Map<String, String> quotas) throws IOException, InterruptedException {
        String parent = ZnodePath.parentOrRoot(source.at());
        if (live.tree().read(parent, false) == null) {
            throw new RestoreException("The parent " + parent + " of the target does not exist. Create it first.");
        }
        SubtreePlan plan;
        try (SavedCopy copy = new SavedCopy(settings.saveDir(), target)) {
            PlanPolicy policy = new PlanPolicy(
                    subtree.overwrites(),
                    source.overwritesUpTo(),
                    subtree.renumbers(),
                    subtree.extras(),
                    subtree.counters(),
                    source.later(),
                    true,
                    settings.isConfirmed() ? copy : znode -> {});
            plan = new SubtreePlanner(live.tree(), policy, acls, output.progress()).plan(source.root(), source.at());
            requireCounters(plan);
            print(plan, source, quotas);
            Path file = copy.commit();
            if (file != null) {
                output.line("Saved the znodes that are overwritten or deleted. To bring them back:");
                output.line("  " + live.target().commands().line(List.of("shell"), "import", "-o", file));
            }
        }
        if (settings.isConfirmed()) {
            execute(plan, new PlanExecutor(live.tree(), plan, acls, output.progress()));
        } else {
            output.list("Cannot be restored", plan.problems);
            if (!plan.problems.isEmpty()) {
                throw new RestoreException(
                        "Dry run: nothing was changed. The restore of " + target + " would be incomplete.");
            }
            requireReadable(plan, "Dry run: nothing was changed.");
        }
    }

    private void requireReadable(SubtreePlan plan, String state) throws RestoreException {
        if (!plan.unreadable.isEmpty()) {
            throw new RestoreException(
                    Outcome.UNKNOWN,
                    state + " It is unknown whether " + target + " is complete, because this identity may not read "
                            + plan.unreadable.getFirst()
                            + ". Run the command with the context of its owner or of an administrator, such as"
                            + " --context ensemble/admin, or with --auth.",
                    null);
        }
    }

    /** Skipping a counter would repeat its numbers, and advancing it can fill the servers' disks, so the operator must choose. */
    private void requireCounters(SubtreePlan plan) throws RestoreException {
        if (subtree.counters() == PlanPolicy.Counters.AUTO && !plan.skippedCounters.isEmpty()) {
            output.list("Sequence counters that are more than a million behind", plan.skippedCounters);
            throw new RestoreException(
                    "Nothing was changed, because sequential creates would reuse numbers. Add --counters all to advance these"
                            + " counters: each step adds about 200 bytes to the servers' logs. If numbers may repeat, add"
                            + " --counters none.");
        }
    }

    private void execute(SubtreePlan plan, PlanExecutor executor) throws IOException, InterruptedException {
        output.enter("Some znodes in " + target + " may be restored. " + INCOMPLETE
                + (plan.finalAcls.isEmpty() ? "" : " Until then, some do not have their final ACL."));
        List<Problem> problems = new ArrayList<>(plan.problems);
        try {
            problems.addAll(executor.run());
        } catch (IOException e) {
            throw new RestoreException(Outcome.UNKNOWN, e.getMessage() + " " + INCOMPLETE, e);
        }
        problems.addAll(executor.counterProblems());
        if (!problems.isEmpty()) {
            output.list("Not restored", problems);
            Outcome outcome =
                    plan.writes() == 0 ? Outcome.NOT_DONE : executor.outcome().andChange(Outcome.NOT_DONE);
            throw new RestoreException(
                    outcome,
                    "The restore of " + target + " is incomplete"
                            + (outcome == Outcome.UNKNOWN ? ", and the outcome of some writes is unknown" : "")
                            + ". Fix the causes listed above, and run it again.",
                    null);
        }
        requireReadable(plan, plan.writes() == 0 ? "Nothing was restored." : "The readable znodes were restored.");
        output.enter("The restore is complete.");
        output.line(
                plan.writes() == 0
                        ? "Nothing was changed in " + target + "."
                        : "Restored " + target + ": " + (plan.creates.size() + plan.appends.size()) + " created, "
                                + plan.dataChanges.size() + " data and " + plan.aclChanges.size()
                                + " ACLs overwritten, " + plan.deletes.size() + " deleted.");
    }

    private void print(SubtreePlan plan, SubtreeSource source, Map<String, String> quotas)
            throws IOException, InterruptedException {
        PlanText.printChanges(plan, output);
        if (plan.writes() > 0) {
            output.line("Restored znodes get new zxids, times and versions, and their TTLs start again.");
        }
        PlanText.printWarnings(plan, output);
        output.list(
                "Warning: these writes were made during the deletion, and are not restored. The command that 'matriarch history'"
                        + " prints includes them",
                source.missed());
        List<String> missing = new ArrayList<>();
        for (Map.Entry<String, String> quota : quotas.entrySet()) {
            LiveZnode limits = live.tree().read(quota.getKey(), false);
            if (limits == null || limits.stat() == null) {
                missing.add(ZnodePath.parentOrRoot(quota.getKey()).substring(QUOTAS.length()) + ": " + quota.getValue()
                        + (limits == null ? "" : " (unknown, because it is unreadable)"));
            }
        }
        output.list("Warning: quotas are not restored. Set the missing ones with the shell's setquota", missing);
    }

    /** Returns the limits of the quotas at or below {@code root}, by the path of their znode. */
    static Map<String, String> quotasIn(DataTree tree, String root) {
        Map<String, String> quotas = new TreeMap<>();
        Deque<String> paths = new ArrayDeque<>(List.of(ZnodePaths.below(QUOTAS, root)));
        while (!paths.isEmpty()) {
            String path = paths.removeFirst();
            Znode znode = tree.find(path);
            if (znode != null) {
                znode.childNames().forEach(name -> paths.add(ZnodePath.childOf(path, name)));
                Bytes limits = znode.data();
                if (znode.name().equals(LIMITS) && limits != null) {
                    quotas.put(path, limits.asUtf8().replaceAll("\\p{Cntrl}", "?"));
                }
            }
        }
        return quotas;
    }

    /** Prints how a restore of the whole database would change the znodes. */
    static void previewDatabase(DataTree tree, LiveEnsemble live, RestoreOutput output)
            throws IOException, InterruptedException {
        PlanPolicy policy = new PlanPolicy(
                true, Long.MAX_VALUE, false, PlanPolicy.Extras.DELETE, PlanPolicy.Counters.NONE, null, false, null);
        PlanText.printChanges(
                new SubtreePlanner(live.tree(), policy, aclsOf(live.network().access()), output.progress())
                        .plan(TreeZnode.leadingTo(tree, ZnodePaths.ROOT, Map.of()), ZnodePaths.ROOT),
                output);
    }
}
