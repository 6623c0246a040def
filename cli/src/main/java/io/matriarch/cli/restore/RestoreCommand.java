package io.matriarch.cli.restore;

import io.matriarch.cli.archive.Archive;
import io.matriarch.cli.archive.FreshEpoch;
import io.matriarch.cli.archive.Moment;
import io.matriarch.cli.archive.RestorePoint;
import io.matriarch.cli.contact.LimitHints;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.Progress;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.core.tree.Znode;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code matriarch restore}: restores a subtree or the whole database as it was at a time or zxid. */
@Command(
        name = "restore",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        customSynopsis = {
            "matriarch restore --from DIR --at WHEN --path PATH --servers HOSTS",
            "       matriarch restore --from DIR --at WHEN --servers HOSTS",
            "       matriarch restore --from DIR --at WHEN --data-dir NEW",
            "       matriarch restore --end-wait --servers HOSTS"
        },
        description = {
            "Restore a subtree or the whole database as it was at a time or zxid.%n",
            "With --path, the command restores the data and ACLs of one subtree into a running Matriarch or ZooKeeper ensemble,"
                    + " through client requests. It skips ephemeral znodes, keeps newer changes by default, and can be run again"
                    + " after an interruption. It cannot restore stat fields or sequence counters.%n",
            "Without --path, it restores the whole database: into a running Matriarch ensemble, or into a new data directory. All"
                    + " sessions expire, and the epoch rises, so zxids never repeat. If clients owned ephemeral znodes, the servers"
                    + " then accept no new session for the longest of their session timeouts, so that old leases run out.%n",
            "Without --yes, it only prints what would change. Exit codes: 0 done, 1 failed or incomplete, 2 invalid arguments."
        },
        optionListHeading = "%nOptions:%n",
        footerHeading = "%nExamples:%n",
        footer = {
            "  matriarch restore --from /backup --at '10m ago' --path /app --servers zk1:2181",
            "  matriarch restore --from conf/zoo.cfg --before 0x300000a2f --servers zk1:2181",
            "  matriarch restore --from /backup --at latest --data-dir restored --yes"
        })
public final class RestoreCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec;

    @Mixin
    private RestoreOptions options;

    @Override
    public Integer call() throws InterruptedException {
        if (System.getProperty("matriarch.log.level") == null) {
            // Silence the client library's log. The command reports all relevant errors.
            System.setProperty("matriarch.log.level", "OFF");
        }
        options.validate();
        PrintWriter err = spec.commandLine().getErr();
        RestoreOutput output = new RestoreOutput(
                spec.commandLine().getOut(), new Progress(err, AnsiStyle.isTerminal()), options.isVerbose);
        try {
            if (options.endsWait) {
                endWait(output);
            } else {
                restore(output);
            }
            if (!options.isConfirmed) {
                output.line("Dry run: nothing was changed. Add --yes to "
                        + (options.endsWait ? "end a wait." : "restore."));
            }
            return ExitCode.OK;
        } catch (IOException e) {
            output.endProgress();
            // The message of a file system error is often just a path.
            err.println("matriarch restore: " + (e instanceof FileSystemException ? e : e.getMessage()));
            return ExitCode.SOFTWARE;
        } catch (OutOfMemoryError e) {
            output.endProgress();
            err.println("matriarch restore: " + LimitHints.outOfMemory());
            return ExitCode.SOFTWARE;
        }
    }

    private void endWait(RestoreOutput output) throws IOException, InterruptedException {
        try (LiveEnsemble live = options.ensemble()) {
            AdminClient leader = new LeaderLocator(live).find(options.adminUrls).admin();
            new LeaseWaitControl(live, leader, output).end(options.isConfirmed);
        }
    }

    private void restore(RestoreOutput output) throws IOException, InterruptedException {
        Path dataDir = options.dataDir;
        if (dataDir != null) {
            DataDirRestore restore = new DataDirRestore(dataDir, output);
            restore.check();
            Archive archive = Archive.open(options.from, options.logDir);
            DataTree tree = load(archive, output);
            long epoch = newEpoch(archive, highestEpoch(archive, tree), output);
            int waitMillis = options.skipsWait ? 0 : LeaseWait.requiredMillis(tree);
            RestoredTree.expireSessions(tree);
            LeaseWait.begin(tree, waitMillis);
            restore.preview(tree, epoch);
            if (options.isConfirmed) {
                restore.run(tree, epoch);
            }
            return;
        }
        try (LiveEnsemble live = options.ensemble()) {
            Archive archive = Archive.open(options.from, options.logDir);
            DataTree tree = load(archive, output);
            live.connect(output);
            Kinship kinship = Kinship.of(archive, tree, live);
            if (kinship == Kinship.FOREIGN && !options.allowsForeign) {
                throw new RestoreException(
                        archive + " is from another ensemble or history than " + live + ": they have no top-level znode"
                                + " in common. Check --from and --servers. To restore it nevertheless, add --allow-foreign.");
            }
            if (kinship == Kinship.UNKNOWN) {
                output.warn("Nothing shows that " + archive + " is from the ensemble at " + live
                        + ". Check --from and --servers.");
            }
            if (options.isSubtree()) {
                restoreSubtree(tree, live, output);
            } else {
                restoreEnsemble(archive, tree, kinship, live, output);
            }
        }
    }

    private DataTree load(Archive archive, RestoreOutput output) throws IOException {
        Moment moment = options.moment();
        ZoneId zone = moment instanceof Moment.AtTime at ? at.time().getZone() : ZoneId.systemDefault();
        archive.onProgress(zxid -> output.progress(() -> "Reading " + archive + " at zxid " + zxid));
        RestorePoint point = archive.resolve(moment, options.includesMoment());
        if (moment instanceof Moment.AtTime at) {
            output.line("Requested time: " + format(at.millis(), zone));
        }
        output.line("Restore point: zxid " + point.zxid() + ", from " + format(point.timeMillis(), zone));
        point.warnings().forEach(output::warn);
        return archive.load(point.zxid());
    }

    private static String format(long millis, ZoneId zone) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                        Instant.ofEpochMilli(millis).atZone(zone)) + " (time zone "
                + (zone.equals(ZoneOffset.UTC) ? "UTC" : zone) + ")";
    }

    private static long highestEpoch(Archive archive, DataTree tree) throws IOException {
        return Math.max(archive.highestEpoch(), tree.newest().epoch());
    }

    private long newEpoch(Archive archive, long highestUsed, RestoreOutput output)
            throws IOException, InterruptedException {
        Long given = options.epoch;
        long lastMillis = archive.ranges().get(archive.ranges().size() - 1).lastMillis();
        FreshEpoch fresh = given != null
                ? new FreshEpoch(given, null)
                : FreshEpoch.after(highestUsed, Instant.ofEpochMilli(lastMillis), Instant.now());
        if (fresh.epoch() <= highestUsed || fresh.epoch() > FreshEpoch.HIGHEST) {
            throw new RestoreException("Cannot use epoch " + fresh.epoch() + ": it must be between " + (highestUsed + 1)
                    + " and " + FreshEpoch.HIGHEST + ". Check the clock, or give another with --epoch.");
        }
        if (fresh.doubt() != null) {
            output.warn(fresh.doubt() + " Check the clock, or choose the epoch with --epoch.");
        }
        if (given == null && options.isConfirmed) {
            FreshEpoch.reserve();
        }
        return fresh.epoch();
    }

    private void restoreSubtree(DataTree tree, LiveEnsemble live, RestoreOutput output)
            throws IOException, InterruptedException {
        String path = options.sourcePath();
        Znode root = tree.find(path);
        if (root == null) {
            throw new RestoreException(path + " did not exist at zxid " + tree.lastApplied()
                    + ". To find when it existed, run: matriarch history " + RestoreOutput.quoted(path) + " --from "
                    + RestoreOutput.quoted(options.from));
        } else if (root.ephemeralOwner() != 0) {
            throw new RestoreException(path + " was an ephemeral znode. Only its owner can create it again.");
        }
        SubtreeRestore restore = new SubtreeRestore(
                tree, live, new SubtreePlanner.Policy(options.overwrites, options.deletesExtra, true), output);
        if (options.isConfirmed) {
            restore.run(root, options.targetPath(), options.saveDir);
        } else {
            restore.preview(root, options.targetPath());
        }
    }

    private void restoreEnsemble(
            Archive archive, DataTree tree, Kinship kinship, LiveEnsemble live, RestoreOutput output)
            throws IOException, InterruptedException {
        LeaderLocator.Found leader = new LeaderLocator(live).find(options.adminUrls);
        long highest = highestEpoch(archive, tree);
        // An ensemble that has itself used the source's epochs knows best which epoch is next.
        boolean isSuccessor = kinship == Kinship.SAME && leader.zxid().epoch() >= highest && options.epoch == null;
        long epoch = isSuccessor ? highest : newEpoch(archive, highest, output);
        RestoredTree.expireSessions(tree);
        output.line(
                "Replace the database at zxid " + leader.zxid() + " with one of " + tree.nodeCount()
                        + " znodes, through " + leader.admin()
                        + ". All sessions expire, and their ephemeral znodes are deleted. Versions and sequence counters go back.");
        if (options.skipsWait) {
            output.line(
                    "With --no-wait, a new leader or lock holder can start while the lease of the old one is valid.");
        } else {
            new LeaseWaitControl(live, leader.admin(), output).printForecast();
        }
        if (options.isConfirmed) {
            String endCommand = LeaseWaitControl.endCommand(live, options.adminUrls);
            new EnsembleRestore(live, leader.admin(), !options.skipsWait, endCommand, output)
                    .run(tree, epoch, options.saveDir);
        } else {
            new SubtreePlanner(tree, live, new SubtreePlanner.Policy(true, true, false), null)
                    .plan(Objects.requireNonNull(tree.find(ZnodePaths.ROOT)), ZnodePaths.ROOT, output)
                    .printChanges(output);
        }
    }
}
