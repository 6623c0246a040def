package io.matriarch.sim.world;

import static io.matriarch.sim.world.Fault.ABANDONED_CANDIDATE;
import static io.matriarch.sim.world.Fault.BLACKOUT;
import static io.matriarch.sim.world.Fault.BURST;
import static io.matriarch.sim.world.Fault.BUSY_RECONNECT;
import static io.matriarch.sim.world.Fault.BUSY_TRANSFER;
import static io.matriarch.sim.world.Fault.CHANGED_TREE;
import static io.matriarch.sim.world.Fault.CLIENT_MOVE;
import static io.matriarch.sim.world.Fault.CORRUPTION;
import static io.matriarch.sim.world.Fault.CUT_SNAPSHOT;
import static io.matriarch.sim.world.Fault.CUT_TRUNCATION;
import static io.matriarch.sim.world.Fault.DELAYS;
import static io.matriarch.sim.world.Fault.FOREIGN_HISTORY;
import static io.matriarch.sim.world.Fault.FORSAKEN_LEADER;
import static io.matriarch.sim.world.Fault.ISOLATED_LEADER;
import static io.matriarch.sim.world.Fault.KILL;
import static io.matriarch.sim.world.Fault.LAGGARD;
import static io.matriarch.sim.world.Fault.LOG_GAP;
import static io.matriarch.sim.world.Fault.LOST_DISK;
import static io.matriarch.sim.world.Fault.LOST_FILE;
import static io.matriarch.sim.world.Fault.LOST_NOTIFICATIONS;
import static io.matriarch.sim.world.Fault.PARTITION;
import static io.matriarch.sim.world.Fault.POWER_LOSS;
import static io.matriarch.sim.world.Fault.QUORUM_LOSS;
import static io.matriarch.sim.world.Fault.QUORUM_PORT;
import static io.matriarch.sim.world.Fault.SLOW_DISK;
import static io.matriarch.sim.world.Fault.STRAY_TAIL;

import io.matriarch.sim.world.WorldParts.Bias;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The theme of a focused run: one kind of ensemble and a few faults, which are repeated whenever the ensemble has recovered. A defect that
 * needs a rare sequence of events is found much sooner in such a run than among all faults.
 *
 * <p>The seed selects the focus in rotation, so any range of seeds has the same share of each. Every eighth seed has no focus, and draws
 * from all ensembles and faults.
 */
public enum Focus {
    /** Elections in which votes arrive late, or never. */
    ELECTIONS(Bias.MATRIARCH, ABANDONED_CANDIDATE, BLACKOUT, LOST_NOTIFICATIONS, DELAYS, ISOLATED_LEADER),
    /** Elected leaders that others cannot reach. */
    UNREACHABLE_LEADERS(Bias.HEARTBEATS, QUORUM_PORT),
    /** Logs that end in uncommitted proposals. */
    STRAY_TAILS(Bias.MATRIARCH, STRAY_TAIL, CUT_TRUNCATION),
    /** Servers that need a snapshot, or a DIFF from the log on disk. */
    LAGGARDS(Bias.UNLIKE, LOG_GAP, CUT_SNAPSHOT, POWER_LOSS),
    /** Leaders that are replaced without noticing it. */
    DEPOSED_LEADERS(Bias.HEARTBEATS, FORSAKEN_LEADER, ISOLATED_LEADER),
    /** Leadership transfers and broken connections with writes in flight. */
    TRANSFERS(Bias.MATRIARCH, BUSY_TRANSFER, BUSY_RECONNECT),
    /** Damaged files and foreign data directories. */
    STORAGE(Bias.OBSERVED, CORRUPTION, LOST_FILE, FOREIGN_HISTORY),
    /** Disks that are replaced by empty ones. */
    LOST_DISKS(Bias.MATRIARCH, LOST_DISK, PARTITION),
    /** Servers that start on the data of standalone servers, former members or a recovery ({@link MergeRun}). */
    MERGES(Bias.HEARTBEATS),
    /** Malformed notifications, and notifications from non-members. */
    STRANGERS(Bias.OBSERVED, Fault.STRANGERS, KILL),
    /** Reconfigurations, and notifications with other configurations. */
    MEMBERSHIP(Bias.RECONFIGURED, Fault.STRANGERS, KILL, PARTITION, BLACKOUT),
    /** Clients that move, and that send more than they read. */
    SESSIONS(Bias.SESSIONS, BURST, CLIENT_MOVE, DELAYS),
    /** Servers that enter and leave read-only mode. */
    READ_ONLY(Bias.SESSIONS, QUORUM_LOSS),
    /** Restarts in ensembles in which most servers are ZooKeeper. */
    MIXED_RESTARTS(Bias.MIXED_SESSIONS, SLOW_DISK, LAGGARD, KILL),
    /** Elections that the only Matriarch server wins. */
    MIXED_ELECTIONS(Bias.ONE_MATRIARCH, ABANDONED_CANDIDATE, STRAY_TAIL),
    /** ZooKeeper learners that join a busy Matriarch leader. */
    MIXED_LOAD(Bias.ONE_MATRIARCH, BUSY_RECONNECT, BURST),
    /** Uncommitted proposals in the log of the only ZooKeeper server. */
    MIXED_TAILS(Bias.ONE_ZOOKEEPER, STRAY_TAIL),
    /** Digest disputes, also while a voter is down or lags. */
    DISPUTES(Bias.STATIC, CHANGED_TREE, KILL, LAGGARD, PARTITION),
    /** Digest disputes that no other fault interrupts. */
    LONE_DISPUTES(Bias.STATIC, CHANGED_TREE),
    /** Digest disputes in which a ZooKeeper server takes part. */
    MIXED_DISPUTES(Bias.ONE_ZOOKEEPER, CHANGED_TREE, KILL),
    /** Pauses and delays that must not end a leadership. */
    QUIET(Bias.QUIET),
    /** Disks that hang. */
    HANGING(Bias.HANGING),
    /** Crashes of the leader under the default timeouts, where the liveness bound is tight. */
    FAILOVERS(Bias.FAILOVERS),
    /** The same with lasting slowness, mostly of handshakes. */
    SLOW_FAILOVERS(Bias.FAILOVERS),
    /** A tree that fills unequal heaps, while servers restart. */
    FULL_TREE(Bias.STATIC, KILL, CLIENT_MOVE, BURST),
    /** Slow and stalled clients that compete for the memory of one server. */
    SLOW_CLIENTS(Bias.STATIC),
    /** Followers and observers that stay slow, and then heal. */
    SLOW_MINORITY(Bias.STATIC),
    /** A slow follower that becomes necessary for the quorum. */
    SLOW_QUORUM(Bias.STATIC);

    /** The number of consecutive seeds that have each focus once. */
    private static final int ROTATION = 32;

    private static final List<Focus> OF_OVERLOAD = List.of(FULL_TREE, SLOW_CLIENTS, SLOW_MINORITY, SLOW_QUORUM);

    /** These take turns to combine their faults with small heaps: the first half in one rotation, and the second in the next. */
    private static final List<Focus> SOMETIMES_SMALL =
            List.of(LAGGARDS, SESSIONS, MEMBERSHIP, DEPOSED_LEADERS, TRANSFERS, READ_ONLY, STRAY_TAILS, LOST_DISKS);

    private final Bias bias;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable
    private final Set<Fault> faults;

    Focus(Bias bias, Fault... faults) {
        this.bias = bias;
        this.faults = Set.of(faults);
    }

    /** Returns the focus of this seed's run, or null if it has none. */
    public static @Nullable Focus of(long seed) {
        int place = Math.floorMod(seed, ROTATION);
        if (place % 4 != 0) {
            return values()[place - place / 4 - 1];
        }
        return place % 8 == 0 ? null : OF_OVERLOAD.get(place / 8);
    }

    /** Returns whether the servers of this seed's run have small heaps, which is true for a quarter of the seeds. */
    public static boolean hasSmallHeaps(long seed) {
        Focus focus = of(seed);
        int half = SOMETIMES_SMALL.size() / 2;
        int first = Math.floorMod(Math.floorDiv(seed, ROTATION), 2) * half;
        return focus != null
                && (focus.isOfOverload()
                        || SOMETIMES_SMALL.subList(first, first + half).contains(focus));
    }

    boolean isOfOverload() {
        return OF_OVERLOAD.contains(this);
    }

    /** Returns null if the caller has chosen the faults or the kind of ensemble. */
    static @Nullable Focus of(long seed, Set<Fault> allowed, Bias bias) {
        return bias == Bias.NONE && allowed.size() == Fault.values().length ? of(seed) : null;
    }

    Bias bias() {
        return bias;
    }

    Set<Fault> faults() {
        return faults;
    }
}
