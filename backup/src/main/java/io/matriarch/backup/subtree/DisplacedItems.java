package io.matriarch.backup.subtree;

import io.matriarch.backup.subtree.PlanPolicy.Origin;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Collects the sequential znodes whose names newer znodes have taken. That happens when producers create a deleted queue again, because its
 * counter then starts at 0. Such an item gets a new number, unless an earlier run has given it one.
 *
 * <p>The limits of renumbering are in docs/reference/history.md.
 */
final class DisplacedItems {
    private final Map<String, List<Change>> byParent = new LinkedHashMap<>();

    /** For each parent, the lowest number that a renumbered item can have. Lower ones belong to items of the source. */
    private final Map<String, Long> firstNewNumber = new HashMap<>();

    private final Map<String, Numbering> numberings = new HashMap<>();
    private final PlanPolicy policy;

    /** The origin of the numbers in the names of a znode's children. Neither the tree nor the log records a create's sequential flag. */
    enum Numbering {
        /** The counter cannot have issued them. */
        CHOSEN,
        /** They count from 0 without a gap, as both an unconsumed queue and numbered shards do. */
        AMBIGUOUS,
        /** The counter can have issued them, and some are gone. */
        SEQUENTIAL
    }

    DisplacedItems(PlanPolicy policy) {
        this.policy = policy;
    }

    /** Whether the existing znode is known to be a new item of a queue, whatever its data is. */
    boolean isProduced(String path, Stat stat) {
        return numberingOf(path) == Numbering.SEQUENTIAL && originOf(path, stat) == Origin.PRODUCER;
    }

    private Origin originOf(String path, @Nullable Stat stat) {
        PlanPolicy.Recreated recreated = policy.recreated();
        return recreated == null || stat == null ? Origin.UNKNOWN : recreated.originOf(path, stat.getCzxid());
    }

    /** Whether {@code saved} is a leaf with a number. */
    static boolean isItem(SourceZnode saved) {
        return ZnodePaths.sequenceOf(saved.name()) >= 0
                && saved.role() == SourceZnode.Role.RESTORED
                && saved.children().isEmpty();
    }

    /** Examines the names of a znode's children before they are compared. */
    void noteParent(String path, SourceZnode saved) {
        List<? extends SourceZnode> children = saved.children();
        List<? extends SourceZnode> numbered = children.stream()
                .filter(child -> ZnodePaths.sequenceOf(child.name()) >= 0)
                .sorted(Comparator.comparingLong((SourceZnode child) -> ZnodePaths.sequenceOf(child.name())))
                .toList();
        long highest = -1;
        for (SourceZnode child : numbered) {
            long number = ZnodePaths.sequenceOf(child.name());
            // A counter issues each number once.
            if (number == highest || number >= saved.nextSequence()) {
                return;
            }
            highest = number;
        }
        if (!numbered.isEmpty()) {
            firstNewNumber.put(path, highest + 1);
            numberings.put(
                    path,
                    highest >= children.size() || policy.renumbers() ? Numbering.SEQUENTIAL : Numbering.AMBIGUOUS);
        }
    }

    Numbering numberingOf(String path) {
        return ZnodePaths.sequenceOf(path) < 0
                ? Numbering.CHOSEN
                : numberings.getOrDefault(ZnodePath.parentOrRoot(path), Numbering.CHOSEN);
    }

    void add(String path, SourceZnode saved) {
        byParent.computeIfAbsent(ZnodePath.parentOrRoot(path), parent -> new ArrayList<>())
                .add(Change.append(path, saved));
    }

    /** Plans the items that no sibling stands for. A sibling of unknown origin stands for an item with its prefix and data. */
    void addTo(SubtreePlan plan, LiveTree live) throws IOException, InterruptedException {
        numberings.forEach((parent, numbering) -> {
            if (numbering == Numbering.SEQUENTIAL) {
                plan.queues.add(parent);
            }
        });
        Set<String> standIns = new HashSet<>();
        for (Map.Entry<String, List<Change>> parent : byParent.entrySet()) {
            Map<List<Object>, Deque<String>> siblings = readSiblings(parent.getKey(), live);
            parent.getValue().sort(Comparator.comparing(Change::path));
            for (Change item : parent.getValue()) {
                byte[] data = item.znode().data();
                Deque<String> same = siblings.getOrDefault(
                        keyOf(item.path(), data == null ? null : Bytes.wrap(data)), new ArrayDeque<>());
                if (same.isEmpty() && plan.queues.contains(parent.getKey())) {
                    plan.appends.add(item);
                } else if (same.isEmpty()) {
                    plan.problems.add(new Problem(
                            item.path(),
                            Code.NODEEXISTS,
                            "a newer znode has this name. If these are items of a queue,"
                                    + " add --renumber. Otherwise, add --overwrite to replace its data"));
                } else {
                    standIns.add(same.remove());
                    plan.unchanged++;
                }
            }
        }
        plan.keptExtra.removeAll(standIns);
    }

    private Map<List<Object>, Deque<String>> readSiblings(String parent, LiveTree live)
            throws IOException, InterruptedException {
        long firstNew = firstNewNumber.getOrDefault(parent, 0L);
        List<String> paths =
                Objects.requireNonNullElse(live.read(parent, true), LiveZnode.UNREADABLE).children().stream()
                        .filter(name -> ZnodePaths.sequenceOf(name) >= firstNew)
                        .map(name -> ZnodePath.childOf(parent, name))
                        .toList();
        Map<List<Object>, Deque<String>> siblings = new HashMap<>();
        for (int from = 0; from < paths.size(); from += LiveTree.WINDOW) {
            live.read(paths.subList(from, Math.min(paths.size(), from + LiveTree.WINDOW)), path -> false)
                    .forEach((path, znode) -> {
                        if (originOf(path, znode.stat()) == Origin.UNKNOWN) {
                            siblings.computeIfAbsent(keyOf(path, znode.data()), key -> new ArrayDeque<>())
                                    .add(path);
                        }
                    });
        }
        return siblings;
    }

    private static List<Object> keyOf(String path, @Nullable Bytes data) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(data == null ? new byte[0] : data.toByteArray());
            return List.of(ZnodePaths.prefixOf(path), Bytes.wrap(hash));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
