package io.matriarch.compat;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An epoch ends among servers of ours; beside Apache's it does in {@link RollOverMatrix}. */
@Timeout(180)
@VerifyTier
class RollOverTest {
    @RegisterExtension
    static final Servers SERVERS = Servers.onDemand();

    @Test
    void noClientNoticesTheEndOfAnEpoch() throws Exception {
        RollOver.Outcome outcome =
                new RollOver(SERVERS, "ours", Collections.nCopies(3, Servers.underTest()), 400).run();
        assertThat(outcome.rollOvers()).isGreaterThan(1);
        assertThat(outcome.stepsDown()).isZero();
        assertThat(outcome.matriarch().errors()).isZero();
        assertThat(outcome.matriarch().reconnects()).isZero();
    }
}
