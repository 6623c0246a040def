package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.sim.Defect;
import io.matriarch.sim.world.SlowProcessorsTest.Loaded;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Where servers wait for processors, a leader that is cut off is told from one that is only slow: its machine does not answer
 * (ZAB-R29).
 *
 * <p>{@code -Dmatriarch.losses=20} takes as many losses for each row; the figures go to standard output.
 */
@VerifyTier
class CutOffLeaderTest {
    private static final long MILLI = 1_000_000;
    private static final int LOSSES = Integer.getInteger("matriarch.losses", 7);
    private static final int ONSET_MILLIS = 30_000;
    private static final int POLL_MILLIS = 10;

    private static final Defect NOBODY_ASKS = Defect.answers("zab.learner.LeaderHostProbe.isGone", false);
    private static final Defect NO_ANSWER_COUNTS = Defect.answers("zab.learner.LeaderHostProbe.isAnswer", false);

    /** @param load in times of what 18 busy loops a processor do */
    @ParameterizedTest
    @CsvSource({"ALL, 1", "ALL, 2", "FOLLOWERS, 4"})
    void aLeaderThatIsCutOffIsMissedSoonerThanOneThatIsSlow(Loaded loaded, int load) {
        AtomicReference<Long> without = new AtomicReference<>();
        NOBODY_ASKS.during(() -> without.set(medianMillisUntilMissed(loaded, load)));
        long unasked = without.get();
        long asked = medianMillisUntilMissed(loaded, load);
        System.out.printf(
                "%s slow, load %d: a leader that is cut off is missed after %d ms, without asking its machine after %d%n",
                loaded, load, asked, unasked);
        assertThat(asked).isLessThan(unasked * 3 / 4);
    }

    private static long medianMillisUntilMissed(Loaded loaded, int load) {
        List<Long> all = new ArrayList<>();
        for (int seed = 1; seed <= LOSSES; seed++) {
            World world = SlowProcessorsTest.started(seed);
            SlowProcessorsTest.liveLoaded(world, loaded, load, ONSET_MILLIS);
            SimHost cut = world.leader();
            assertThat(cut).as("leader in world %d", seed).isNotNull();
            all.add(millisUntilMissed(world, cut));
        }
        Collections.sort(all);
        return all.get(all.size() / 2);
    }

    private static long millisUntilMissed(World world, SimHost cut) {
        List<SimHost> others =
                world.hosts().stream().filter(host -> host != cut).toList();
        others.forEach(other -> {
            world.topology().block(other.sid(), cut.sid());
            world.topology().block(cut.sid(), other.sid());
        });
        long from = world.heap().nowNanos();
        while (others.stream().allMatch(other -> other.peer().status().role() == PeerState.FOLLOWING)) {
            SlowProcessorsTest.run(world, POLL_MILLIS);
        }
        return (world.heap().nowNanos() - from) / MILLI;
    }

    @Test
    void aServerThatHearsNoAnswerGivesUpLeadersThatLive() {
        NO_ANSWER_COUNTS.during(() -> {
            World world = SlowProcessorsTest.started(1);
            SlowProcessorsTest.liveLoaded(world, Loaded.LEADER, 4, ONSET_MILLIS);
            long before = SlowProcessorsTest.epoch(world);
            SlowProcessorsTest.liveLoaded(world, Loaded.LEADER, 4, 10 * ONSET_MILLIS);
            assertThat(SlowProcessorsTest.epoch(world)).isGreaterThan(before);
        });
    }
}
