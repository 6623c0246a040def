package io.matriarch.backup.subtree;

import io.matriarch.admin.report.Progress;
import io.matriarch.backup.subtree.Change.Kind;
import io.matriarch.backup.subtree.DisplacedItems.Numbering;
import io.matriarch.backup.subtree.PlanPolicy.Counters;
import io.matriarch.backup.subtree.PlanPolicy.Extras;
import io.matriarch.backup.subtree.PlanPolicy.Lifetime;
import io.matriarch.backup.subtree.SourceZnode.Role;
import io.matriarch.backup.subtree.SubtreePlan.Counter;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException.Code;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/**
 * Compares a source with the running ensemble, breadth first. Changes nothing.
 *
 * <p>The rules for a parent that a client has created again are in docs/reference/history.md.
 */
public final class SubtreePlanner {
    private static final long MAX_STEPS_WHILE_EMPTY = 10_000;

    private final LiveTree live;
    private final PlanPolicy policy;
    private final InterimAcls acls;
    private final Progress progress;
    private final SubtreePlan plan = new SubtreePlan();
    private final Deque<Pair> waiting = new ArrayDeque<>();
    private final DisplacedItems displaced;

    /** The existing znodes whose counter is behind, before the planned creates. */
    private final Map<String, Lag> lags = new LinkedHashMap<>();

    /** The znodes that cannot be deleted, because something below them stays. */
    private final Set<String> needed = new HashSet<>();

    /** A path in the running ensemble and its znode in the source; null if it has none. */
    private sealed interface Pair {
        String path();

        @Nullable
        SourceZnode saved();
    }

    private record At(String path, @Nullable SourceZnode saved) implements Pair {}

    /** Shares the parent's path with its siblings, because a whole level of the tree waits at once. */
    private record Child(String parent, SourceZnode saved) implements Pair {
        @Override
        public String path() {
            return ZnodePath.childOf(parent, saved.name());
        }
    }

    private record Lag(SourceZnode saved, long counter) {}

    public SubtreePlanner(LiveTree live, PlanPolicy policy, InterimAcls acls, Progress progress) {
        this.live = live;
        this.policy = policy;
        this.acls = acls;
        this.displaced = new DisplacedItems(policy);
        this.progress = progress;
    }

    /** Plans to write {@code root} at {@code target}, whose parent must exist. */
    public SubtreePlan plan(SourceZnode root, String target) throws IOException, InterruptedException {
        waiting.add(new At(target, root));
        long compared = 0;
        while (!waiting.isEmpty()) {
            Map<String, Pair> window = new LinkedHashMap<>();
            while (!waiting.isEmpty() && window.size() < LiveTree.WINDOW) {
                window.put(waiting.getFirst().path(), waiting.removeFirst());
            }
            Map<String, LiveZnode> found = live.read(
                    List.copyOf(window.keySet()),
                    path -> listsChildren(
                            Objects.requireNonNull(window.get(path)).saved()));
            for (Pair pair : window.values()) {
                compare(pair.path(), pair.saved(), found.get(pair.path()));
            }
            compared += window.size();
            long count = compared;
            progress.show(() -> "Compared " + count + " znodes");
        }
        plan.deletes.removeIf(change -> needed.contains(change.path()));
        displaced.addTo(plan, live);
        planCountersOfExisting();
        return plan;
    }

    private boolean listsChildren(@Nullable SourceZnode saved) {
        return saved == null
                ? policy.extras() == Extras.DELETE
                : policy.extras() != Extras.IGNORE && saved.role() == Role.RESTORED;
    }

    private void compare(String path, @Nullable SourceZnode saved, @Nullable LiveZnode now)
            throws IOException, InterruptedException {
        if (saved == null) {
            if (now != null) {
                planDelete(path, now);
            }
            return;
        } else if (now == null) {
            planSubtree(path, saved, null);
            return;
        } else if (now.isEphemeral() && policy.isByClient()) {
            planEphemeral(path, saved);
            return;
        }
        Stat stat = now.stat();
        if (saved.role() == Role.RESTORED && stat == null) {
            planUnreadable(path);
        } else if (saved.role() == Role.RESTORED && stat != null && compareContent(path, saved, now, stat)) {
            return;
        } else if (saved.role() == Role.ANCESTOR && stat != null && InterimAcls.isInterim(now.acl(), saved.acl())) {
            compareContent(path, saved, now, stat);
        }
        Set<String> extra = new TreeSet<>(now.children());
        for (Pair child : children(path, saved)) {
            extra.remove(ZnodePath.nameOf(child.path()));
            waiting.add(child);
        }
        extra.stream()
                .map(name -> ZnodePath.childOf(path, name))
                .filter(child -> !ZnodePaths.isReserved(child))
                .forEach(child -> waiting.add(new At(child, null)));
        if (stat != null
                && LiveZnode.nextSequence(stat) < saved.nextSequence()
                && (saved.role() == Role.RESTORED || hasItems(saved))) {
            lags.put(path, new Lag(saved, LiveZnode.nextSequence(stat)));
        }
    }

    private void planEphemeral(String path, SourceZnode saved) {
        if (displaced.numberingOf(path) == Numbering.SEQUENTIAL && DisplacedItems.isItem(saved)) {
            displaced.add(path, saved);
        } else {
            plan.problems.add(new Problem(
                    path,
                    Code.NODEEXISTS,
                    "an ephemeral znode has this path now; stop its owner, or choose another path"));
        }
    }

    private void planUnreadable(String path) {
        plan.unreadable.add(path);
        if (policy.overwrites() || policy.extras() == Extras.DELETE) {
            plan.problems.add(new Problem(
                    path,
                    Code.NOAUTH,
                    "no permission to read it; use the context of its owner or of an administrator, or --auth"));
        }
    }

    /** Returns whether the znode is replaced or displaced, which settles its descendants too. */
    private boolean compareContent(String path, SourceZnode saved, LiveZnode now, Stat stat)
            throws IOException, InterruptedException {
        List<ACL> acl = saved.acl();
        boolean isInterim = InterimAcls.isInterim(now.acl(), acl);
        boolean hasSameAcl = isInterim || MaskedAcls.isSame(now.acl(), acl);
        boolean hasSameData = now.hasDataOf(path, saved);
        boolean isSame = hasSameAcl && hasSameData;
        boolean isRecreated = policy.recreated() != null && stat.getCzxid() != saved.czxid();
        // Clients create a missing parent without data and with the default ACL. Filling it in destroys nothing.
        boolean isPlaceholder = now.isBlank(path)
                && (isInterim
                        || (isRecreated
                                && (hasSameAcl
                                        || (stat.getAversion() == 0 && now.acl().equals(Ids.OPEN_ACL_UNSAFE)))));
        boolean isOther =
                displaced.isProduced(path, stat) || (!hasSameData && !isPlaceholder && stat.getVersion() == 0);
        if (isRecreated && isOther && isDisplaced(path)) {
            planDisplaced(path, saved);
            return true;
        }
        boolean isLater = policy.overwrites()
                && stat.getMzxid() > policy.overwritesUpTo()
                && !(hasSameData && now.isPosition(path));
        boolean isWritten = isSame
                || isPlaceholder
                || (policy.overwrites() && !isLater && save(path, now, isInterim ? acl : now.acl()));
        if (isWritten && isRecreated && !isInterim && mustReplace(path, saved, now, stat)) {
            planSubtree(path, saved, stat);
            return true;
        }
        if (isInterim) {
            plan.finalAcls.add(Change.of(Kind.SET_ACL, path, saved, stat));
        }
        if (isSame) {
            plan.unchanged++;
        } else if (isWritten) {
            planOverwrite(path, saved, now, stat, hasSameData, hasSameAcl);
        } else if (isLater) {
            plan.keptLater.add(path);
        } else if (!policy.overwrites()) {
            (isRecreated ? plan.keptRecreated : plan.keptChanged).add(path);
        }
        return false;
    }

    /** The source's ACL takes effect first if the present one would disclose the source's data or the names of its children. */
    private void planOverwrite(
            String path, SourceZnode saved, LiveZnode now, Stat stat, boolean hasSameData, boolean hasSameAcl)
            throws IOException, InterruptedException {
        boolean discloses = !hasSameAcl
                && policy.isByClient()
                && (!hasSameData || !saved.children().isEmpty())
                && InterimAcls.hasMoreReaders(now.acl(), saved.acl());
        int aversion = stat.getAversion();
        if (discloses) {
            List<ACL> interim = acls.interim(saved.acl());
            if (interim == null) {
                throw lockedOut(path, "writing it");
            }
            plan.earlyAcls.add(new Change(Kind.SET_ACL, path, saved, interim, aversion++, stat.getCzxid()));
        }
        if (!hasSameData) {
            plan.dataChanges.add(Change.of(Kind.SET_DATA, path, saved, stat));
        }
        if (!hasSameAcl) {
            plan.aclChanges.add(new Change(Kind.SET_ACL, path, saved, null, aversion, stat.getCzxid()));
        }
    }

    private static SubtreeException lockedOut(String path, String action) {
        return new SubtreeException(
                Code.NOAUTH,
                "The ACL of " + path + " would keep an anonymous client from " + action + ". Add"
                        + " --auth digest:FILE. Any USER:PASSWORD works: that identity has access only until the command is complete.");
    }

    /** Whether another znode at this path is an unrelated item. Only a restore of a whole state with --overwrite may destroy one. */
    private boolean isDisplaced(String path) {
        return switch (displaced.numberingOf(path)) {
            case CHOSEN -> false;
            case AMBIGUOUS -> !policy.overwrites();
            case SEQUENTIAL -> !policy.overwrites() || policy.extras() == Extras.IGNORE;
        };
    }

    private void planDisplaced(String path, SourceZnode saved) {
        if (DisplacedItems.isItem(saved)) {
            displaced.add(path, saved);
        } else {
            plan.problems.add(new Problem(
                    path,
                    Code.NODEEXISTS,
                    "a newer sequential znode has this name, so neither it nor its children are"
                            + " restored; repeat the command with it as --path, and with another path as --to"));
        }
    }

    /** Whether to replace a znode that the servers might delete. Reports one that cannot be replaced, because it has children. */
    private boolean mustReplace(String path, SourceZnode saved, LiveZnode now, Stat stat) throws IOException {
        Lifetime lifetime = Objects.requireNonNull(policy.recreated()).lifetimeOf(path, stat.getCzxid());
        boolean isSuspect = lifetime == Lifetime.TEMPORARY
                || (lifetime == Lifetime.UNKNOWN && now.isBlank(path) && QueuePositions.hasOtherData(path, saved));
        if (!isSuspect || saved.mode() != CreateMode.PERSISTENT || path.equals(ZnodePaths.ROOT)) {
            return false;
        } else if (stat.getNumChildren() == 0) {
            return true;
        }
        if (lifetime == Lifetime.TEMPORARY && QueuePositions.hasOtherData(path, saved) && !hasLastingChild(saved)) {
            plan.problems.add(
                    new Problem(
                            path,
                            Code.NOTEMPTY,
                            "a client has created it again as a container or TTL znode, so the servers"
                                    + " will delete it and its data when it has no children; stop the clients that use it, and run the command again"));
        } else {
            plan.containers.add(path);
        }
        return false;
    }

    private static boolean hasLastingChild(SourceZnode saved) {
        return saved.children().stream()
                .anyMatch(child -> child.role() != Role.EPHEMERAL
                        && child.mode() == CreateMode.PERSISTENT
                        && !DisplacedItems.isItem(child));
    }

    /** Adds the znode to the copy. Returns false if the copy could not bring it back. */
    private boolean save(String path, LiveZnode now, List<ACL> acl) throws IOException {
        PlanPolicy.Copy copy = policy.copy();
        if (copy != null && MaskedAcls.isMasked(acl)) {
            plan.problems.add(new Problem(
                    path,
                    Code.NOAUTH,
                    "its ACL cannot be saved without the ADMIN permission; use --auth with an identity that has it"));
            return false;
        } else if (copy != null) {
            Bytes data = now.data();
            copy.save(SavedZnode.persistent(path, data == null ? null : data.toByteArray(), acl));
        }
        plan.overwritten++;
        return true;
    }

    private void planDelete(String path, LiveZnode now) throws IOException {
        Stat stat = now.stat();
        if (now.isEphemeral() && policy.isByClient()) {
            keepAncestors(path);
        } else if (policy.extras() != Extras.DELETE) {
            plan.keptExtra.add(path);
        } else if (stat == null) {
            plan.problems.add(new Problem(
                    path, Code.NOAUTH, "no permission to read it, so it cannot be saved and deleted; see --auth"));
            keepAncestors(path);
        } else if (save(path, now, now.acl())) {
            plan.deletes.add(Change.of(Kind.DELETE, path, null, stat));
            now.children().stream().sorted().forEach(name -> waiting.add(new At(ZnodePath.childOf(path, name), null)));
        } else {
            keepAncestors(path);
        }
    }

    private void keepAncestors(String path) {
        String ancestor = ZnodePath.parentOrRoot(path);
        while (needed.add(ancestor)) {
            ancestor = ZnodePath.parentOrRoot(ancestor);
        }
    }

    /** Plans a subtree that does not exist, or whose root is {@code replaced}, without reading from the ensemble. */
    private void planSubtree(String root, SourceZnode savedRoot, @Nullable Stat replaced)
            throws IOException, InterruptedException {
        Deque<Pair> missing = new ArrayDeque<>(List.of(new At(root, savedRoot)));
        for (Stat stat = replaced; !missing.isEmpty(); stat = null) {
            Pair pair = missing.removeFirst();
            SourceZnode saved = Objects.requireNonNull(pair.saved());
            if (saved.role() == Role.REQUIRED) {
                throw new SubtreeException(
                        Code.NONODE,
                        "Node does not exist: " + pair.path() + "; create it before "
                                + ZnodePath.childOf(
                                        pair.path(), saved.children().get(0).name()));
            }
            String path = pair.path();
            List<Pair> children = children(path, saved);
            planCreate(path, saved, children.size(), stat);
            missing.addAll(children);
        }
    }

    private void planCreate(String path, SourceZnode saved, int children, @Nullable Stat replaced)
            throws IOException, InterruptedException {
        long next = Math.max(saved.nextSequence(), replaced == null ? 0 : LiveZnode.nextSequence(replaced));
        boolean advances = planCounter(path, saved, 0, children, next);
        List<ACL> acl = saved.acl();
        boolean isLocked = children > 0 && !acls.grants(acl, Perms.CREATE);
        List<ACL> interim =
                policy.isByClient() && (isLocked || (advances && !acls.grants(acl, CounterAdvancer.PERMISSIONS)))
                        ? acls.interim(acl)
                        : null;
        if (isLocked && interim == null && policy.isByClient()) {
            throw lockedOut(path, "creating its children");
        }
        plan.creates.add(new Change(
                Kind.CREATE,
                path,
                saved,
                interim,
                replaced == null ? 0 : replaced.getVersion(),
                replaced == null ? 0 : replaced.getCzxid()));
        if (interim != null) {
            plan.finalAcls.add(new Change(Kind.SET_ACL, path, saved, null, 0, 0));
        }
    }

    private void planCountersOfExisting() {
        Map<String, Long> added = new HashMap<>();
        for (Change create : plan.creates) {
            String parent = ZnodePath.parentOrRoot(create.path());
            if (lags.containsKey(parent)) {
                added.merge(parent, 1L, Long::sum);
            }
        }
        lags.forEach((path, lag) -> planCounter(
                path,
                lag.saved(),
                lag.counter(),
                added.getOrDefault(path, 0L),
                lag.saved().nextSequence()));
    }

    /** Returns whether the counter is advanced. That of an empty container would start again when the servers delete it. */
    private boolean planCounter(String path, SourceZnode saved, long current, long creates, long next) {
        if (current + creates >= next || !policy.isByClient()) {
            return false;
        } else if (saved.role() != Role.REQUIRED
                && saved.mode().isContainer()
                && saved.children().stream().allMatch(child -> child.role() == Role.EPHEMERAL)) {
            return false;
        }
        // The counter comes first, so that producers neither meet a restored name nor overtake a restored item. It may
        // take so long,
        // though, that the servers would delete an empty container.
        boolean mayVanish = saved.role() != Role.REQUIRED
                && saved.mode() != CreateMode.PERSISTENT
                && next - current > MAX_STEPS_WHILE_EMPTY;
        Counter counter =
                new Counter(path, current + creates, next, mayVanish ? 0 : hasItems(saved) ? next : next - creates);
        boolean advances = switch (policy.counters()) {
            case ALL -> true;
            case AUTO -> counter.to() - counter.from() <= Counters.MAX_STEPS || hasItems(saved);
            case NONE -> false;
        };
        (advances ? plan.counters : plan.skippedCounters).add(counter);
        return advances;
    }

    /** Whether a child that is written has a number that the znode has issued. */
    private static boolean hasItems(SourceZnode saved) {
        return saved.children().stream().anyMatch(child -> {
            long number = ZnodePaths.sequenceOf(child.name());
            return child.role() != Role.EPHEMERAL && number >= 0 && number < saved.nextSequence();
        });
    }

    /** Returns the children that can be written, and counts the ephemeral ones. */
    private List<Pair> children(String path, SourceZnode saved) {
        if (policy.recreated() != null) {
            displaced.noteParent(path, saved);
        }
        List<Pair> children = new ArrayList<>();
        for (SourceZnode child : saved.children()) {
            if (child.role() == Role.EPHEMERAL) {
                plan.ephemerals++;
            } else if (child.role() == Role.DELIVERED) {
                plan.delivered++;
            } else if (policy.extras() == Extras.IGNORE
                    || !ZnodePaths.isReserved(ZnodePath.childOf(path, child.name()))) {
                children.add(new Child(path, child));
            }
        }
        return children;
    }
}
