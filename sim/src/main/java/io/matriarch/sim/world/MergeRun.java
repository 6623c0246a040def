package io.matriarch.sim.world;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A run whose servers start on data directories with different pasts: standalone servers, copies, former members, and the result of
 * {@code matriarch recover} (ZAB-20, ZAB-21). They start in any order and crash meanwhile.
 *
 * <p>Equal zxids can mean different transactions here, so the other checks, which know only one history, do not apply. Instead, every
 * znode that any history acknowledged must still be in the tree of a server, and the serving servers must have equal trees. If only one
 * history has znodes, all servers must serve it.
 */
final class MergeRun {
    private static final long MILLI = 1_000_000;
    private static final int ROUNDS = 8;
    private static final long START_MILLIS = 3_000;
    private static final long SETTLE_MILLIS = 30_000;

    /** Long enough for a server that is going to join another history to do so. */
    private static final long CONFLICT_MILLIS = 4_000;

    private enum Past {
        /** One standalone server has data. The others are empty, are copies of it, or have run standalone without creating a znode. */
        GROWN,
        /** Several standalone servers have data. */
        SEPARATE,
        /** One member of an ensemble ran alone. The others have their old data, may have continued, or are empty. */
        SHRUNK,
        /** One member of an ensemble was recovered. The others are as in {@link #SHRUNK}. */
        RECOVERED,
        /** An ensemble of one, which may have been recovered, continued after its data was copied. The copies may have run too. */
        COPIED
    }

    private final World world;
    private final RandomSource random;
    private final PastHistories histories;
    private boolean hasOneHistory = true;
    private boolean isGrown;
    private boolean hasCrashes;

    private MergeRun(World world, RandomSource random) {
        this.world = world;
        this.random = random;
        this.histories = new PastHistories(world.parts(), random.fork("past"));
    }

    /** Runs several merges on the plan of {@code outer}. Each is short, and covers only one combination of pasts and one start order. */
    static void runAll(World outer, RandomSource random) {
        for (int round = 1; round < ROUNDS; round++) {
            Consumer<String> sink =
                    outer.trace().isRead() ? line -> outer.trace().note(0, "inner", line) : null;
            World inner = new World(random.nextLong(), outer.plan(), outer.parts(), sink, false);
            new MergeRun(inner, random.fork("round " + round)).run(outer.tally());
        }
        new MergeRun(outer, random.fork("last round")).run(outer.tally());
    }

    private void run(CoverageCounters tally) {
        Past past = random.pick(
                List.of(Past.GROWN, Past.GROWN, Past.SEPARATE, Past.SHRUNK, Past.SHRUNK, Past.RECOVERED, Past.COPIED));
        List<SortedMap<String, Bytes>> files = filesOf(past, world.plan().voters());
        isGrown = past == Past.GROWN;
        int shift = random.below(files.size());
        for (SimHost host : world.hosts()) {
            boolean isVoter = host.sid() <= files.size();
            host.inherit(isVoter ? files.get((host.sid() + shift) % files.size()) : PastHistories.EMPTY);
            world.heap().after(random.hits(0.3) ? 0 : random.between(0, START_MILLIS) * MILLI, () -> start(host));
        }
        if (random.hits(0.5)) {
            crashInSynchronization(1 + random.below(2));
        }
        boolean isWritten = random.hits(0.4);
        hasOneHistory &= !isWritten;
        for (int client = random.below(4); client > 0; client--) {
            SimHost host = random.pick(world.hosts());
            world.heap()
                    .after(
                            random.between(0, START_MILLIS) * MILLI,
                            () -> histories.write(world, host, isWritten ? 3 : 0));
        }
        tally.count(CoverageCounters.MERGES, past + (hasOneHistory ? " with one history" : " with several"));
        world.trace().note(0, "world", past + ", shifted by " + shift + (hasOneHistory ? ", one history" : ""));
        runFor(START_MILLIS + 500);
        world.heal();
        settle();
        requireNothingLost();
    }

    private List<SortedMap<String, Bytes>> filesOf(Past past, int voters) {
        List<SortedMap<String, Bytes>> files = new ArrayList<>(Collections.nCopies(voters, PastHistories.EMPTY));
        if (past == Past.COPIED) {
            return olderCopies(voters);
        } else if (past == Past.GROWN || past == Past.SEPARATE) {
            files.set(0, histories.standalone(PastHistories.EMPTY, 1 + random.below(3)));
        } else {
            files = new ArrayList<>(histories.run(files, voters, 3));
            // Without clients, the other members advance their epoch but not their zxid.
            boolean isIdle = random.hits(0.5);
            for (int starts = random.hits(0.5) ? 1 + random.below(3) : 0; starts > 0; starts--) {
                int running = (int) random.between(voters / 2 + 1, voters - 1);
                files = new ArrayList<>(histories.run(files, running, isIdle ? -1 : random.below(4) - 1));
                hasOneHistory = false;
            }
            files.set(0, past == Past.SHRUNK ? continuedAlone(files.get(0)) : histories.recovered(files.get(0)));
        }
        boolean keepsOwn = past == Past.SEPARATE || !hasOneHistory || (past != Past.GROWN && random.hits(0.5));
        hasOneHistory &= !keepsOwn;
        for (int i = 1; i < voters; i++) {
            if (!keepsOwn) {
                files.set(i, newServer(files.get(0)));
            } else if (past == Past.SEPARATE) {
                files.set(
                        i,
                        histories.standalone(random.hits(0.7) ? PastHistories.EMPTY : files.get(0), random.below(3)));
            }
        }
        return files;
    }

    private List<SortedMap<String, Bytes>> olderCopies(int voters) {
        hasOneHistory = false;
        SortedMap<String, Bytes> copy = histories.onlyMember(PastHistories.EMPTY, 1);
        if (random.hits(0.5)) {
            copy = histories.recovered(copy);
            copy = random.hits(0.5) ? histories.onlyMember(copy, 1) : copy;
        }
        List<SortedMap<String, Bytes>> files = new ArrayList<>(Collections.nCopies(voters, copy));
        if (random.hits(0.3)) {
            files.set(1, histories.onlyMember(copy, 1));
        } else {
            for (int starts = random.below(3); starts > 0; starts--) {
                files = new ArrayList<>(histories.run(files, voters - 1, random.below(3) - 1));
            }
        }
        files.set(0, histories.onlyMember(copy, 1));
        return files;
    }

    private SortedMap<String, Bytes> continuedAlone(SortedMap<String, Bytes> files) {
        SortedMap<String, Bytes> result = files;
        for (int turns = 1 + random.below(2); turns > 0; turns--) {
            int znodes = random.below(4) - 1;
            result = random.hits(0.5) ? histories.onlyMember(result, znodes) : histories.standalone(result, znodes);
        }
        return result;
    }

    private SortedMap<String, Bytes> newServer(SortedMap<String, Bytes> original) {
        return switch (random.weighted(4, 2, 2)) {
            case 0 -> PastHistories.EMPTY;
            case 1 -> histories.standalone(PastHistories.EMPTY, random.below(2) - 1);
            default -> original;
        };
    }

    private void start(SimHost host) {
        host.start();
        if (random.hits(0.2)) {
            hasCrashes = true;
            host.disk().armPowerLoss((int) random.between(1, 60));
        } else if (random.hits(0.2)) {
            hasCrashes = true;
            world.heap().after(random.between(0, 300) * MILLI, () -> host.killFor(random.between(5, 200) * MILLI));
        }
    }

    /** Cuts the power of the next leaders, and of some other servers, at about the time when a quorum receives the history. */
    private void crashInSynchronization(int times) {
        if (times == 0 || world.heap().nowNanos() > START_MILLIS * MILLI) {
            return;
        }
        List<SimHost> leaders =
                world.hosts().stream().filter(MergeRun::isSynchronizingLeader).toList();
        if (leaders.isEmpty()) {
            world.heap().after(MILLI, () -> crashInSynchronization(times));
            return;
        }
        hasCrashes = true;
        double others = random.pick(List.of(0.0, 0.5, 1.0));
        world.heap().after(random.between(0, 8 * world.plan().forceNanos()), () -> {
            for (SimHost host : world.hosts()) {
                if (host.isUp() && (leaders.contains(host) || random.hits(others))) {
                    host.losePowerFor(random.between(5, leaders.contains(host) ? 2_000 : 200) * MILLI);
                }
            }
            crashInSynchronization(times - 1);
        });
    }

    private static boolean isSynchronizingLeader(SimHost host) {
        PeerStatus status = host.isUp() ? host.peer().status() : null;
        return status != null
                && status.role() == PeerState.LEADING
                && status.phase().equals("synchronization");
    }

    private void settle() {
        if (hasOneHistory) {
            await(
                    "all servers to serve",
                    () -> serving().size() == world.hosts().size() && areEqual(serving()));
            await("a write to be acknowledged", this::acceptsWrites);
        } else {
            // After a crash, each history can be left without a quorum.
            if (isGrown && !hasCrashes) {
                await("one of the histories to serve", () -> !serving().isEmpty());
            }
            runFor(CONFLICT_MILLIS);
            serving().forEach(host -> histories.write(world, host, 1));
            runFor(CONFLICT_MILLIS);
        }
        await("the serving servers to have equal trees", () -> areEqual(serving()));
    }

    private boolean acceptsWrites() {
        ScriptedWriter writer = histories.write(world, random.pick(world.hosts()), 1);
        runFor(500);
        return writer.acknowledged() > 0;
    }

    private void requireNothingLost() {
        for (String path : histories.acknowledged()) {
            require(
                    world.hosts().stream()
                            .anyMatch(
                                    host -> host.isUp() && host.server().tree().find(path) != null),
                    Invariant.HISTORIES_KEPT_APART,
                    () -> path + " was acknowledged, but no server has it; " + world.describe());
        }
    }

    private List<SimHost> serving() {
        return world.hosts().stream()
                .filter(host -> host.isUp() && host.server().isServing())
                .toList();
    }

    private static boolean areEqual(List<SimHost> hosts) {
        return hosts.stream()
                        .map(host -> host.server().tree().digest())
                        .distinct()
                        .count()
                <= 1;
    }

    private void await(String what, BooleanSupplier condition) {
        long limitNanos = world.heap().nowNanos() + SETTLE_MILLIS * MILLI;
        while (!condition.getAsBoolean()) {
            require(
                    world.heap().nowNanos() < limitNanos,
                    Invariant.HISTORIES_KEPT_APART,
                    () -> "timed out waiting for " + what + "; " + world.describe());
            runFor(50);
        }
    }

    private void runFor(long millis) {
        world.heap().runUntil(world.heap().nowNanos() + millis * MILLI);
    }
}
