package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.port.RequestSize;
import io.matriarch.core.request.ClientQueueLimits;
import io.matriarch.core.request.flow.RequestBacklog;
import io.matriarch.wire.client.OpCode;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ADR 14: the accounts of {@link RequestAdmission}, one step at a time. */
class RequestPoolTest {
    private static final int SCAN_MILLIS = 50;
    private static final int LARGE = 200_000;
    private static final long LARGE_BYTES = size(LARGE).heapBytes();

    private final HeapLedger ledger = new HeapLedger(MemoryBudget.of(24 << 20, 0), () -> 0);
    private final RequestBacklog backlog = new RequestBacklog(ClientQueueLimits.DEFAULT, effect -> {});
    private final RequestAdmission pool = new RequestAdmission(ledger, backlog, effect -> {});
    private long links;
    private Now now = new Now(0, 0);

    private static RequestSize size(int frameBytes) {
        return new RequestSize(frameBytes, OpCode.SET_DATA);
    }

    private ClientConnection connect() {
        return new ClientConnection(now, new Event.ClientLinkUp(new LinkId(++links), "10.0.0.1"), backlog, false);
    }

    private ClientConnection holding(long bytes) {
        ClientConnection link = connect();
        backlog.add(link.requests(), 0, bytes);
        return link;
    }

    private ClientConnection sends(ClientConnection link, int frameBytes, int receivedBytes) {
        pool.arriving(now, link, new Event.RequestArriving(link.id(), size(frameBytes), receivedBytes));
        return link;
    }

    private ClientConnection announce(int frameBytes) {
        return sends(connect(), frameBytes, 0);
    }

    private @Nullable ClientConnection victimAfter(int scans) {
        for (int i = 0; i < scans; i++) {
            now = new Now(now.plusMillis(SCAN_MILLIS), 0);
            pool.scan(now, SCAN_MILLIS);
        }
        return pool.reclaim(now, List.of());
    }

    private void leaveSpare(long bytes) {
        ledger.setOpenOutputBytes(1_000);
        ledger.setHostOutputBytes(ledger.spareBytes(0) - bytes - 1_000);
    }

    @Test
    void admittedAndUnansweredRequestsLowerTheCredit() {
        holding(1_000);
        announce(LARGE);

        assertThat(pool.usedBytes()).isEqualTo(1_000 + LARGE_BYTES);
        assertThat(pool.creditBytes()).isEqualTo(pool.limitBytes() / 2 - pool.usedBytes());
        assertThat(pool.needsScans()).isFalse();
    }

    @Test
    void aFullPoolAdmitsOneRequestOfEachSize() {
        holding(pool.limitBytes());

        assertThat(IntStream.of(8 << 10, 160 << 10, LARGE, LARGE, 9_000, 1_000)
                        .mapToObj(bytes -> pool.isWaiting(announce(bytes))))
                .containsExactly(false, false, false, true, true, true);
        assertThat(pool.needsScans()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anOverdraftTakesNoRoomFromThePool(int missingBytes) {
        holding(pool.limitBytes() - LARGE_BYTES + missingBytes);

        assertThat(pool.isWaiting(announce(2 * LARGE))).isFalse();
        assertThat(pool.isWaiting(announce(LARGE))).isEqualTo(missingBytes > 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anOverdraftEndsWhenItsRequestFitsIntoThePool(int missingBytes) {
        holding(pool.limitBytes() - LARGE_BYTES + missingBytes);
        ClientConnection answered = holding(1_000);
        announce(LARGE);
        backlog.remove(answered.requests(), 0, 1_000);

        assertThat(pool.isWaiting(announce(2 * LARGE))).isEqualTo(missingBytes > 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPipelineHoldsAtMostWhatStaysFree(int missingBytes) {
        ClientConnection other = holding(missingBytes);
        ClientConnection link = sends(holding(pool.limitBytes() / 2 - LARGE_BYTES), LARGE, 0);
        assertThat(pool.isWaiting(link)).isEqualTo(missingBytes > 0);

        backlog.remove(other.requests(), 0, missingBytes);
        assertThat(victimAfter(1)).isNull();
        assertThat(pool.isWaiting(link)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void onlyASlowRequestMovesToSpareMemory_ifItFits(int missingBytes) {
        leaveSpare(LARGE_BYTES - missingBytes);
        ClientConnection link = announce(LARGE);
        assertThat(victimAfter(0)).isNull();
        assertThat(pool.needsScans()).isFalse();

        assertThat(victimAfter(1)).isNull();
        assertThat(victimAfter(9)).isNull();
        assertThat(pool.needsScans()).isEqualTo(missingBytes == 0);
        assertThat(pool.creditBytes()).isEqualTo(pool.limitBytes() / 2 - missingBytes * LARGE_BYTES);
        assertThat(pool.usedBytes()).isEqualTo(LARGE_BYTES);
        pool.closed(link);
        assertThat(pool.usedBytes()).isZero();
    }

    @Test
    void aSenderIsStalledAfterFourScansWithoutASixteenthOfItsRequest() {
        leaveSpare(0);
        holding(pool.limitBytes());
        ClientConnection link = announce(LARGE);
        announce(LARGE);
        assertThat(victimAfter(3)).isNull();
        sends(link, LARGE, LARGE / 16);
        assertThat(victimAfter(3)).isNull();
        sends(link, LARGE, LARGE / 8 - 1);

        assertThat(victimAfter(1)).isSameAs(link);
        assertThat(pool.describe(link)).contains(LARGE + " bytes", "incomplete");
    }

    @Test
    void theOldestBorrowerMayFinishUnlessOutputNeedsItsMemory() {
        leaveSpare(LARGE_BYTES);
        holding(pool.limitBytes());
        ClientConnection oldest = announce(LARGE);
        assertThat(victimAfter(1)).isNull();
        ClientConnection next = announce(LARGE);
        announce(LARGE);

        assertThat(victimAfter(4)).isSameAs(next);
        leaveSpare(0);
        assertThat(victimAfter(0)).isSameAs(oldest);
    }

    @Test
    void theRoomOfAStalledSenderGoesToTheNewestRequest() {
        holding(pool.limitBytes());
        ClientConnection stalled = announce(LARGE);
        List<ClientConnection> waiting = List.of(announce(LARGE), announce(LARGE));
        pool.closed(stalled);
        pool.admitNewest(now);

        assertThat(waiting).map(pool::isWaiting).containsExactly(true, false);
    }
}
