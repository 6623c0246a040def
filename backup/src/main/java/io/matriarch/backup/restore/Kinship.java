package io.matriarch.backup.restore;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.ArchiveException;
import io.matriarch.backup.archive.Moment;
import io.matriarch.backup.subtree.EnsembleIdQuery;
import io.matriarch.backup.subtree.LiveZnode;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.RestoredTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ZnodePath;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.zookeeper.data.Stat;

/**
 * The evidence on whether a saved tree is from the history of the running ensemble.
 *
 * <p>Ensemble IDs decide it. Without two IDs, the top-level znodes are compared. The limits are in docs/reference/restore.md.
 */
enum Kinship {
    /** The ensemble ID is the same, or the source knows one of the top-level znodes. */
    SAME,
    /** The ensemble has no data, or nothing shows where its data is from. */
    UNKNOWN,
    /** The znodes or the restore marker show another history. */
    FOREIGN,
    /** The ensemble IDs differ. A copy has the same znodes as its source, so nothing else counts then. */
    OTHER_ID;

    private static final long MAX_ELECTIONS = 100_000;

    /** Allows for the clocks of different leaders. */
    private static final long CLOCK_SKEW_MILLIS = 60_000;

    /** Compares the ensemble IDs, which only Matriarch servers have, and the top-level znodes. */
    static Kinship of(Archive archive, DataTree saved, LiveEnsemble live, RestoreOutput output)
            throws IOException, InterruptedException {
        EnsembleId savedId = archive.ensemble();
        live.synced();
        EnsembleId liveId = idOf(live, savedId.isKnown() ? output::warn : warning -> {});
        if (savedId.conflictsWith(liveId) && !savedId.isRelatedTo(liveId)) {
            return OTHER_ID;
        } else if (!archive.isBackup() && isAhead(saved, live)) {
            return FOREIGN;
        } else if (savedId.isKnown() && savedId.equals(liveId)) {
            return SAME;
        }
        // No history loses the marker of a restore, except through a later one.
        Zxid marker = RestoredTree.marker(saved);
        Stat reserved = live.tree().stats(List.of(ZnodePaths.RESERVED)).get(ZnodePaths.RESERVED);
        if (marker.isOfRestored() && reserved != null && reserved.getMzxid() < marker.value()) {
            return FOREIGN;
        }
        // Only a restore or recovery that creates another ID takes its epoch from the clock.
        Zxid liveMarker = new Zxid(reserved == null ? 0 : reserved.getMzxid());
        if (savedId.isKnown()
                && !liveId.isKnown()
                && liveMarker.isOfRestored()
                && liveMarker.epoch() > archive.highestEpoch() + MAX_ELECTIONS) {
            return OTHER_ID;
        }
        LiveZnode root = Objects.requireNonNullElse(live.tree().read(ZnodePaths.ROOT, true), LiveZnode.UNREADABLE);
        List<String> paths = root.children().stream()
                .map(name -> ZnodePath.childOf(ZnodePaths.ROOT, name))
                .filter(path -> !ZnodePaths.isReserved(path))
                .toList();
        long savedMillis = newestMillis(saved);
        boolean isForeign = false;
        Map<String, Stat> tops = live.tree().stats(paths);
        for (Map.Entry<String, Stat> top : tops.entrySet()) {
            Stat stat = top.getValue();
            Znode znode = saved.find(top.getKey());
            if (znode != null && znode.czxid() == stat.getCzxid() && znode.ctime() == stat.getCtime()) {
                return SAME;
            }
            // In one history, a znode that is older than the saved tree and still exists is part of that tree.
            isForeign |=
                    stat.getCzxid() <= saved.lastApplied().value() || stat.getCtime() < savedMillis - CLOCK_SKEW_MILLIS;
        }
        Stat oldest = tops.values().stream()
                .min(Comparator.comparingLong(Stat::getCzxid))
                .orElse(null);
        if (isForeign || oldest == null) {
            return isForeign ? FOREIGN : UNKNOWN;
        }
        return byCreation(archive, oldest);
    }

    /** Looks up the transaction that created a live znode, if the source reaches that far. */
    private static Kinship byCreation(Archive archive, Stat stat) throws IOException {
        Zxid czxid = new Zxid(stat.getCzxid());
        if (archive.ranges().stream().noneMatch(range -> range.contains(czxid) && czxid.isAfter(range.first()))) {
            return UNKNOWN;
        }
        try {
            return archive.resolve(new Moment.AtZxid(czxid), true).timeMillis() == stat.getCtime() ? SAME : FOREIGN;
        } catch (ArchiveException noSuchTransaction) {
            return FOREIGN;
        }
    }

    /** Returns a lower bound for the time of the saved state. */
    private static long newestMillis(DataTree saved) {
        return Objects.requireNonNull(saved.find(ZnodePaths.ROOT)).childNames().stream()
                .mapToLong(name -> Objects.requireNonNull(saved.find(ZnodePaths.ROOT + name))
                        .mtime())
                .max()
                .orElse(0);
    }

    /** A copy of a data directory keeps its ID, but a server that runs on it begins an epoch that the original has not reached. */
    private static boolean isAhead(DataTree saved, LiveEnsemble live) {
        return !saved.lastApplied().isOfRestored()
                && live.lastZxid()
                        .filter(zxid -> zxid.epoch() < saved.lastApplied().epoch())
                        .isPresent();
    }

    private static EnsembleId idOf(LiveEnsemble live, Consumer<String> warnings) {
        return EnsembleIdQuery.send(
                live.quickNetwork(),
                live.servers(),
                () -> warnings.accept("The ensemble IDs cannot be compared: " + live
                        + " runs ZooKeeper, or 'peer' is not in its 4lw.commands.whitelist."));
    }
}
