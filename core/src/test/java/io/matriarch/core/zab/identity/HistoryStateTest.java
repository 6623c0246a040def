package io.matriarch.core.zab.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The transitions that a running server may make. */
class HistoryStateTest {
    @ParameterizedTest
    @CsvSource({
        "NEW, LOST MEMBER OBSOLETE",
        "LOST, MEMBER OBSOLETE",
        "ALONE, MEMBER",
        "MEMBER, FORKED OBSOLETE",
        "ORIGINAL, MEMBER FORKED OBSOLETE",
        "FORKED, MEMBER OBSOLETE",
        "OBSOLETE, NEW"
    })
    void everyOtherTransitionIsRejected(HistoryState from, String legal) {
        for (HistoryState next : HistoryState.values()) {
            if (next == from || legal.contains(next.name())) {
                assertThat(from.to(next)).isEqualTo(next);
            } else {
                assertThatThrownBy(() -> from.to(next)).hasMessageContainingAll(from.name(), next.name());
            }
        }
    }
}
