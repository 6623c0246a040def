package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.sim.apache.ApacheRelease;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Failovers with the default timeouts, when every quorum handshake or every fsync is slow (ELECTION-F14, ZAB-R31). */
class SlowHandshakeTest {
    private static final long MILLI = 1_000_000;

    /** Starts one server for each letter: m for Matriarch, z for ZooKeeper. */
    private static World started(String kinds) {
        TreeMap<Integer, ApacheRelease> apache = new TreeMap<>();
        for (int i = 0; i < kinds.length(); i++) {
            if (kinds.charAt(i) == 'z') {
                apache.put(i + 1, ApacheRelease.R3_9_5);
            }
        }
        WorldPlan plan = ScriptedPlan.of(kinds.length(), 0, apache, 2_000, HeartbeatConfig.DEFAULT);
        World world = new World(1, plan, WorldParts.CORRECT, null, false);
        world.hosts().forEach(SimHost::start);
        SlowProcessorsTest.run(world, 5_000);
        return world;
    }

    private static long failoverMillis(World world) {
        world.leader().stop();
        long millis = 0;
        do {
            SlowProcessorsTest.run(world, 50);
            millis += 50;
        } while (millis < 120_000 && !isServed(world));
        return millis;
    }

    private static boolean isServed(World world) {
        return world.leader() != null
                && world.hosts().stream()
                        .allMatch(host -> !host.isUp() || host.server().isServing());
    }

    /** The last column is the sum of the timeouts and exclusions that expire first. */
    @ParameterizedTest
    @CsvSource({
        "mmm, 500, 0",
        "mmm, 2000, 800",
        "mmm, 5000, 4000",
        "mmm, 12000, 4000",
        "mmm, 18000, 16800",
        "mmmmm, 5000, 4000",
        "mmmmm, 18000, 16800",
        "mzm, 5000, 5000",
        "zmm, 5000, 5000",
        "mzm, 18000, 22000"
    })
    void aLeaderIsFoundAsSoonAsATimeoutIsLongEnough(String kinds, long handshakeMillis, long expiredMillis) {
        World world = started(kinds);
        world.conditions().slowHandshakes(handshakeMillis * MILLI);
        long millis = failoverMillis(world);
        System.out.printf("%s, handshake %d ms: %d ms%n", kinds, handshakeMillis, millis);
        assertThat(millis).isBetween(handshakeMillis, expiredMillis + handshakeMillis + 1_000);
    }

    @ParameterizedTest
    @ValueSource(longs = {500, 3_000})
    void slowDisksCostNoExtraElection(long fsyncMillis) {
        World world = started("mmm");
        long epoch = SlowProcessorsTest.epoch(world);
        world.hosts().forEach(host -> host.fixForceNanos(fsyncMillis * MILLI));
        assertThat(failoverMillis(world)).isLessThan(3 * fsyncMillis);
        SlowProcessorsTest.run(world, 20_000);
        assertThat(world.leader().peer().status().currentEpoch()).isEqualTo(epoch + 1);
    }
}
