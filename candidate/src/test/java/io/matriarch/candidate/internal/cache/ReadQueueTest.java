package io.matriarch.candidate.internal.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class ReadQueueTest {
    private static final byte[] SMALL = new byte[100];
    private static final byte[] LARGE = new byte[900_000];

    /** More large replies than this hold up a renewal for so long that the session reconnects. */
    private static final int TOLERATED = 2;

    private final Queue<String> inFlight = new ArrayDeque<>();
    private final ReadQueue reads = new ReadQueue(inFlight::add);
    private int mostInFlight;

    /** Returns false if the scan was interrupted by a reconnect. */
    private boolean scan(int small, int large) {
        for (int i = 0; i < small + large; i++) {
            reads.add((i < small ? "/small" : "/large") + i);
        }
        while (!inFlight.isEmpty()) {
            mostInFlight = Math.max(mostInFlight, inFlight.size());
            boolean isLarge = inFlight.remove().startsWith("/large");
            reads.received(isLarge ? LARGE : SMALL);
            reads.done();
            if (isLarge && inFlight.size() > TOLERATED) {
                inFlight.clear();
                reads.reset();
                return false;
            }
        }
        return true;
    }

    @Test
    void largeZnodes_areReadOneAtATime_alsoAfterABurstOfSmallOnes() {
        assertThat(scan(100, 0)).isTrue();
        assertThat(mostInFlight).isEqualTo(ReadQueue.MAX_IN_FLIGHT);
        mostInFlight = 0;

        assertThat(scan(0, 40)).isTrue();

        assertThat(mostInFlight).isEqualTo(1);
    }

    @Test
    void largeZnodesBehindSmallOnes_interruptOneScanOnly() {
        assertThat(scan(100, 40)).isFalse();

        assertThat(scan(100, 40)).isTrue();

        mostInFlight = 0;
        assertThat(scan(100, 0)).isTrue();
        assertThat(mostInFlight).isEqualTo(ReadQueue.MAX_IN_FLIGHT);
    }
}
