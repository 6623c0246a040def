package io.matriarch.core.request.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.database.Overload;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.tree.HeapEstimate;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Stat;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Response;
import io.matriarch.wire.client.WatchEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ADR 14: output is counted once, for as long as a client has not read it. */
class OutputMemoryTest {
    private static final Stat STAT = new Stat(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    private final HeapLedger ledger = new HeapLedger(MemoryBudget.of(3 << 20, 0), () -> 0);
    private final long sixteenth = ledger.limitBytes(HeapLedger.Buffer.OUTPUT) / 16;
    private final OutputMemory memory = new OutputMemory(ledger);
    private final List<Effect> effects = new ArrayList<>();
    private final SendWindow window = new SendWindow(ClientQueueLimits.DEFAULT, memory, effects::add);
    private final ConnectionOutput first = new ConnectionOutput(new LinkId(1));
    private final ConnectionOutput second = new ConnectionOutput(new LinkId(2));

    private static Now at(long millis) {
        return new Now(millis * 1_000_000, millis);
    }

    private static Reply data(byte[] array) {
        return new Reply(1, 1, ErrorCode.OK, new Response.Data(Bytes.wrap(array), STAT));
    }

    private static Reply event(long pathLength) {
        return Reply.notification(1, new WatchEvent(1, 3, "/".repeat((int) pathLength)));
    }

    private long sentReplies() {
        return effects.stream().filter(Effect.SendReply.class::isInstance).count();
    }

    @Test
    void theAllowancesAndTheLimitAddUpToTheBuffer() {
        memory.setConnections(8);

        assertThat(memory.limitBytes() + 8 * memory.allowanceBytes()).isEqualTo(16 * sixteenth);
    }

    @Test
    void aResponseLeavesRoomForSmallerOnesAndForEvents() {
        memory.charge(first, 5 * sixteenth);
        ledger.setHostOutputBytes(sixteenth);

        assertThat(memory.missingBytes(6 * sixteenth + 1)).isOne();
        assertThat(window.admits(second, new ReadCost(6 * sixteenth, 0, 0))).isTrue();
        assertThat(window.admits(second, new ReadCost(6 * sixteenth + 1, 0, 0))).isFalse();
        assertThat(window.admits(first, new ReadCost(2 * sixteenth, 0, 0))).isTrue();
        assertThat(ledger.overload().count(Overload.RESPONSE_DELAYED)).isOne();
        assertThat(window.nextWaiting(ConnectionOutput::wanted)).isNull();

        memory.charge(first, -1);
        assertThat(window.nextWaiting(ConnectionOutput::wanted)).isSameAs(second);
        assertThat(second.isWaitingForOthers()).isFalse();
    }

    @Test
    void queuedEventsDelayOnlyTheLargestResponses() {
        for (int i = 0; i < 12; i++) {
            first.queueEvent(memory.events(), event(sixteenth));
        }

        assertThat(memory.missingBytes(4 * sixteenth)).isEqualTo(-sixteenth);
        assertThat(memory.missingBytes(4 * sixteenth + 1)).isPositive();
        assertThat(window.isScarce()).isTrue();
    }

    @Test
    void memoryIsScarceFromAQuarterOfTheLimit() {
        memory.charge(first, memory.limitBytes() / 4 - 1);
        assertThat(window.isScarce()).isFalse();
        memory.charge(first, 1);
        assertThat(window.isScarce()).isTrue();
    }

    @Test
    void aWaitingResponseMakesMemoryScarce_andBecomesOverdue() {
        ledger.setHostOutputBytes(16 * sixteenth);
        assertThat(window.admits(first, new ReadCost(memory.allowanceBytes(), 0, 0)))
                .isTrue();
        assertThat(window.admits(first, new ReadCost(2 * sixteenth, 0, 0))).isFalse();
        first.scan(at(0));
        first.scan(at(100));

        assertThat(window.isScarce()).isTrue();
        assertThat(first.isOverdue(at(UnreadOutput.SLOW_MILLIS - 1))).isFalse();
        assertThat(first.isOverdue(at(UnreadOutput.SLOW_MILLIS))).isTrue();
        window.drop(first);
        assertThat(first.isWaitingForOthers()).isFalse();
        assertThat(window.isScarce()).isFalse();
    }

    @Test
    void dataCountsOnlyAfterTheTreeDropsIt_andItsReadersShareTheCost() {
        byte[] array = new byte[SharedBuffers.MIN_DATA_BYTES];
        long arrayBytes = HeapEstimate.ofArray(array.length);
        window.send(first, data(array));
        window.send(second, data(array));
        window.send(second, data(array));
        assertThat(memory.usedBytes()).isEqualTo(3 * ReplySize.FIXED_BYTES);
        long missingBytes = memory.missingBytes(0);

        memory.shared().released(array);
        assertThat(memory.usedBytes()).isEqualTo(3 * ReplySize.FIXED_BYTES + arrayBytes);
        assertThat(memory.missingBytes(0)).isEqualTo(missingBytes + arrayBytes);
        assertThat(first.responseBytes()).isEqualTo(ReplySize.FIXED_BYTES + arrayBytes / 3);
        assertThat(second.responseBytes()).isEqualTo(2 * first.responseBytes());

        window.taken(first);
        window.drop(second);
        assertThat(memory.usedBytes()).isZero();
    }

    @Test
    void aSlowReaderGetsNothingMoreUntilItHasRead_andPaysForWhatWaits() {
        byte[] array = new byte[20_000];
        window.send(first, data(new byte[20_000]));
        first.scan(at(0));
        first.scan(at(UnreadOutput.SLOW_MILLIS - 1));
        assertThat(first.unread().isSlowReader()).isFalse();
        first.scan(at(UnreadOutput.SLOW_MILLIS));
        window.send(first, data(array));
        memory.shared().released(array);

        assertThat(sentReplies()).isOne();
        assertThat(first.responseBytes()).isGreaterThan(array.length).isEqualTo(memory.usedBytes());
        window.taken(first);
        assertThat(sentReplies()).isEqualTo(2);
        assertThat(first.unread().awaitedMillis(at(5_000))).isZero();
    }

    @Test
    void aStallNeedsUnreadOutput_andEndsUnlessTheHostRepeatsIt() {
        first.unread().stalled(at(0));
        assertThat(first.unread().isStalled(at(0))).isFalse();
        window.send(first, data(new byte[20_000]));
        first.unread().stalled(at(0));

        assertThat(first.unread().isStalled(at(1_199))).isTrue();
        assertThat(first.unread().isStalled(at(1_200))).isFalse();
    }

    @Test
    void anEventIsStoredOnce_untilItsLastWatcherHasIt() {
        Reply event = event(10_000);
        first.queueEvent(memory.events(), event);
        long aloneBytes = memory.usedBytes();
        second.queueEvent(memory.events(), event);
        assertThat(aloneBytes).isGreaterThan(10_000);
        assertThat(memory.usedBytes() - aloneBytes).isBetween(1L, 200L);
        assertThat(first.unsentEventBytes()).isEqualTo(ReplySize.of(event));

        window.sendWaiting(first);
        assertThat(first.unsentEventBytes()).isZero();
        assertThat(memory.usedBytes()).isEqualTo(aloneBytes);
        window.drop(second);
        assertThat(memory.usedBytes()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, 2", "1, 0"})
    void aClosingConnectionGetsNoReplyAfterAnEventThatExceedsItsAllowance(int excessBytes, int sent) {
        first.queueEvent(memory.events(), event(memory.allowanceBytes() - ReplySize.FIXED_BYTES + excessBytes));
        window.send(first, data(new byte[1]));
        window.flush(first);

        assertThat(sentReplies()).isEqualTo(sent);
    }

    @Test
    void outputAboveTheLimitIsFreedAtOnce() {
        window.setOverflowListener(() -> second.evict(window));
        second.queueEvent(memory.events(), event(1));
        memory.charge(first, memory.limitBytes() - memory.usedBytes() - ReplySize.FIXED_BYTES);
        window.send(second, data(new byte[0]));
        assertThat(second.isEvicted()).isFalse();

        window.send(second, data(new byte[0]));
        assertThat(second.isEvicted()).isTrue();
        assertThat(memory.usedBytes()).isEqualTo(first.responseBytes());
    }
}
