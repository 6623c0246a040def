package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that the default heartbeat interval leaves enough of the minimum timeout for a pause of the leader. */
@VerifyTier
class PausedLeaderTest {
    private static final long PAUSE_NANOS = 250_000_000;

    /** The timeout starts at its maximum, and has reached its minimum after this time. */
    private static final int SETTLE_MILLIS = 40_000;

    @Test
    void aPauseOf250MillisCausesNoElection() {
        assertThat(IntStream.rangeClosed(1, 10).filter(PausedLeaderTest::isReplaced))
                .as("seeds with an election")
                .isEmpty();
    }

    private static boolean isReplaced(int seed) {
        World world = SlowProcessorsTest.started(seed);
        // Each seed starts the pause at another point between two heartbeats.
        SlowProcessorsTest.run(world, SETTLE_MILLIS + 27L * seed);
        long epoch = SlowProcessorsTest.epoch(world);
        world.leader().server().pause(PAUSE_NANOS);
        SlowProcessorsTest.run(world, 3_000);
        return SlowProcessorsTest.epoch(world) > epoch;
    }
}
