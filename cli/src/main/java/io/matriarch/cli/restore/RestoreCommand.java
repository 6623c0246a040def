package io.matriarch.cli.restore;

import io.matriarch.cli.archive.Archive;
import io.matriarch.cli.archive.ArchiveException;
import io.matriarch.cli.archive.ConfigArgument;
import io.matriarch.cli.archive.FreshEpoch;
import io.matriarch.cli.archive.Moment;
import io.matriarch.cli.archive.RestorePoint;
import io.matriarch.cli.contact.Address;
import io.matriarch.cli.contact.LimitHints;
import io.matriarch.cli.contact.Network;
import io.matriarch.cli.subtree.LiveZnode;
import io.matriarch.cli.subtree.MaskedAcls;
import io.matriarch.cli.subtree.SubtreeException;
import io.matriarch.cli.subtree.ZnodePaths;
import io.matriarch.cli.terminal.AnsiStyle;
import io.matriarch.cli.terminal.InterruptNotice;
import io.matriarch.cli.terminal.ProgressLine;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.RestoredTree;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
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
                    + " after an interruption. It advances sequence counters, but cannot restore stat fields. 'matriarch history' prints"
                    + " the command that undoes a deletion.%n",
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
    private static final String EXTRA_BUFFER = "zookeeper.jute.maxbuffer.extrasize";

    private static final int OWN_SERVER_TIMEOUT_MILLIS = 1_000;
    private static final Duration MAX_BACKUP_AGE = Duration.ofDays(365);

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
        if (System.getProperty(EXTRA_BUFFER) == null) {
            // The client rejects larger data in a response, although the servers may have a higher jute.maxbuffer.
            System.setProperty(EXTRA_BUFFER, Integer.toString(Network.MAX_LENGTH_BYTES));
        }
        options.validate();
        PrintWriter err = spec.commandLine().getErr();
        InterruptNotice notice = new InterruptNotice("matriarch restore", err);
        RestoreOutput output = new RestoreOutput(
                spec.commandLine().getOut(), new ProgressLine(err, AnsiStyle.isTerminal()), notice, options.isVerbose);
        String problem;
        try (notice) {
            if (options.endsWait) {
                endWait(output);
            } else if (options.dataDir != null) {
                restoreDataDir(options.dataDir, output);
            } else {
                restoreOnline(output);
            }
            if (!options.isConfirmed) {
                boolean replacesAll = !options.isSubtree() && options.dataDir == null;
                output.line("Dry run: nothing was changed. Add --yes to "
                        + (options.endsWait
                                ? "end a wait."
                                : replacesAll ? "REPLACE THE WHOLE DATABASE." : "restore."));
            }
            return ExitCode.OK;
        } catch (RestoreException | ArchiveException | SubtreeException e) {
            problem = e.getMessage();
        } catch (IOException e) {
            // The message of a file system error is often just a path.
            problem = (e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()))
                            .replaceFirst("\\.?$", ". ")
                    + notice.state();
        } catch (OutOfMemoryError e) {
            problem = LimitHints.outOfMemory() + "\n" + notice.state();
        }
        output.endProgress();
        err.println("matriarch restore: " + problem);
        return ExitCode.SOFTWARE;
    }

    private void endWait(RestoreOutput output) throws IOException, InterruptedException {
        try (LiveEnsemble live = options.ensemble()) {
            AdminClient leader = new LeaderLocator(live).find(options.adminUrls).admin();
            output.enter(
                    options.isConfirmed ? "The wait may have ended. Run the command again." : "Nothing was changed.");
            new LeaseWaitControl(live, leader, output).end(options.isConfirmed);
        }
    }

    private void restoreDataDir(Path dataDir, RestoreOutput output) throws IOException, InterruptedException {
        DataDirRestore restore = new DataDirRestore(dataDir, output);
        restore.check();
        Archive archive = Archive.open(options.from, options.logDir);
        RestorePoint point = resolve(archive, output);
        DataTree tree = archive.load(point.zxid());
        warnIfUncommitted(
                point,
                new Network(null, OWN_SERVER_TIMEOUT_MILLIS),
                ConfigArgument.clientAddresses(options.from),
                output);
        long epoch = newEpoch(archive, highestEpoch(archive, tree), output);
        int waitMillis = options.skipsWait ? 0 : LeaseWait.requiredMillis(tree);
        RestoredTree.expireSessions(tree);
        LeaseWait.begin(tree, waitMillis);
        restore.preview(tree, epoch);
        if (options.isConfirmed) {
            restore.run(tree, epoch);
        }
    }

    private void restoreOnline(RestoreOutput output) throws IOException, InterruptedException {
        try (LiveEnsemble live = options.ensemble()) {
            Archive archive = Archive.open(options.from, options.logDir);
            RestorePoint point = resolve(archive, output);
            Moment until = options.undoneUntil();
            if (!options.isSubtree()) {
                restoreEnsemble(archive, point, live, output);
                return;
            }
            String path = options.sourcePath();
            String target = options.targetPath();
            Map<String, String> quotas = new TreeMap<>();
            SubtreeSource source;
            if (until == null) {
                source =
                        SubtreeSource.ofState(archive, loadChecked(archive, point, live, quotas, output), path, target);
            } else {
                // The scan builds a tree of its own, so this one is dropped first.
                loadChecked(archive, point, live, quotas, output);
                source = SubtreeSource.ofUndo(
                        archive,
                        point.zxid(),
                        archive.resolve(until, true).zxid(),
                        options.undoesDeletes(),
                        path,
                        target);
            }
            new SubtreeRestore(live, options, output).run(source, path.equals(target) ? quotas : Map.of());
        }
    }

    private DataTree loadChecked(
            Archive archive, RestorePoint point, LiveEnsemble live, Map<String, String> quotas, RestoreOutput output)
            throws IOException, InterruptedException {
        DataTree tree = archive.load(point.zxid());
        checkKinship(archive, point, tree, live, output);
        quotas.putAll(SubtreeRestore.quotasIn(tree, options.sourcePath()));
        return tree;
    }

    private Kinship checkKinship(
            Archive archive, RestorePoint point, DataTree tree, LiveEnsemble live, RestoreOutput output)
            throws IOException, InterruptedException {
        live.connect(output);
        Kinship kinship = Kinship.of(archive, tree, live, output);
        kinship = kinship == Kinship.UNKNOWN && hasLoggedOwnSession(archive, live) ? Kinship.SAME : kinship;
        if ((kinship == Kinship.FOREIGN || kinship == Kinship.OTHER_ID) && !options.allowsForeign) {
            throw new RestoreException(archive + " is from another ensemble or history than " + live + ": "
                    + (kinship == Kinship.FOREIGN
                            ? "their znodes show different pasts"
                            : "its ensemble ID is " + archive.ensemble()
                                    + ", and theirs is not. One of them may be a copy of the other, or"
                                    + " may have replaced it after a recovery")
                    + ". Check --from and --servers. To restore it nevertheless, add --allow-foreign.");
        } else if (kinship == Kinship.UNKNOWN && !options.allowsForeign) {
            output.warn("Nothing shows that " + archive + " is from the ensemble at " + live
                    + ". Check --from and --servers.");
        }
        warnIfUncommitted(point, live.quickNetwork(), kinship == Kinship.SAME ? live.servers() : List.of(), output);
        return kinship;
    }

    /** Whether the source is a running server of the ensemble, which has logged this command's session since it was opened. */
    private boolean hasLoggedOwnSession(Archive archive, LiveEnsemble live) throws IOException, InterruptedException {
        long session = live.client().getSessionId();
        boolean[] isFound = {false};
        if (!archive.isBackup()) {
            Archive.open(options.from, options.logDir)
                    .read(
                            archive.ranges().get(archive.ranges().size() - 1).last(),
                            txn -> isFound[0] |= txn.header().clientId() == session);
        }
        return isFound[0];
    }

    /** A server of the source's ensemble that has applied a later zxid of the same epoch has applied the restore point too. */
    private static void warnIfUncommitted(
            RestorePoint point, Network network, List<Address> servers, RestoreOutput output) {
        if (!point.mayBeUncommitted()
                || LiveEnsemble.lastZxid(network, servers)
                        .filter(applied -> applied.epoch() == point.zxid().epoch()
                                && !point.zxid().isAfter(applied))
                        .isPresent()) {
            return;
        }
        output.warn(point.zxid()
                + " is near the end of this server's log, and no running server confirms it. If the server stopped or lost"
                + " its leader there, its last transactions may never have been committed.");
    }

    private RestorePoint resolve(Archive archive, RestoreOutput output) throws IOException {
        archive.onProgress(zxid -> output.progress(() -> "Reading " + archive + " at zxid " + zxid));
        Moment moment = archive.interpret(options.moment());
        ZoneId zone = moment instanceof Moment.AtTime at ? at.time().getZone() : ZoneId.systemDefault();
        if (moment instanceof Moment.AtTime at) {
            output.line("Requested time: " + Moment.format(at.millis(), zone));
        }
        RestorePoint point = archive.resolve(moment, options.includesMoment());
        output.line("Restore point: zxid " + point.zxid() + ", from " + Moment.format(point.timeMillis(), zone));
        point.warnings().forEach(output::warn);
        return point;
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
                : FreshEpoch.after(highestUsed, Instant.ofEpochMilli(lastMillis), MAX_BACKUP_AGE, Instant.now());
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

    private void restoreEnsemble(Archive archive, RestorePoint point, LiveEnsemble live, RestoreOutput output)
            throws IOException, InterruptedException {
        DataTree tree = archive.load(point.zxid());
        if (options.ignoresRateLimit) {
            live.awaitEndOfLeaseWait(output);
        }
        Kinship kinship = checkKinship(archive, point, tree, live, output);
        LeaderLocator.Found leader = new LeaderLocator(live).find(options.adminUrls);
        long highest = highestEpoch(archive, tree);
        // An ensemble that has itself used the source's epochs knows best which epoch is next.
        boolean isSuccessor = kinship == Kinship.SAME && leader.zxid().epoch() >= highest && options.epoch == null;
        long epoch = isSuccessor ? highest : newEpoch(archive, highest, output);
        RestoredTree.expireSessions(tree);
        output.line(
                "Without --path, this REPLACES THE WHOLE DATABASE: every write of every application after the restore point is lost.");
        output.line(
                "Replace the database at zxid " + leader.zxid() + " with one of " + tree.nodeCount()
                        + " znodes, through " + leader.admin()
                        + ". All sessions expire, and their ephemeral znodes are deleted. Versions and sequence counters go back.");
        LiveZnode root = Objects.requireNonNullElse(live.tree().read(ZnodePaths.ROOT, false), LiveZnode.UNREADABLE);
        if (!MaskedAcls.isSame(
                root.acl(),
                TreeZnode.of(Objects.requireNonNull(tree.find(ZnodePaths.ROOT))).acl())) {
            output.warn(
                    "The restored ACL of / may differ. An undo then needs the superuser, or an identity that the restored ACL names.");
        }
        if (options.skipsWait) {
            output.line(
                    "With --no-wait, a new leader or lock holder can start while the lease of the old one is valid.");
        } else {
            new LeaseWaitControl(live, leader.admin(), output).printForecast();
        }
        if (options.isConfirmed) {
            new EnsembleRestore(live, leader.admin(), options, output).run(tree, epoch);
        } else {
            SubtreeRestore.previewDatabase(tree, live, output);
        }
    }
}
