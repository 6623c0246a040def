package io.matriarch.backup.transfer;

import io.matriarch.admin.connection.BufferLimit;
import io.matriarch.admin.report.Outcome;
import io.matriarch.admin.report.Progress;
import io.matriarch.admin.znode.ZnodeCommandException;
import io.matriarch.backup.subtree.SubtreeException;
import io.matriarch.backup.subtree.SubtreePlan;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.function.Function;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Creates the znodes of a subtree file. It writes nothing until the whole file is valid and fits the live tree. */
public final class SubtreeImport {
    /** Numbered names need not be sequential, so by default an import spends only this much on counters. */
    private static final long MAX_COUNTER_STEPS = 10_000;

    private SubtreeImport() {}

    /**
     * The result of an import.
     *
     * @param outcome UNKNOWN if a znode could not be read, and PARTLY_DONE if a counter stays behind without the user's consent
     * @param target the path of the imported root
     * @param plan the changes that were made, or that a dry run would make
     * @param remarks lines about the sequence counters that stay behind
     */
    public record Result(Outcome outcome, String target, SubtreePlan plan, List<String> remarks) {}

    /**
     * Runs an import through the session of {@code client}.
     *
     * @param errorText describes a server's error to the user
     * @throws InvalidSubtreeException if the file is invalid
     * @throws SubtreeException if the live tree prevents the import, or a write fails
     * @throws InterruptedIOException if the thread is interrupted after the writes have started
     */
    public static Result run(
            ImportSettings settings,
            ZooKeeper client,
            LivePolicy live,
            BufferLimit limit,
            Progress progress,
            Function<KeeperException, String> errorText)
            throws IOException, ZnodeCommandException, KeeperException, InterruptedException {
        try (DataSpool spool = new DataSpool()) {
            ImportFile file = new ImportFile(settings.file(), settings.target(), settings.acl(), limit, spool);
            file.requirePrivacy(live);
            Importer importer = new Importer(client, limit, file, settings.onDifference(), progress, errorText);
            SubtreePlan plan = importer.plan();
            String skipped = switch (settings.counters()) {
                case ALL -> "";
                case AUTO -> limitCounters(plan);
                case NONE -> {
                    plan.counters.clear();
                    yield "";
                }
            };
            String behind = skipped + (settings.isDryRun() ? "" : apply(importer, plan));
            Outcome outcome = !plan.unreadable.isEmpty()
                    ? Outcome.UNKNOWN
                    : behind.isEmpty() ? Outcome.DONE : Outcome.PARTLY_DONE;
            return new Result(outcome, file.target(), plan, behind.lines().toList());
        }
    }

    /** Returns a line for the user if the counters are skipped, and otherwise "". */
    private static String limitCounters(SubtreePlan plan) {
        if (plan.counterSteps() <= MAX_COUNTER_STEPS) {
            return "";
        }
        String remark = "Sequence counters stay behind the imported names, as in "
                + plan.counters.get(0).path() + ", so a sequential create can"
                + " collide with one. -s advances them in " + plan.counterSteps()
                + " steps, each of which adds about 200 bytes to the servers' logs."
                + " If the numbers are IDs, -S leaves the counters unchanged.\n";
        plan.counters.clear();
        return remark;
    }

    private static String apply(Importer importer, SubtreePlan plan) throws IOException {
        String state = "The import is incomplete; run it again to finish."
                + (plan.finalAcls.isEmpty() ? "" : " Until then, some znodes do not have their final ACL.");
        try {
            return importer.apply(plan);
        } catch (SubtreeException e) {
            throw new SubtreeException(e.code(), e.outcome(), e.getMessage() + "\n" + state);
        } catch (InterruptedException e) {
            throw new InterruptedIOException("interrupted\n" + state);
        }
    }
}
