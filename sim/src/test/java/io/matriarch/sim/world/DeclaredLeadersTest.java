package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.junit.VerifyTier;
import io.matriarch.sim.Defect;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Counts how often a server declares itself leader when servers with slow CPUs start together, and when their leader is killed
 * (ELECTION-F11, ELECTION-F12). One declaration is enough.
 *
 * <p>{@code -Dmatriarch.elections=1000} sets the number of runs for each row. The counts go to standard output.
 */
@VerifyTier
class DeclaredLeadersTest {
    private static final long MILLI = 1_000_000;
    private static final int RUNS = Integer.getInteger("matriarch.elections", 50);
    private static final int TICK_MILLIS = 2_000;
    private static final int LIMIT_MILLIS = 120_000;
    /** The servers start within this many mean waits for a CPU, so that some start while the others decide. */
    private static final int START_SPREAD_WAITS = 20;

    private int declared;

    /** @param waitMillis the mean wait for a CPU; 45 ms corresponds to 18 busy loops per CPU */
    @ParameterizedTest
    @CsvSource({"3, 10", "3, 45", "5, 10", "5, 45", "7, 10", "7, 45"})
    void oneServerDeclaresItselfLeader(int servers, long waitMillis) {
        for (SortedMap<Integer, Integer> runs : runsByDeclarations(servers, waitMillis)) {
            assertThat(runs.getOrDefault(1, 0)).as("%s", runs).isGreaterThanOrEqualTo(RUNS - RUNS / 100);
            assertThat(runs.lastKey()).as("%s", runs).isLessThanOrEqualTo(2);
        }
    }

    @Test
    void aCandidateThatLeadsOnVotesAloneIsCaught() {
        Defect.answers("election.RoundVotes.isConfirmed", true)
                .during(() ->
                        assertThat(runsByDeclarations(5, 45).get(0).lastKey()).isGreaterThan(1));
    }

    /** Returns the number of runs for each number of declared leaders: first for the starts, then for the failovers. */
    private List<SortedMap<Integer, Integer>> runsByDeclarations(int servers, long waitMillis) {
        SortedMap<Integer, Integer> starts = new TreeMap<>();
        SortedMap<Integer, Integer> failovers = new TreeMap<>();
        long startMillis = 0;
        long failoverMillis = 0;
        for (int seed = 1; seed <= RUNS; seed++) {
            WorldPlan plan = ScriptedPlan.of(servers, 0, new TreeMap<>(), TICK_MILLIS, HeartbeatConfig.OFF);
            World world = new World(seed, plan, WorldParts.CORRECT, null, false);
            world.trace().follow((nanos, sid, effects) -> count(effects));
            RandomSource random = new RandomSource(seed).fork("starts");
            for (SimHost host : world.hosts()) {
                host.cpuLoad().set(waitMillis * MILLI);
                world.heap().after(random.between(0, START_SPREAD_WAITS * waitMillis * MILLI), host::start);
            }
            startMillis += awaitServing(world, servers, 1);
            starts.merge(declared, 1, Integer::sum);
            long epoch = SlowProcessorsTest.epoch(world);
            world.leader().stop();
            failoverMillis += awaitServing(world, servers - 1, epoch + 1);
            failovers.merge(declared, 1, Integer::sum);
        }
        System.out.printf(
                "%d servers, CPU wait %d ms; runs by declared leaders: starts %s (mean %d ms), failovers %s (mean %d ms)%n",
                servers, waitMillis, starts, startMillis / RUNS, failovers, failoverMillis / RUNS);
        return List.of(starts, failovers);
    }

    private void count(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Trace trace
                    && trace.event() instanceof TraceEvent.RoleChanged changed
                    && changed.to() == PeerState.LEADING) {
                declared++;
            }
        }
    }

    /** Restarts the count, and returns the milliseconds until {@code servers} serve in at least {@code epoch}. */
    private long awaitServing(World world, int servers, long epoch) {
        declared = 0;
        long millis = 0;
        while (world.hosts().stream().filter(host -> isServing(host, epoch)).count() < servers) {
            assertThat(millis).isLessThan(LIMIT_MILLIS);
            SlowProcessorsTest.run(world, 10);
            millis += 10;
        }
        return millis;
    }

    private static boolean isServing(SimHost host, long epoch) {
        return host.isUp() && host.server().isServing() && host.peer().status().currentEpoch() >= epoch;
    }
}
