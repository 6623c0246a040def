package io.matriarch.core.request.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FairQueueTest {
    private final FairQueue<Integer> queue = new FairQueue<>();

    @Test
    void equalItemsKeepTheirOrder_andARemovedOneIsSkipped() {
        List.of(3, 1, 4, 2).forEach(item -> queue.add(item, 10));
        queue.remove(4);

        assertThatThrownBy(() -> queue.add(1, 5)).isInstanceOf(IllegalStateException.class);
        assertThat(Stream.generate(() -> queue.poll(item -> true)).limit(4)).containsExactly(3, 1, 2, null);
        assertThat(queue.isEmpty()).isTrue();
    }

    @Test
    void aNewItemProceedsOnlyIfItFitsAndIsNext() {
        assertThat(queue.admit(1, 10, item -> true)).isTrue();
        assertThat(queue.admit(2, 10, item -> false)).isFalse();
        assertThat(queue.admit(3, 10, item -> true)).isFalse();
        assertThat(queue.admit(4, 1, item -> true)).isTrue();

        assertThat(Stream.generate(() -> queue.poll(item -> true)).limit(3)).containsExactly(2, 3, null);
    }

    @Test
    void smallItemsPassALargeOneForALimitedTime_andThenOnlyIfItDoesNotFit() {
        queue.add(0, 1_000);
        int small = 1;
        while (small < 1_000 && queue.admit(small, 10, item -> true)) {
            small++;
        }

        assertThat(small).isBetween(100, 200);
        assertThat(queue.peek(item -> true)).isZero();
        assertThat(queue.poll(item -> false)).isNull();
        assertThat(queue.poll(item -> item != 0)).isEqualTo(small);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 10, 30})
    void connectionsThatAlwaysWaitGetSimilarShares(int connections) {
        Random random = new Random(connections);
        long[] weights = random.ints(connections, 0, 7)
                .mapToLong(shift -> 1_000L << shift)
                .toArray();
        long[] received = new long[connections];
        for (int i = 0; i < connections; i++) {
            queue.add(i, weights[i]);
        }
        for (int turn = 0; turn < 20_000; turn++) {
            int next = queue.poll(item -> true);
            received[next] += weights[next];
            queue.add(next, weights[next]);
        }

        long mean = LongStream.of(received).sum() / connections;
        assertThat(LongStream.of(received))
                .allSatisfy(share -> assertThat(share).isBetween(mean / 2, mean * 2));
    }
}
