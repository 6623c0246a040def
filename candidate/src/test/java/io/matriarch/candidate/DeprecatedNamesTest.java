package io.matriarch.candidate;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Listeners that were written for the deprecated names keep receiving their events. */
@SuppressWarnings("deprecation")
class DeprecatedNamesTest {
    @Test
    void aWarningMatchesBothNames() {
        CandidacyEvent event = CandidacyEvent.Warning.of("no server is reachable");
        assertThat(event)
                .isInstanceOfSatisfying(
                        CandidacyEvent.Troubled.class,
                        old -> assertThat(old.what()).isEqualTo("no server is reachable"));
        assertThat(new CandidacyEvent.Troubled("denied").message()).isEqualTo("denied");
    }
}
