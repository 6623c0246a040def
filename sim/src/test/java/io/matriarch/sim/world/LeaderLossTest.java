package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.junit.VerifyTier;
import io.matriarch.sim.apache.ApacheRelease;
import io.matriarch.sim.time.RandomSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How long, in virtual time, an ensemble is without an established leader after its leader died: Apache's servers alone, some of
 * ours among them, and ours alone (ELECTION-6.4). Default ticks and limits; nobody writes.
 *
 * <p>{@code -Dmatriarch.losses=1000} takes as many losses for each row; the table goes to standard output.
 */
class LeaderLossTest {
    private static final long MILLI = 1_000_000;
    /** With fewer, a handful of losses decide the p95, and any change in the order of events can double it. */
    private static final int LOSSES = Integer.getInteger("matriarch.losses", 300);

    private static final int LOSSES_IN_A_WORLD = 10;
    private static final int TICK_MILLIS = 2_000;
    private static final int LIMIT_MILLIS = 120_000;

    /**
     * Separates a stall, which lasts initLimit, from a slow election. Three ZooKeeper servers of five resend their votes after 0.2, 0.6 and
     * 1.4 s, so a slow election can take just over 2 s. {@link FailoverFaultsTest} holds Matriarch alone to 2 s, with a second fault.
     */
    private static final int STALL_MILLIS = 2_500;

    /** Times in microseconds, and those in which a Matriarch server lives on and at most one ZooKeeper server is stuck as leader. */
    private record Losses(List<Long> all, List<Long> withOurs) {}

    /**
     * The specification's model of five servers with one or two of ours has 236 ms, until a quorum is connected. Here an elected Apache
     * server counts until it is established: others of its kind find its port closed first and come back after 100 ms.
     */
    @ParameterizedTest
    @CsvSource({
        "3, 0, 700, 1000",
        "3, 1, 290, 800",
        "3, 2, 270, 440",
        "3, 3, 36, 52",
        // No Matriarch server takes part. This is the model of ZooKeeper.
        "5, 0, 700, 1100",
        "5, 1, 380, 1000",
        // The survivors include two or three ZooKeeper servers, whose resends set the tail, as in the previous row.
        "5, 2, 290, 1000",
        "5, 4, 42, 300",
        "5, 5, 38, 38"
    })
    @VerifyTier
    void clause6_4(int servers, int ours, int medianMillis, int p95Millis) {
        Losses losses = new Losses(new ArrayList<>(), new ArrayList<>());
        for (int seed = 1; losses.all.size() < LOSSES; seed++) {
            loseLeaders(seed, servers, ours, losses);
        }
        Collections.sort(losses.all);
        System.out.printf(
                Locale.ROOT,
                "%d servers, %d of ours, %d losses: median %.0f ms, p95 %.0f, p99 %.0f, worst %.0f; longer than %d ms: %d,"
                        + " %d of them with one of ours alive%n",
                servers,
                ours,
                losses.all.size(),
                at(losses.all, 0.5),
                at(losses.all, 0.95),
                at(losses.all, 0.99),
                at(losses.all, 1),
                STALL_MILLIS,
                stalls(losses.all),
                stalls(losses.withOurs));
        assertThat(at(losses.all, 0.5)).isLessThan(medianMillis);
        assertThat(at(losses.all, 0.95)).isLessThan(p95Millis);
        assertThat(stalls(losses.withOurs)).isZero();
    }

    private static double at(List<Long> sorted, double share) {
        return sorted.get((int) Math.ceil(share * sorted.size()) - 1) / 1_000.0;
    }

    private static long stalls(List<Long> micros) {
        return micros.stream().filter(time -> time > STALL_MILLIS * 1_000L).count();
    }

    private static void loseLeaders(int seed, int servers, int ours, Losses losses) {
        RandomSource random = new RandomSource(seed).fork("losses");
        List<Integer> sids =
                new ArrayList<>(IntStream.rangeClosed(1, servers).boxed().toList());
        TreeMap<Integer, ApacheRelease> apache = new TreeMap<>();
        while (sids.size() > ours) {
            apache.put(sids.remove((int) random.between(0, sids.size() - 1)), ApacheRelease.R3_9_5);
        }
        World world = new World(
                seed,
                ScriptedPlan.of(servers, 0, apache, TICK_MILLIS, HeartbeatConfig.DEFAULT),
                WorldParts.CORRECT,
                null,
                false);
        world.hosts().forEach(SimHost::start);
        for (int i = 0; i < LOSSES_IN_A_WORLD && losses.all.size() < LOSSES; i++) {
            until(
                    world,
                    10,
                    () -> world.hosts().stream()
                            .allMatch(host -> host.isUp() && host.server().isServing()));
            run(world, 1_000 * random.between(500, 3_000));
            SimHost dead = world.leader();
            dead.stop();
            long from = world.heap().nowNanos();
            until(world, 1, () -> world.leader() != null || world.heap().nowNanos() - from > STALL_MILLIS * MILLI);
            // An elected ZooKeeper server that opens its port too late waits for initLimit, and votes for nobody else.
            long waiting = world.hosts().stream()
                    .filter(host ->
                            host.isUp() && !host.isMatriarch() && host.server().isNearlyLeader())
                    .count();
            until(world, 1, () -> world.leader() != null);
            long micros = (world.heap().nowNanos() - from) / 1_000;
            losses.all.add(micros);
            if (waiting < 2
                    && world.hosts().stream().anyMatch(host -> host != dead && !apache.containsKey(host.sid()))) {
                losses.withOurs.add(micros);
            }
            run(world, 1_000_000);
            dead.start();
        }
    }

    private static void until(World world, long stepMillis, BooleanSupplier condition) {
        long limit = world.heap().nowNanos() + LIMIT_MILLIS * MILLI;
        while (!condition.getAsBoolean()) {
            assertThat(world.heap().nowNanos()).isLessThan(limit);
            run(world, stepMillis * 1_000);
        }
    }

    private static void run(World world, long micros) {
        world.heap().runUntil(world.heap().nowNanos() + micros * 1_000);
    }
}
