package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.sim.time.RandomSource;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FocusTest {
    /** The margin with which 200 seeds find each planted defect depends on this number. */
    @ParameterizedTest
    @ValueSource(longs = {1, -100, 1_000_003, Long.MAX_VALUE - 200})
    void anyTwoHundredSeedsHaveEachFocusSeveralTimes(long first) {
        List<Focus> foci =
                LongStream.range(first, first + 200).mapToObj(Focus::of).toList();

        assertThat(Focus.values()).allMatch(focus -> Collections.frequency(foci, focus) >= 6);
        assertThat(Collections.frequency(foci, null)).isEqualTo(25);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, -100, 1_000_003})
    void aQuarterOfTheSeedsHasSmallHeaps(long first) {
        assertThat(LongStream.range(first, first + 64).filter(Focus::hasSmallHeaps))
                .hasSize(16);
    }

    /** A plan draws a subset if a focus has too many faults. */
    @ParameterizedTest
    @EnumSource
    void aFocusedRunHasAllFaultsOfItsFocus(Focus focus) {
        assertThat(WorldPlan.draw(new RandomSource(1), focus.faults(), focus.bias())
                        .faults())
                .containsExactlyInAnyOrderElementsOf(focus.faults());
    }
}
