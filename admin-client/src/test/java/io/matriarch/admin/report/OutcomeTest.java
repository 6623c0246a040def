package io.matriarch.admin.report;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OutcomeTest {
    @Test
    void aCombinationSucceedsOnlyIfBothPartsDo_inEitherOrder() {
        for (Outcome one : Outcome.values()) {
            for (Outcome other : Outcome.values()) {
                boolean areBothDone = one == Outcome.DONE && other == Outcome.DONE;
                assertThat(one.andChange(other).exitCode() == 0).isEqualTo(areBothDone);
                assertThat(one.andCheck(other).exitCode() == 0).isEqualTo(areBothDone);
                assertThat(one.andChange(other)).isEqualTo(other.andChange(one));
                assertThat(one.andCheck(other)).isEqualTo(other.andCheck(one));
            }
        }
    }

    @Test
    void changesClaimThatNothingChanged_onlyIfNeitherDid() {
        assertThat(Outcome.NOT_DONE.andChange(Outcome.NOT_DONE)).isEqualTo(Outcome.NOT_DONE);
        assertThat(Outcome.NOT_DONE.andChange(Outcome.DONE)).isEqualTo(Outcome.PARTLY_DONE);
        assertThat(Outcome.NOT_DONE.andChange(Outcome.UNKNOWN)).isEqualTo(Outcome.UNKNOWN);
    }

    @Test
    void aFailedCheckOutweighsAnUnknownOne() {
        assertThat(Outcome.UNKNOWN.andCheck(Outcome.NOT_DONE)).isEqualTo(Outcome.NOT_DONE);
        assertThat(Outcome.UNKNOWN.andCheck(Outcome.DONE)).isEqualTo(Outcome.UNKNOWN);
    }
}
