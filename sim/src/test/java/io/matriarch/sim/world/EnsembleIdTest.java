package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Ensemble IDs: who receives one, and who is kept out by one (ZAB-20). */
class EnsembleIdTest {
    private static final String ID_FILE = HostStorage.EPOCH_DIRECTORY + "/ensembleId";

    private static ScriptedWorld withData(long seed) {
        ScriptedWorld world = new ScriptedWorld(
                seed, ScriptedPlan.of(3, 0, new TreeMap<>(), 2000, HeartbeatConfig.DEFAULT), WorldParts.CORRECT);
        start(world, 1, 2, 3);
        ScriptedWriter writer = world.writer(1, 3);
        world.until(() -> writer.acknowledged() == 3);
        world.runFor(50);
        return world;
    }

    private static void start(ScriptedWorld world, int... sids) {
        IntStream.of(sids).forEach(sid -> world.host(sid).start());
        world.until(() -> IntStream.of(sids).allMatch(world::isServing));
        world.runFor(50);
    }

    private static void stopAll(ScriptedWorld world) {
        IntStream.of(1, 2, 3).forEach(sid -> world.host(sid).stop());
    }

    private static EnsembleId id(ScriptedWorld world, int sid) {
        return world.host(sid).peer().status().integrity().ensemble();
    }

    @Test
    void aNewEnsembleHasOneIdThatSurvivesARestart() {
        ScriptedWorld world = withData(1);
        EnsembleId first = id(world, 1);
        stopAll(world);
        start(world, 1, 2, 3);

        assertThat(first.isKnown()).isTrue();
        assertThat(List.of(id(world, 1), id(world, 2), id(world, 3))).containsOnly(first);
    }

    @Test
    void existingDataReceivesAnIdOnceEveryVoterIsPresent() {
        ScriptedWorld world = withData(1);
        stopAll(world);
        IntStream.of(1, 2, 3).forEach(sid -> world.host(sid).disk().overwrite(ID_FILE, null));

        start(world, 1, 2);
        assertThat(id(world, 2).isKnown()).as("server 3 might have one").isFalse();
        start(world, 3);

        assertThat(id(world, 1).isKnown()).isTrue();
        assertThat(List.of(id(world, 2), id(world, 3))).containsOnly(id(world, 1));
    }

    @Test
    void serversWithoutAnIdAdoptTheOneThatAPeerHas() {
        ScriptedWorld world = withData(1);
        EnsembleId first = id(world, 1);
        stopAll(world);
        IntStream.of(2, 3).forEach(sid -> world.host(sid).disk().overwrite(ID_FILE, null));

        start(world, 2, 3);
        start(world, 1);

        assertThat(List.of(id(world, 1), id(world, 2), id(world, 3))).containsOnly(first);
    }

    @Test
    void aServerOfAnotherEnsembleStaysOutAndBothSidesKnowWhy() {
        ScriptedWorld other = withData(2);
        ScriptedWorld world = withData(1);
        world.host(1).stop();
        world.host(1).mountForeign(other.host(1).disk().durableImage());

        world.host(1).start();
        world.runFor(20_000);

        assertThat(world.isServing(1)).isFalse();
        assertThat(world.isServing(2) && world.isServing(3)).isTrue();
        assertThat(world.digest(1)).isEqualTo(other.digest(1));
        assertThat(world.host(1).peer().status().integrity().foreignPeers())
                .containsEntry(new ServerId(3), id(world, 3));
        assertThat(world.host(3).peer().status().integrity().foreignPeers())
                .containsEntry(new ServerId(1), id(other, 1));
    }
}
