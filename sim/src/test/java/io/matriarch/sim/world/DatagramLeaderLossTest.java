package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.ElectionAlgorithm;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.sim.time.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How long, in virtual time, an ensemble that votes in datagrams is without an established leader after its leader died; share of
 * them lost, doubled and late in percent. {@code -Dmatriarch.losses=1000} takes as many losses for each row.
 */
class DatagramLeaderLossTest {
    private static final long MILLI = 1_000_000;
    private static final int LOSSES = Integer.getInteger("matriarch.losses", 40);
    private static final int LOSSES_IN_A_WORLD = 10;
    private static final int TICK_MILLIS = 2_000;
    private static final int LIMIT_MILLIS = 30_000;

    @ParameterizedTest
    @CsvSource({
        "POLLS, 3, 0, 1000, 3000",
        // A poll elects only if the candidate and a quorum all respond within it. A disturbed poll is repeated
        // after up to 600 ms, so the tail is geometric.
        "POLLS, 5, 20, 2500, 12000",
        // No datagram shows that the leader has crashed, so the voters wait up to 800 ms for its read lease.
        "DATAGRAMS, 3, 0, 800, 3000",
        "DATAGRAMS, 5, 20, 1500, 10000",
        "CHALLENGED_DATAGRAMS, 3, 0, 800, 3000",
        "CHALLENGED_DATAGRAMS, 5, 20, 1500, 10000"
    })
    void aLeaderIsFoundWithinSeconds(
            ElectionAlgorithm algorithm, int servers, int disturbedPercent, int medianMillis, int worstMillis) {
        List<Long> millis = new ArrayList<>();
        for (int seed = 1; millis.size() < LOSSES; seed++) {
            loseLeaders(seed, algorithm, servers, disturbedPercent / 100.0, millis);
        }
        Collections.sort(millis);
        long median = millis.get(millis.size() / 2);
        long worst = millis.get(millis.size() - 1);
        System.out.printf(
                Locale.ROOT,
                "%s, %d servers, %d %% disturbed: median %d ms, worst %d ms of %d%n",
                algorithm,
                servers,
                disturbedPercent,
                median,
                worst,
                millis.size());
        assertThat(median).isLessThan(medianMillis);
        assertThat(worst).isLessThan(worstMillis);
    }

    private static void loseLeaders(
            int seed, ElectionAlgorithm algorithm, int servers, double disturbed, List<Long> millis) {
        RandomSource random = new RandomSource(seed).fork("losses");
        WorldPlan plan = ScriptedPlan.of(servers, 0, new TreeMap<>(), TICK_MILLIS, HeartbeatConfig.DEFAULT);
        World world = new World(seed, plan, WorldParts.CORRECT.withDatagrams(algorithm), null, false);
        world.datagrams().disturb(disturbed, disturbed, disturbed);
        world.hosts().forEach(SimHost::start);
        for (int i = 0; i < LOSSES_IN_A_WORLD && millis.size() < LOSSES; i++) {
            until(
                    world,
                    () -> world.hosts().stream()
                            .allMatch(host -> host.isUp() && host.server().isServing()));
            run(world, random.between(500, 3_000));
            SimHost dead = world.leader();
            assertThat(dead).isNotNull();
            dead.stop();
            long from = world.heap().nowNanos();
            until(world, () -> world.leader() != null);
            millis.add((world.heap().nowNanos() - from) / MILLI);
            run(world, 1_000);
            dead.start();
        }
    }

    private static void until(World world, BooleanSupplier condition) {
        long limit = world.heap().nowNanos() + LIMIT_MILLIS * MILLI;
        while (!condition.getAsBoolean()) {
            assertThat(world.heap().nowNanos()).as("it takes less than 30 s").isLessThan(limit);
            run(world, 5);
        }
    }

    private static void run(World world, long millis) {
        world.heap().runUntil(world.heap().nowNanos() + millis * MILLI);
    }
}
