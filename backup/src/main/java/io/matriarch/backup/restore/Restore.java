package io.matriarch.backup.restore;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.FreshEpoch;
import io.matriarch.backup.archive.Moment;
import io.matriarch.backup.archive.RestorePoint;
import io.matriarch.backup.archive.ServerHistory;
import io.matriarch.backup.archive.SourceConfig;
import io.matriarch.backup.archive.StoredPolicy;
import io.matriarch.backup.subtree.LiveZnode;
import io.matriarch.backup.subtree.MaskedAcls;
import io.matriarch.backup.subtree.Privacy;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Restores a past state: resolves the restore point, checks that the source fits the target, and previews or writes it. */
public final class Restore {

    private static final int OWN_SERVER_TIMEOUT_MILLIS = 1_000;
    private static final Duration MAX_BACKUP_AGE = Duration.ofDays(365);

    private final RestoreSettings settings;
    private final RestoreOutput output;

    public Restore(RestoreSettings settings, RestoreOutput output) {
        this.settings = settings;
        this.output = output;
    }

    /** Restores one subtree into a running Matriarch or ZooKeeper ensemble. */
    public void subtree(RestoreTarget ensemble, RestoreSettings.Subtree subtree)
            throws IOException, InterruptedException {
        if (settings.from() != null) {
            subtree(open(), ensemble, subtree);
            return;
        }
        try (ServerHistory history = ServerHistory.download(
                ensemble.servers(), ensemble.adminUrls(), ensemble.network().access(), output.progress())) {
            subtree(history.open(), ensemble, subtree);
        }
    }

    private Path from() {
        return Objects.requireNonNull(settings.from());
    }

    private Archive open() throws IOException {
        return Archive.open(from(), settings.logDir());
    }

    private void subtree(Archive archive, RestoreTarget ensemble, RestoreSettings.Subtree subtree)
            throws IOException, InterruptedException {
        try (LiveEnsemble live = new LiveEnsemble(ensemble)) {
            RestorePoint point = resolve(archive);
            Moment until = subtree.undoneUntil();

            String path = subtree.sourcePath();
            String target = subtree.targetPath();
            Map<String, String> quotas = new TreeMap<>();
            SubtreeSource source;
            if (until == null) {
                source = SubtreeSource.ofState(
                        archive,
                        loadChecked(archive, point, live, subtree, quotas),
                        path,
                        target,
                        live.target().commands());
            } else {
                // The scan builds a tree of its own, so this one is dropped first.
                loadChecked(archive, point, live, subtree, quotas);
                source = SubtreeSource.ofUndo(
                        archive, point.zxid(), archive.resolve(until, true).zxid(), subtree);
            }
            new SubtreeRestore(live, settings, subtree, output).run(source, path.equals(target) ? quotas : Map.of());
        }
    }

    /** Writes the whole database to a new data directory. */
    public void dataDir(Path dataDir, RestoreSettings.Database database) throws IOException, InterruptedException {
        DataDirRestore restore = new DataDirRestore(dataDir, output);
        restore.check();
        Archive archive = open();
        RestorePoint point = resolve(archive);
        DataTree tree = archive.load(point.zxid());
        warnIfUncommitted(
                point, new Network(null, OWN_SERVER_TIMEOUT_MILLIS), SourceConfig.clientAddresses(from(), false));
        keepIsolation(archive, point, tree, false);
        long epoch = newEpoch(archive, highestEpoch(archive, tree), database.epoch());
        // Later owners are not in the tree, so there is always a wait. The servers extend it to maxSessionTimeout.
        int waitMillis = database.skipsWait() ? 0 : Math.max(1, LeaseWait.requiredMillis(tree));
        RestoredTree.expireSessions(tree);
        LeaseWait.begin(tree, waitMillis);
        restore.preview(tree, epoch);
        if (settings.isConfirmed()) {
            restore.run(tree, epoch);
        }
    }

    /** Replaces the whole database of a running Matriarch ensemble. */
    public void database(RestoreTarget ensemble, RestoreSettings.Database database)
            throws IOException, InterruptedException {
        try (LiveEnsemble live = new LiveEnsemble(ensemble)) {
            Archive archive = open();
            replaceDatabase(archive, resolve(archive), live, database);
        }
    }

    /** Ends the wait for old leases that an earlier restore began, or describes it if {@code isConfirmed} is false. */
    public static void endWait(RestoreTarget ensemble, boolean isConfirmed, RestoreOutput output)
            throws IOException, InterruptedException {
        try (LiveEnsemble live = new LiveEnsemble(ensemble)) {
            AdminClient leader = new LeaderLocator(live).find().admin();
            output.enter(isConfirmed ? "The wait may have ended. Run the command again." : "Nothing was changed.");
            new LeaseWaitControl(live, leader, output).end(isConfirmed);
        }
    }

    private void replaceDatabase(
            Archive archive, RestorePoint point, LiveEnsemble live, RestoreSettings.Database database)
            throws IOException, InterruptedException {
        DataTree tree = archive.load(point.zxid());
        if (database.ignoresRateLimit()) {
            live.awaitEndOfLeaseWait(output);
        }
        Kinship kinship = checkKinship(archive, point, tree, live);
        LeaderLocator.Found leader = new LeaderLocator(live).find();
        requirePermission(leader.admin());
        long highest = highestEpoch(archive, tree);
        // An ensemble that has itself used the source's epochs knows best which epoch is next.
        boolean isSuccessor = kinship == Kinship.SAME && leader.zxid().epoch() >= highest && database.epoch() == null;
        long epoch = isSuccessor ? highest : newEpoch(archive, highest, database.epoch());
        RestoredTree.expireSessions(tree);
        output.line(
                "Without --path, this REPLACES THE WHOLE DATABASE: every write of every application after the restore point is lost.");
        output.line(
                "Replace the database at zxid " + leader.zxid() + " with one of " + tree.nodeCount()
                        + " znodes, through " + leader.admin()
                        + ". All sessions expire, and their ephemeral znodes are deleted. Versions and sequence counters go back.");
        boolean hasLivePolicy = live.tree().read(IsolationPolicy.PATH, false) != null;
        keepIsolation(archive, point, tree, hasLivePolicy);
        LiveZnode root = Objects.requireNonNullElse(live.tree().read(ZnodePaths.ROOT, false), LiveZnode.UNREADABLE);
        if (!MaskedAcls.isSame(
                root.acl(),
                TreeZnode.of(Objects.requireNonNull(tree.find(ZnodePaths.ROOT))).acl())) {
            output.warn("The restored ACL of / may differ. An undo then needs the superuser, or "
                    + (hasLivePolicy
                            ? "an administrator that the isolation policy names."
                            : "an identity that the restored ACL names."));
        }
        if (database.skipsWait()) {
            output.line(
                    "With --no-wait, a new leader or lock holder can start while the lease of the old one is valid.");
        } else {
            new LeaseWaitControl(live, leader.admin(), output).printForecast();
        }
        if (settings.isConfirmed()) {
            new EnsembleRestore(live, leader.admin(), settings, database, output).run(tree, epoch);
        } else {
            SubtreeRestore.previewDatabase(tree, live, output);
        }
    }

    /** The leader authorizes a forecast as it does a restore, so a dry run learns of a refusal too. */
    private static void requirePermission(AdminClient admin) throws IOException {
        AdminClient.Reply reply = admin.forecastWait();
        if (reply.isDenied()) {
            throw new RestoreException("Nothing was changed, because the leader would refuse this restore. "
                    + AdminClient.explained(reply));
        }
    }

    /** The leader merges the result with the ensemble's policy, which may be a new one that knows fewer revocations than the source. */
    private void keepIsolation(Archive archive, RestorePoint point, DataTree tree, boolean hasLivePolicy)
            throws IOException {
        Zxid end = archive.ranges().get(archive.ranges().size() - 1).last();
        if (archive.keepIsolation(tree, point.zxid()) && !hasLivePolicy) {
            output.line("The isolation policy does not go back: the database gets that of zxid " + end
                    + ", the end of the source.");
        }
        if (hasLivePolicy) {
            output.line(
                    "The isolation policy does not go back: a leader with matriarch.isolation keeps the current one, and adds the"
                            + " revocations and private subtrees that only the source has. An undo does not remove those.");
        } else if (tree.find(IsolationPolicy.PATH) != null) {
            output.warn(StoredPolicy.unknownAfter(end));
        }
    }

    private DataTree loadChecked(
            Archive archive,
            RestorePoint point,
            LiveEnsemble live,
            RestoreSettings.Subtree subtree,
            Map<String, String> quotas)
            throws IOException, InterruptedException {
        DataTree tree = archive.load(point.zxid());
        checkKinship(archive, point, tree, live);
        String path = subtree.sourcePath();
        new Privacy(path, tree.isolation())
                .requireKeptAt(
                        subtree.targetPath(),
                        Privacy.policyIn(live.tree().read(IsolationPolicy.PATH, false)),
                        "Restore it into the same private subtree with --to, or first make the target private for the same owners in "
                                + IsolationPolicy.PATH + ".");
        quotas.putAll(SubtreeRestore.quotasIn(tree, path));
        return tree;
    }

    private Kinship checkKinship(Archive archive, RestorePoint point, DataTree tree, LiveEnsemble live)
            throws IOException, InterruptedException {
        live.connect(output);
        Kinship kinship = Kinship.of(archive, tree, live, output);
        kinship = kinship == Kinship.UNKNOWN && (archive.isDownloaded() || hasLoggedOwnSession(archive, live))
                ? Kinship.SAME
                : kinship;
        if ((kinship == Kinship.FOREIGN || kinship == Kinship.OTHER_ID) && !settings.allowsForeign()) {
            throw new RestoreException(archive + " is from another ensemble or history than " + live + ": "
                    + (kinship == Kinship.FOREIGN
                            ? "their znodes show different pasts"
                            : "its ensemble ID is " + archive.ensemble()
                                    + ", and theirs is not. One of them may be a copy of the other, or"
                                    + " may have replaced it after a recovery")
                    + ". Check --from and --servers. To restore it nevertheless, add --allow-foreign.");
        } else if (kinship == Kinship.UNKNOWN && !settings.allowsForeign()) {
            output.warn("Nothing shows that " + archive + " is from the ensemble at " + live
                    + ". Check --from and --servers.");
        }
        warnIfUncommitted(point, live.quickNetwork(), kinship == Kinship.SAME ? live.servers() : List.of());
        return kinship;
    }

    /** Whether the source is a running server of the ensemble, which has logged this command's session since it was opened. */
    private boolean hasLoggedOwnSession(Archive archive, LiveEnsemble live) throws IOException, InterruptedException {
        long session = live.client().getSessionId();
        boolean[] isFound = {false};
        if (!archive.isBackup()) {
            open().read(
                            archive.ranges().get(archive.ranges().size() - 1).last(),
                            txn -> isFound[0] |= txn.header().clientId() == session);
        }
        return isFound[0];
    }

    /** A server of the source's ensemble that has applied a later zxid of the same epoch has applied the restore point too. */
    private void warnIfUncommitted(RestorePoint point, Network network, List<Address> servers) {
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

    private RestorePoint resolve(Archive archive) throws IOException {
        archive.onProgress(zxid -> output.progress().show(() -> "Reading " + archive + " at zxid " + zxid));
        Moment moment = archive.interpret(settings.moment());
        ZoneId zone = moment instanceof Moment.AtTime at ? at.time().getZone() : ZoneId.systemDefault();
        if (moment instanceof Moment.AtTime at) {
            output.line("Requested time: " + Moment.format(at.millis(), zone));
        }
        RestorePoint point = archive.resolve(moment, settings.includesMoment());
        output.line("Restore point: zxid " + point.zxid() + ", from " + Moment.format(point.timeMillis(), zone));
        point.warnings().forEach(output::warn);
        return point;
    }

    private static long highestEpoch(Archive archive, DataTree tree) throws IOException {
        return Math.max(archive.highestEpoch(), tree.newest().epoch());
    }

    private long newEpoch(Archive archive, long highestUsed, @Nullable Long given)
            throws IOException, InterruptedException {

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
        if (given == null && settings.isConfirmed()) {
            FreshEpoch.reserve();
        }
        return fresh.epoch();
    }
}
