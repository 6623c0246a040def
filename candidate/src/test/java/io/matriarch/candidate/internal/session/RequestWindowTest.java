package io.matriarch.candidate.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RequestWindowTest {
    private final RequestWindow window = new RequestWindow();
    private final Queue<Sent> inFlight = new ArrayDeque<>();

    private record Sent(int bytes, Runnable done) {}

    @Test
    void anyLoad_isSentInOrder_andWithinTheLimits() {
        Random random = new Random(1);
        List<Integer> order = new ArrayList<>();
        int submitted = 0;
        while (submitted < 2000 || !inFlight.isEmpty()) {
            if (submitted < 2000 && (inFlight.isEmpty() || random.nextInt(3) > 0)) {
                int number = submitted++;
                int bytes = random.nextInt(20) == 0 ? random.nextInt(1 << 20) : 0;
                window.submit(bytes, done -> {
                    order.add(number);
                    inFlight.add(new Sent(bytes, done));
                });
            } else {
                inFlight.remove().done.run();
            }
            assertThat(inFlight).hasSizeLessThanOrEqualTo(RequestWindow.SLOTS);
            if (inFlight.size() > 1) {
                assertThat(inFlight.stream().mapToInt(Sent::bytes).sum())
                        .isLessThan(RequestWindow.SLOTS * RequestWindow.SLOT_BYTES);
            }
        }
        assertThat(order).hasSize(submitted).isSorted();
    }

    @Test
    void backlogThatIsAnsweredOnTheSendersThread_drainsWithoutRecursion() {
        window.submit(Integer.MAX_VALUE, done -> inFlight.add(new Sent(0, done)));
        AtomicInteger answered = new AtomicInteger();
        for (int i = 0; i < 100_000; i++) {
            window.submit(0, done -> {
                answered.incrementAndGet();
                done.run();
            });
        }
        assertThat(answered).hasValue(0);

        inFlight.remove().done.run();

        assertThat(answered).hasValue(100_000);
    }
}
