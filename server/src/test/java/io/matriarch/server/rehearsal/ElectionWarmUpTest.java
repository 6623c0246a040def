package io.matriarch.server.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionWarmUpTest {
    @Test
    void twoServersElectAgainWhenTheLeaderFails() {
        WarmUpEnsemble ensemble = new WarmUpEnsemble(1);
        assertThat(ensemble.elects()).isTrue();
        long traces = ensemble.traces();
        ensemble.losesLeader();
        assertThat(ensemble.elects()).isTrue();
        assertThat(ensemble.traces()).isGreaterThan(traces);
    }

    @Test
    void leadershipTransferCompletesTheWritesInFlight() {
        WarmUpEnsemble ensemble = new WarmUpEnsemble(2);
        assertThat(ensemble.elects()).isTrue();
        assertThat(ensemble.transfersLeadership()).isTrue();
        assertThat(ensemble.transfersLeadership()).isTrue();
    }

    @Test
    void stopsAfterEnoughRounds() {
        assertThat(ElectionWarmUp.run(9, TimeUnit.MINUTES.toNanos(1))).isEqualTo(9);
    }

    @Test
    void stopsAtTheDeadline() {
        assertThat(ElectionWarmUp.run(10, 0)).isZero();
    }
}
