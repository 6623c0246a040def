package io.matriarch.candidate.internal.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestWindowTest {
    private static final int TIMEOUT_MILLIS = 10_000;

    private long nowMillis;
    private final RequestWindow window = new RequestWindow(() -> TimeUnit.MILLISECONDS.toNanos(nowMillis));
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
                window.submit(bytes, TIMEOUT_MILLIS, done -> {
                    order.add(number);
                    inFlight.add(new Sent(bytes, done));
                });
            } else {
                inFlight.remove().done.run();
            }
            assertThat(inFlight).hasSizeLessThanOrEqualTo(RequestWindow.MAX_REQUESTS);
            if (inFlight.size() > 1) {
                assertThat(inFlight.stream().mapToInt(Sent::bytes).sum()).isLessThanOrEqualTo(RequestWindow.MAX_BYTES);
            }
        }
        assertThat(order).hasSize(submitted).isSorted();
    }

    /** The network adds a round trip to each request, and the server handles one request at a time. */
    private final class Link {
        private record Reply(long atMillis, Runnable done) {}

        private final Queue<Reply> replies = new ArrayDeque<>();
        private final int roundTripMillis;
        private int serviceMillis;
        private long lastReplyMillis;
        private long longestWaitMillis;

        Link(int roundTripMillis, int serviceMillis) {
            this.roundTripMillis = roundTripMillis;
            this.serviceMillis = serviceMillis;
        }

        /** Returns the time that a burst takes. */
        long burst(int requests) {
            long startMillis = nowMillis;
            for (int i = 0; i < requests; i++) {
                window.submit(0, TIMEOUT_MILLIS, done -> {
                    lastReplyMillis = Math.max(nowMillis + roundTripMillis, lastReplyMillis + serviceMillis);
                    longestWaitMillis = Math.max(longestWaitMillis, lastReplyMillis - nowMillis);
                    replies.add(new Reply(lastReplyMillis, done));
                });
            }
            while (!replies.isEmpty()) {
                Reply reply = replies.remove();
                nowMillis = reply.atMillis;
                reply.done.run();
            }
            return nowMillis - startMillis;
        }
    }

    @ParameterizedTest
    @CsvSource({"2", "20", "200"})
    void networkLatency_doesNotThrottle(int roundTripMillis) {
        Link link = new Link(roundTripMillis, 0);
        link.burst(2000);

        assertThat(link.burst(500)).isEqualTo(roundTripMillis);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "20, 2", "200, 1", "1, 5", "100, 15"})
    void slowServer_delaysARenewalByASmallPartOfTheLease(int roundTripMillis, int serviceMillis) {
        Link link = new Link(roundTripMillis, 0);
        link.burst(5000);
        nowMillis += TIMEOUT_MILLIS;
        link.serviceMillis = serviceMillis;

        link.burst(20_000);

        // The window grows until the first slow reply, which adds the time of the quick ones once more.
        long quickMillis = TIMEOUT_MILLIS / 32;
        long smallestWindowMillis = (long) RequestWindow.MIN_REQUESTS * serviceMillis;
        assertThat(link.longestWaitMillis)
                .isLessThanOrEqualTo(Math.max(quickMillis, smallestWindowMillis) + quickMillis + 2L * serviceMillis);
    }

    @Test
    void backlogThatIsAnsweredOnTheSendersThread_drainsWithoutRecursion() {
        window.submit(Integer.MAX_VALUE, TIMEOUT_MILLIS, done -> inFlight.add(new Sent(0, done)));
        AtomicInteger answered = new AtomicInteger();
        for (int i = 0; i < 100_000; i++) {
            window.submit(0, TIMEOUT_MILLIS, done -> {
                answered.incrementAndGet();
                done.run();
            });
        }
        assertThat(answered).hasValue(0);

        inFlight.remove().done.run();

        assertThat(answered).hasValue(100_000);
    }
}
