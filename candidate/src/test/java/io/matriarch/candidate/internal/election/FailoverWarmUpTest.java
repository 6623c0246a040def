package io.matriarch.candidate.internal.election;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FailoverWarmUpTest {
    @Test
    void candidateWaits_andComesToLead() {
        assertThat(new FailoverWarmUp().play()).isTrue();
    }
}
