package io.matriarch.bench.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderlessPeriodTest {
    private final LeadershipHistory history = new LeadershipHistory();

    @Test
    void quiet_isTheLongestStretchWithoutAFault() {
        LeaderlessPeriod gap = LeaderlessPeriod.of(100, 200, "", false, List.of(50L, 120L, 130L, 250L));
        assertThat(gap.nanos()).isEqualTo(100);
        assertThat(gap.quietNanos()).isEqualTo(70);
        assertThat(gap.disturbances()).isEqualTo(2);
    }

    @Test
    void leaderThatSlept_ledUntilItsLastWord_whateverItSaysWhenItWakes() {
        history.leads("a/1", 10, 100, 200);
        history.ceased("a/1", 100, 900, "nothing was confirmed");
        history.leads("b/1", 11, 600, 610);
        assertThat(gaps())
                .extracting(LeaderlessPeriod::fromNanos, LeaderlessPeriod::untilNanos)
                .containsExactly(tuple(200L, 600L));
    }

    @Test
    void leaderThatResigned_ledUntilItWasNotified() {
        history.leads("a/1", 10, 100, 200);
        history.ceased("a/1", 100, 205, LeadershipPeriod.RESIGNED);
        history.leads("b/1", 11, 220, 230);
        assertThat(gaps())
                .extracting(LeaderlessPeriod::fromNanos, LeaderlessPeriod::untilNanos)
                .containsExactly(tuple(205L, 220L));
    }

    @Test
    void leaderThatWasKilled_ledUntilThen() {
        history.leads("a/1", 10, 100, 200);
        history.killed("a/", 208);
        history.leads("a/1", 12, 700, 710);
        assertThat(gaps()).extracting(LeaderlessPeriod::fromNanos).containsExactly(208L);
        assertThat(gaps()).extracting(LeaderlessPeriod::isSameCandidate).containsExactly(true);
    }

    private List<LeaderlessPeriod> gaps() {
        return LeaderlessPeriod.between(history.leaderships(), List.of());
    }
}
