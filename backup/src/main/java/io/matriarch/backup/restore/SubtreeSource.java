package io.matriarch.backup.restore;

import io.matriarch.admin.report.SuggestedCommands;
import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.subtree.PlanPolicy;
import io.matriarch.backup.subtree.SourceZnode;
import io.matriarch.backup.subtree.SparseTree;
import io.matriarch.backup.subtree.ZnodePaths;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.Znode;
import io.matriarch.server.history.ZnodeChange;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The znodes that a subtree restore writes.
 *
 * @param at the path in the ensemble at which {@code root} is written
 * @param later what the log says about znodes that clients have created again
 * @param missed the znodes that were written during the deletion that follows the restore point, and are not restored
 * @param overwritesUpTo the highest mzxid of a znode that may be overwritten
 */
record SubtreeSource(
        SourceZnode root, String at, PlanPolicy.Recreated later, List<String> missed, long overwritesUpTo) {
    /** Selects the subtree at {@code path} as {@code tree} has it. */
    static SubtreeSource ofState(Archive archive, DataTree tree, String path, String target, SuggestedCommands commands)
            throws IOException {
        Znode znode = tree.find(path);
        if (znode == null) {
            throw new RestoreException(
                    path + " did not exist at zxid " + tree.lastApplied() + ". To find when it existed, run: "
                            + commands.line(
                                    archive.isDownloaded()
                                            ? List.of("history", path)
                                            : List.of("history", path, "--from", archive.toString())));
        } else if (znode.ephemeralOwner() != 0) {
            throw new RestoreException(path + " was an ephemeral znode. Only its owner can create it again.");
        } else if (!target.equals(path)) {
            return moved(TreeZnode.of(znode), target);
        }
        Map<Znode, Long> sequences = new HashMap<>();
        LaterHistory later = new LaterHistory(
                archive,
                tree.lastApplied(),
                path,
                other -> (ZnodeChange.isWithin(other, path) || ZnodeChange.isWithin(path, other))
                        && tree.find(other) != null,
                (parent, counter) -> sequences.merge(Objects.requireNonNull(tree.find(parent)), counter, Math::max));
        return new SubtreeSource(
                TreeZnode.leadingTo(tree, path, sequences),
                ZnodePaths.ROOT,
                later,
                later.writtenDuringDeletion(),
                Long.MAX_VALUE);
    }

    /** Selects the znodes that the given sessions deleted or overwrote after {@code point} until {@code last}. */
    static SubtreeSource ofUndo(Archive archive, Zxid point, Zxid last, RestoreSettings.Subtree subtree)
            throws IOException {
        String path = subtree.sourcePath();
        String target = subtree.targetPath();
        SparseTree found = UndoScan.read(archive, point, last, path, subtree.undoesDeletes(), subtree.moreSessions());
        if (!target.equals(path)) {
            return moved(found.at(path), target);
        }
        LaterHistory later = new LaterHistory(
                archive,
                point,
                path,
                other -> found.find(other) != null,
                (parent, counter) -> found.at(parent).raiseSequence(counter));
        if (!subtree.undoesDeletes()) {
            return new SubtreeSource(found.at(ZnodePaths.ROOT), ZnodePaths.ROOT, later, List.of(), last.value());
        }
        EarlierRuns runs = new EarlierRuns(found);
        archive.read(last, runs::take);
        runs.markDelivered();
        return new SubtreeSource(
                found.at(ZnodePaths.ROOT), ZnodePaths.ROOT, new AfterDeletion(later, runs), List.of(), Long.MAX_VALUE);
    }

    private record AfterDeletion(LaterHistory later, EarlierRuns runs) implements PlanPolicy.Recreated {
        @Override
        public PlanPolicy.Lifetime lifetimeOf(String path, long czxid) {
            return later.lifetimeOf(path, czxid);
        }

        @Override
        public PlanPolicy.Origin originOf(String path, long czxid) {
            return runs.originOf(path, czxid);
        }
    }

    private static SubtreeSource moved(SourceZnode root, String target) {
        return new SubtreeSource(root, target, (path, czxid) -> PlanPolicy.Lifetime.UNKNOWN, List.of(), Long.MAX_VALUE);
    }
}
