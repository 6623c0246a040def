package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.junit.VerifyTier;
import io.matriarch.sim.Defect;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Leaders that live and are slow are kept, and silent ones on machines at rest are replaced within a second.
 *
 * <p>{@code -Dmatriarch.minutes=60} lives through so many minutes for each row; the figures go to standard output.
 */
@VerifyTier
class SlowProcessorsTest {
    private static final long MILLI = 1_000_000;
    private static final int TICK_MILLIS = 1_000;
    private static final int MINUTES = Integer.getInteger("matriarch.minutes", 10);
    private static final int MINUTES_IN_A_WORLD = 5;
    private static final int POLL_MILLIS = 100;
    /** A leader that load silences all at once is a silent leader; what is counted begins when the load is no news. */
    private static final int ONSET_MILLIS = 30_000;

    private static final Defect UNFORGIVING = Defect.answers("zab.role.TimerLateness.allowanceMillis", 0)
            .and(Defect.answers("zab.leader.LeaderLease.typicalTimeoutMillis", 0));

    /** Who has too much to do. */
    enum Loaded {
        ALL,
        LEADER,
        FOLLOWERS;

        boolean includes(SimHost host) {
            return this == ALL || (this == LEADER) == host.server().isEstablishedLeader();
        }
    }

    private record Figures(long elections, long leaderlessMillis) {
        String perHour() {
            return String.format(
                    Locale.ROOT,
                    "%.0f elections an hour, %.0f s of it without a leader",
                    elections * 60.0 / MINUTES,
                    leaderlessMillis * 0.06 / MINUTES);
        }
    }

    /** @param load in times of what 18 busy loops a processor do */
    @ParameterizedTest
    @CsvSource({"ALL, 2", "LEADER, 2", "ALL, 4", "FOLLOWERS, 4"})
    void aLeaderThatLivesIsKeptHoweverSlowTheServersAre(Loaded loaded, int load) {
        AtomicReference<Figures> without = new AtomicReference<>();
        UNFORGIVING.during(() -> without.set(live(loaded, load)));
        Figures unforgiving = without.get();
        Figures ours = live(loaded, load);
        System.out.printf(
                "%s slow, load %d: %s; without allowance for late timers %s%n",
                loaded, load, ours.perHour(), unforgiving.perHour());
        assertThat(ours.elections).as("elections though nobody died").isZero();
        assertThat(unforgiving.elections).as("the same without the allowance").isPositive();
    }

    private static Figures live(Loaded loaded, int load) {
        long elections = 0;
        long leaderlessMillis = 0;
        for (int seed = 1; seed <= Math.max(1, MINUTES / MINUTES_IN_A_WORLD); seed++) {
            World world = started(seed);
            liveLoaded(world, loaded, load, ONSET_MILLIS);
            long before = epoch(world);
            leaderlessMillis += liveLoaded(world, loaded, load, MINUTES_IN_A_WORLD * 60_000);
            elections += epoch(world) - before;
        }
        return new Figures(elections, leaderlessMillis);
    }

    /** Whoever leads next is as slow as the leader before. Answers for how many milliseconds nobody led. */
    static long liveLoaded(World world, Loaded loaded, int load, int millis) {
        long leaderlessMillis = 0;
        for (int i = 0; i < millis / POLL_MILLIS; i++) {
            world.hosts()
                    .forEach(host -> host.cpuLoad().set(loaded.includes(host) ? load * CpuLoad.OVERLOADED_NANOS : 0));
            run(world, POLL_MILLIS);
            leaderlessMillis += world.leader() == null ? POLL_MILLIS : 0;
        }
        return leaderlessMillis;
    }

    /** However often that happened before: a pause says nothing of the machine. */
    @Test
    void aSilentLeaderOnAMachineAtRestIsReplacedWithinASecondEachTime() {
        World world = started(1);
        for (int i = 0; i < 8; i++) {
            SimHost silent = world.leader();
            silent.server().pause(2_000 * MILLI);
            run(world, 1_000);
            assertThat(world.hosts())
                    .as("another leads, time %d", i + 1)
                    .anyMatch(host -> host != silent && host.server().isEstablishedLeader());
            run(world, 4_000);
        }
    }

    /** Three servers that serve. */
    static World started(int seed) {
        WorldPlan plan = ScriptedPlan.of(3, 0, new TreeMap<>(), TICK_MILLIS, HeartbeatConfig.DEFAULT);
        World world = new World(seed, plan, WorldParts.CORRECT, null, false);
        world.hosts().forEach(SimHost::start);
        run(world, 10_000);
        assertThat(world.leader()).isNotNull();
        return world;
    }

    static long epoch(World world) {
        return world.hosts().stream()
                .mapToLong(host -> host.peer().status().acceptedEpoch())
                .max()
                .orElseThrow();
    }

    static void run(World world, long millis) {
        world.heap().runUntil(world.heap().nowNanos() + millis * MILLI);
    }
}
