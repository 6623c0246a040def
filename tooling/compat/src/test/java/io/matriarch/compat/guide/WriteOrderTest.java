package io.matriarch.compat.guide;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.compat.guide.LedgerTables.Write;
import java.util.List;
import org.junit.jupiter.api.Test;

class WriteOrderTest {
    private static Write write(String instance, long token, long beganNanos) {
        return new Write("", token, instance, beganNanos, 0);
    }

    @Test
    void leadersThatTakeTurns_areNeverLate() {
        assertThat(WriteOrder.late(List.of(write("a", 1, 10), write("a", 1, 20), write("b", 2, 30), write("a", 3, 40))))
                .isEmpty();
        assertThat(WriteOrder.late(List.of(write("a", 0, 10), write("b", 0, 20), write("a", 0, 30))))
                .isEmpty();
    }

    @Test
    void lowerToken_sharedToken_andOverlappingWork_areLate() {
        for (Write late : List.of(write("a", 1, 30), write("b", 1, 30), write("a", 2, 30), write("a", 0, 10))) {
            assertThat(WriteOrder.late(List.of(write("b", 2, 20), late))).containsExactly(late);
        }
    }
}
