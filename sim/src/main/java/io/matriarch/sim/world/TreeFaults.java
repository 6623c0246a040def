package io.matriarch.sim.world;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.sim.check.DigestChecks;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Zxid;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Silently changes the tree of one Matriarch server, which leads to a digest dispute (DISK-R17). It does so only in runs in which no disk
 * is damaged, so that the other servers are a healthy quorum.
 */
final class TreeFaults {
    /** The faults that cost a second server its vote. */
    private static final Set<Fault> OF_STORAGE =
            Set.of(Fault.LOST_DISK, Fault.CORRUPTION, Fault.LOST_FILE, Fault.FOREIGN_HISTORY);

    private static final long MILLI = 1_000_000;
    private static final long POLL_NANOS = MILLI / 4;

    private final World world;
    private final RandomSource random;
    private @Nullable SimHost victim;
    private boolean isBegun;
    private boolean isEnded;

    TreeFaults(World world, RandomSource random) {
        this.world = world;
        this.random = random;
    }

    /** The faults of this class that the run cannot have. */
    Set<Fault> unsupported() {
        return isPossible() ? Set.of() : Set.of(Fault.CHANGED_TREE);
    }

    void end() {
        isEnded = true;
    }

    private boolean isPossible() {
        WorldPlan plan = world.plan();
        return plan.course() == WorldPlan.Course.USUAL
                && Collections.disjoint(plan.faults(), OF_STORAGE)
                && world.parts().algorithm() == ElectionAlgorithm.FAST
                && plan.voters() >= 3
                && plan.weights().isEmpty()
                && !plan.isReconfigurable()
                // An observer behind a ZooKeeper observer master does not know who wrote a digest.
                && (plan.apache().isEmpty() || !plan.observing().isServed());
    }

    /** Changes a tree, once per run. */
    void inject() {
        // A voter that has never been synchronized cannot break a tie, and may not vote (ZAB-21).
        // A provisional copy gives it an epoch, but no vote.
        boolean isFormed = IntStream.rangeClosed(1, world.plan().voters())
                .allMatch(sid -> world.observed().epochOf(sid) > 0
                        && !world.hosts().get(sid - 1).serverChecks().holdsCopy());
        if (isBegun || !isFormed) {
            return;
        }
        isBegun = true;
        List<SimHost> serving = world.hosts().stream()
                .filter(host ->
                        host.isMatriarch() && host.isUp() && host.server().isServing())
                .toList();
        if (!serving.isEmpty() && random.hits(0.25)) {
            change(random.pick(serving));
            return;
        }
        // A tree that changes before its server leads yields wrong digests that are consistent with it.
        SimHost leader = world.leader();
        if (leader != null) {
            // If only a bare quorum remains, the dispute must wait for a voter that has not seen the digest.
            int absent = random.hits(0.7) ? (world.plan().voters() - 1) / 2 : 1;
            Stream<SimHost> followers = serving.stream()
                    .filter(host -> host != leader && host.sid() <= world.plan().voters());
            Stream.concat(Stream.of(leader), followers)
                    .limit(absent)
                    .forEach(host -> host.killFor(random.between(5, random.hits(0.7) ? 2_000 : 6_000) * MILLI));
        }
        changeNextLeader();
    }

    private void changeNextLeader() {
        SimHost leader = world.leader();
        if (leader != null && !leader.isMatriarch()) {
            isBegun = false; // try again with the next fault
            return;
        }
        for (SimHost host : world.hosts()) {
            if (!isEnded && host.isMatriarch() && host.isUp() && host.server().isNearlyLeader()) {
                change(host);
                return;
            }
        }
        if (!isEnded) {
            world.heap().after(POLL_NANOS, this::changeNextLeader);
        }
    }

    private void change(SimHost host) {
        victim = host;
        world.trace().note(world.heap().nowNanos(), "world", "the tree of server " + host.sid() + " changes");
        world.tally().injected(Fault.CHANGED_TREE);
        Zxid last = host.server().tree().lastApplied();
        for (SimHost each : world.hosts()) {
            each.serverChecks().digests().treesMayDiffer(last, epoch -> each.isMatriarch() && isLedByMatriarch(epoch));
        }
        // Its files cannot reproduce a tree that it has verified against the digests of a copy.
        host.serverChecks().filesDamaged();
        DigestChecks.change(host.server().tree());
    }

    private boolean isLedByMatriarch(long epoch) {
        Integer leader = world.hosts().get(0).serverChecks().leaderOf(epoch);
        return leader != null && world.hosts().get(leader - 1).isMatriarch();
    }

    private boolean hasSpread() {
        return world.hosts().stream()
                .anyMatch(host -> host != victim
                        && host.sid() <= world.plan().voters()
                        && host.serverChecks().digests().hasInheritedChange());
    }

    /**
     * Whether only an operator can choose a tree. The victim has passed its tree on as a snapshot and has then found its own files damaged,
     * and neither tree has a quorum without it.
     */
    boolean isTied() {
        return victim != null
                && world.hosts().stream().allMatch(SimHost::isUp)
                && isDamaged(victim)
                && hasSpread()
                && !hasQuorum(true)
                && !hasQuorum(false);
    }

    private boolean hasQuorum(boolean isChanged) {
        return world.plan().quorums().isQuorum(sid -> {
            SimHost host = world.hosts().get(sid - 1);
            return !isDamaged(host) && DigestChecks.isChanged(host.server().tree()) == isChanged;
        });
    }

    private static boolean isDamaged(SimHost host) {
        return host.isMatriarch() && host.peer().status().integrity().damage() != null;
    }

    /**
     * Whether a server with another tree than the leader still needs a digest from that leader to notice it. Digests of earlier epochs are
     * only hints, and a failed write has none.
     */
    boolean awaitsDigest() {
        SimHost leader = world.leader();
        if (victim == null || leader == null || !leader.isMatriarch()) {
            return false;
        }
        long epoch = world.observed().epochOf(leader.sid());
        boolean isLeaderChanged = DigestChecks.isChanged(leader.server().tree());
        return world.hosts().stream()
                .filter(host -> host.isMatriarch() && host.isUp())
                .map(host -> host.server().tree())
                .filter(tree -> DigestChecks.isChanged(tree) != isLeaderChanged)
                .anyMatch(tree -> !isDigestOf(epoch, tree.lastApplied()));
    }

    private boolean isDigestOf(long epoch, Zxid zxid) {
        return zxid.epoch() == epoch
                && zxid.counter() > 0
                && world.observed().history().hasDigest(zxid.value());
    }

    /**
     * Checks the outcome once the ensemble is at rest. The changed tree can win only with votes that say nothing about it: those of
     * ZooKeeper servers, and of servers that received it as a snapshot.
     */
    void checkOutcome() {
        SimHost changed = victim;
        SimHost leader = world.leader();
        if (changed == null || leader == null || !leader.isMatriarch()) {
            return;
        }
        boolean mayWin = hasSpread() || !world.plan().apache().isEmpty();
        boolean hasWon = DigestChecks.isChanged(leader.server().tree());
        for (SimHost host : world.hosts()) {
            if (host.isMatriarch() && DigestChecks.isChanged(host.server().tree()) != (hasWon && mayWin)) {
                throw new InvariantViolation(
                        Invariant.RIGHT_TREE_WINS,
                        "server " + host.sid() + " has the wrong tree after that of server " + changed.sid()
                                + " changed");
            }
        }
    }
}
