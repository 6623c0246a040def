package io.matriarch.candidate.internal.blocking;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UniqueIdsTest {
    @Test
    void idsDiffer_withinASession_andBetweenSessions() {
        UniqueIds one = new UniqueIds();
        UniqueIds two = new UniqueIds();
        assertThat(List.of(one.next(), one.next(), two.next(), two.next())).doesNotHaveDuplicates();
    }
}
