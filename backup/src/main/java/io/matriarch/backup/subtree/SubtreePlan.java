package io.matriarch.backup.subtree;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The differences between a source and the running ensemble, and the writes that remove them. Parents precede their children. */
public final class SubtreePlan {
    public final List<Change> creates = new CreateList();
    public final List<Change> dataChanges = new ArrayList<>();
    public final List<Change> aclChanges = new ArrayList<>();
    public final List<Change> deletes = new ArrayList<>();

    /** The sequential znodes whose names newer znodes have taken. */
    public final List<Change> appends = new ArrayList<>();

    /** The replacements of interim ACLs, including those that an interrupted run left. */
    public final List<Change> finalAcls = new ArrayList<>();

    /** The interim ACLs that shut out present readers before a znode gets the source's data and children. */
    final List<Change> earlyAcls = new ArrayList<>();

    public final List<Counter> counters = new ArrayList<>();

    /** The counters that stay behind the source's, because of the policy. */
    public final List<Counter> skippedCounters = new ArrayList<>();

    /** The znodes with other data or another ACL that stay as they are. */
    public final List<String> keptChanged = new ArrayList<>();

    /** The same for znodes that were deleted and created again, such as a counter that has started at 0. */
    public final List<String> keptRecreated = new ArrayList<>();

    /** The same for znodes that were written after the overwrite that is undone. */
    public final List<String> keptLater = new ArrayList<>();

    /** The znodes whose children may get new numbers. */
    final Set<String> queues = new HashSet<>();

    /** The roots of the newer subtrees that stay. */
    public final List<String> keptExtra = new ArrayList<>();

    /** The paths that the caller may not read, so that it is unknown whether they exist and what they hold. */
    public final List<String> unreadable = new ArrayList<>();

    /** The znodes that clients have, or may have, created again as containers, and that cannot be replaced now. */
    public final List<String> containers = new ArrayList<>();

    public final List<Problem> problems = new ArrayList<>();

    public long unchanged;
    public long ephemerals;
    public long delivered;

    /** The number of znodes whose present state a write destroys. */
    public long overwritten;

    /**
     * A sequence counter that is behind the source's.
     *
     * @param from its value after the planned creates
     * @param to the value that it must reach
     * @param early the value to which it is advanced before the children are created
     */
    public record Counter(String path, long from, long to, long early) {
        @Override
        public String toString() {
            return path + ": from " + from + " to " + to;
        }
    }

    /** The number of steps by which the counters are behind. */
    public long counterSteps() {
        return counters.stream()
                .mapToLong(counter -> counter.to() - counter.from())
                .sum();
    }

    /** The number of writes, with one for each counter. */
    public int writes() {
        return creates.size()
                + dataChanges.size()
                + aclChanges.size()
                + deletes.size()
                + appends.size()
                + finalAcls.size()
                + earlyAcls.size()
                + counters.size();
    }
}
