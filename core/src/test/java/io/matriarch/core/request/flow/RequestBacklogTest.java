package io.matriarch.core.request.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.request.ClientQueueLimits;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RequestBacklogTest {
    private final RequestBacklog backlog =
            new RequestBacklog(new ClientQueueLimits(4, 1_000, 100, 2_000, 500_000, 1 << 20), effect -> {});
    private final RequestBacklog.Account own = new RequestBacklog.Account(new LinkId(1)) {};
    private final RequestBacklog.Account other = new RequestBacklog.Account(new LinkId(2)) {};

    private boolean isPausedAfter(long changeBytes) {
        if (changeBytes > 0) {
            backlog.add(own, 0, changeBytes);
            backlog.pauseIfFull(own);
        } else {
            backlog.remove(own, 0, -changeBytes);
            backlog.resumeIfDrained(own);
        }
        return own.isPaused();
    }

    @Test
    void aConnectionIsPausedFromItsLimitOfBytesUntilHalfIsAnswered() {
        assertThat(LongStream.of(500, 499, 1, -499, -1).mapToObj(this::isPausedAfter))
                .containsExactly(false, false, true, true, false);
        assertThat(backlog.throttle().metrics().pauses()).isZero();
    }

    @Test
    void theTotalLimitPausesOnlyAConnectionThatHasRequests() {
        backlog.add(other, 0, 1_998);
        assertThat(LongStream.of(1, 1).mapToObj(this::isPausedAfter)).containsExactly(false, true);
        backlog.add(other, 0, 2);
        assertThat(LongStream.of(-1, -1).mapToObj(this::isPausedAfter)).containsExactly(true, false);
        backlog.pauseIfFull(own);

        assertThat(own.isPaused()).isFalse();
        assertThat(backlog.throttle().metrics().pauses()).isOne();
    }

    @Test
    void queuedReadsWaitOnlyAboveBothTheirAllowanceAndTheTotal() {
        OutputMemory memory = new OutputMemory(new HeapLedger(MemoryBudget.of(3 << 20, 0), () -> 0));
        memory.setConnections(8);
        backlog.addDue(own, memory.allowanceBytes());
        backlog.addDue(other, memory.limitBytes() / 16 - memory.allowanceBytes());
        assertThat(backlog.hasMuchDue(other, memory)).isFalse();

        backlog.addDue(other, 1);
        assertThat(backlog.hasMuchDue(other, memory)).isTrue();
        assertThat(backlog.hasMuchDue(own, memory)).isFalse();
    }
}
