package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.Zxid;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * The experiment of "Protocol-Aware Recovery for Consensus-Based Storage" (Alagappan et al., FAST 2018): three servers, four
 * committed records, and every combination of corrupted copies (DISK-12).
 */
class ProtocolAwareRecoveryTest {
    private static final int SERVERS = 3;
    private static final int RECORDS = 4;
    private static final int COMBINATIONS = 1 << (SERVERS * RECORDS);

    @Test
    @ReleaseTier
    void everyRecoverableCombinationRecoversAndEveryOtherIsRefused() {
        int recovered = 0;
        for (int combination = 0; combination < COMBINATIONS; combination++) {
            recovered += recovers(combination, false) ? 1 : 0;
        }

        assertThat(recovered).isEqualTo(2401);
    }

    @Test
    @ReleaseTier
    void recordsOnBothSidesOfAnEpochChangeRecoverToo() {
        for (int combination = 0; combination < COMBINATIONS; combination += 5) {
            recovers(combination, true);
        }
    }

    @Test
    void aDamagedServerAndALaggingOneWaitForTheOnlyIntactCopy() {
        ScriptedWorld world = started(1);
        write(world, 3);
        world.host(1).stop();
        world.until(() -> world.isServing(2) && world.isServing(3));
        ScriptedWriter writer = world.writer(2, 1);
        world.until(() -> writer.acknowledged() == 1);
        world.runFor(50);
        long digest = world.digest(3);
        stopAll(world);
        LogDamage damage = new LogDamage(world.host(2), new RandomSource(1));
        damage.corrupt(damage.records().get(damage.records().size() - 1), LogDamage.Kind.FLIPPED_BIT);

        world.host(1).start();
        world.host(2).start();
        world.runFor(20_000);
        assertThat(world.isServing(1) || world.isServing(2)).isFalse();

        world.host(3).start();
        world.until(() -> world.isAtRest(SERVERS));
        assertThat(List.of(world.digest(1), world.digest(2), world.digest(3))).containsOnly(digest);
    }

    private static boolean recovers(int combination, boolean changesEpoch) {
        ScriptedWorld world = started(combination);
        write(world, changesEpoch ? 2 : RECORDS);
        if (changesEpoch) {
            stopAll(world);
            startAll(world);
            world.until(() -> world.isAtRest(SERVERS));
            write(world, 1); // a session and a znode
        }
        long digest = world.digest(1);
        stopAll(world);
        Set<Zxid> lost = corrupt(world, combination);
        Map<Integer, String> refusals = new TreeMap<>();
        for (int sid = 1; sid <= SERVERS; sid++) {
            int server = sid;
            world.host(sid).checks().allowRefusal(reason -> refusals.put(server, reason));
        }
        startAll(world);

        if (lost.isEmpty()) {
            world.until(() -> world.isAtRest(SERVERS));
            assertThat(List.of(world.digest(1), world.digest(2), world.digest(3)))
                    .as("combination %d", combination)
                    .containsOnly(digest);
            assertThat(refusals).as("combination %d", combination).isEmpty();
            return true;
        }
        for (int slice = 0; slice < 600 && refusals.size() < SERVERS; slice++) {
            world.runFor(50);
            assertThat(world.isServing(1) || world.isServing(2) || world.isServing(3))
                    .as("combination %d serves", combination)
                    .isFalse();
        }
        assertThat(refusals.values())
                .as("combination %d", combination)
                .hasSize(SERVERS)
                .allMatch(reason -> lost.stream().anyMatch(zxid -> reason.contains("record " + zxid + " is needed")));
        return false;
    }

    /** Corrupts the copies whose bits are set, and returns the records that have no intact copy left. */
    private static Set<Zxid> corrupt(ScriptedWorld world, int combination) {
        RandomSource random = new RandomSource(combination);
        Map<Zxid, Integer> corrupted = new TreeMap<>();
        for (int sid = 1; sid <= SERVERS; sid++) {
            LogDamage damage = new LogDamage(world.host(sid), random);
            List<LogDamage.Place> all = damage.records();
            for (int record = 0; record < RECORDS; record++) {
                if ((combination & (1 << ((sid - 1) * RECORDS + record))) != 0) {
                    LogDamage.Place place = all.get(all.size() - RECORDS + record);
                    damage.corrupt(place, random.pick(List.of(LogDamage.Kind.values())));
                    corrupted.merge(place.zxid(), 1, Integer::sum);
                }
            }
        }
        corrupted.values().removeIf(copies -> copies < SERVERS);
        return corrupted.keySet();
    }

    private static ScriptedWorld started(long seed) {
        WorldPlan plan = ScriptedPlan.of(SERVERS, 0, new TreeMap<>(), 2000, HeartbeatConfig.DEFAULT);
        ScriptedWorld world = new ScriptedWorld(seed, plan, WorldParts.CORRECT);
        startAll(world);
        world.until(() -> world.isAtRest(SERVERS));
        return world;
    }

    private static void write(ScriptedWorld world, int znodes) {
        ScriptedWriter writer = world.writer(1, znodes);
        world.until(() -> writer.acknowledged() == znodes);
        world.runFor(50);
    }

    private static void startAll(ScriptedWorld world) {
        for (int sid = 1; sid <= SERVERS; sid++) {
            world.host(sid).start();
        }
    }

    private static void stopAll(ScriptedWorld world) {
        for (int sid = 1; sid <= SERVERS; sid++) {
            world.host(sid).stop();
        }
    }
}
