package io.matriarch.sim.check;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.zab.HeartbeatConfig;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StaleLeaderChecksTest {
    private static final long MILLIS = 1_000_000;

    private final StaleLeaderChecks checks = new StaleLeaderChecks(new HeartbeatConfig(400, 800));

    @BeforeEach
    void replaceTheLeader() {
        checks.leads(1, 8);
        checks.leads(2, 9);
    }

    private void assertViolationAt(long nanos) {
        assertThatThrownBy(() -> checks.answered(1, nanos))
                .isInstanceOf(InvariantViolation.class)
                .hasFieldOrPropertyWithValue("invariant", Invariant.ONE_LEADER_ANSWERS);
    }

    @Test
    void aFollowerThatLeavesEarlyExcusesReadsForThreeQuartersOfTheMaximumTimeout() {
        checks.left(8);
        checks.steps(1, 1_000 * MILLIS);
        checks.steps(1, 1_100 * MILLIS);
        assertThatCode(() -> checks.answered(1, 1_600 * MILLIS - 1)).doesNotThrowAnyException();
        assertViolationAt(1_600 * MILLIS);
    }

    @Test
    void aFollowerOfAnotherLeaderIsNoExcuse() {
        checks.left(9);
        checks.steps(1, 1_000 * MILLIS);
        assertViolationAt(1_000 * MILLIS);
    }
}
