package io.matriarch.core.request.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.Overload;
import io.matriarch.core.port.Event;
import io.matriarch.core.request.TestClient;
import io.matriarch.core.request.connection.Senders.Sender;
import io.matriarch.core.request.service.ClientService;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ADR 14: requests use bounded memory, and clients that are slow or send much do not block the others. */
class RequestAdmissionTest {
    private static final int LARGE = 1_000_000;

    private final Senders host = new Senders();
    private final ClientService service = host.server.clientService;
    /** The pool, and one request in each overdraft. */
    private final long limitBytes = host.ledger.limitBytes(HeapLedger.Buffer.REQUESTS) / 2 + (1 << 20) + (170 << 10);

    private List<Sender> stall(int clients, int dataBytes) {
        List<Sender> stalled = host.connect(clients, Senders.write(dataBytes), 1);
        stalled.forEach(sender -> sender.withholdsLastByte = true);
        return stalled;
    }

    private void assertOthersAreServedWithinTwoSeconds() {
        for (int dataBytes : new int[] {20, 1000, 100_000}) {
            Sender quiet = host.connect(Senders.write(dataBytes), 1);
            host.run(2_000);
            assertThat(quiet.answered).as("a request of %d bytes", dataBytes).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 100_000, LARGE})
    void stalledSendersDoNotDelayOthersWhileOutputIsFull(int dataBytes) {
        host.fillOutput();
        stall(1000, dataBytes);
        host.run(Senders.ROUND_MILLIS);

        assertOthersAreServedWithinTwoSeconds();
        assertThat(host.peakBytes).isLessThan(limitBytes);
        assertThat(host.warnings).anyMatch(text -> text.contains("incomplete"));
    }

    @Test
    void aLargeRequestDoesNotWaitASecondForEachStalledOne() {
        host.fillOutput();
        stall(50, LARGE);
        Sender healthy = host.connect(Senders.write(1_040_000), 1);
        stall(50, LARGE);
        healthy.bytesPerRound = 50_000;

        host.run(25_000);

        assertThat(healthy.answered).isOne();
    }

    @Test
    void aPauseIsToleratedWhileNoOtherRequestWaits() {
        host.fillOutput();
        List<Sender> paused = stall(2, 900_000);
        host.run(5_000);

        paused.forEach(sender -> sender.withholdsLastByte = false);
        host.run(100);

        assertThat(paused).allMatch(sender -> sender.answered == 1);
    }

    @Test
    void slowSendersThatDelayOnlyEachOtherAreReportedAndStayConnected() {
        List<Sender> slow = host.connect(12, Senders.write(LARGE), 3);
        slow.forEach(sender -> sender.bytesPerRound = 15_000);

        host.run(60_000);

        assertThat(slow).allMatch(sender -> sender.answered == 3);
        assertThat(host.warnings).isNotEmpty().allMatch(text -> text.contains("Delaying") && text.contains("-Xmx"));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 1000, 100_000, LARGE})
    void pipelinesOfBlockedReadersWaitWithoutDelayingOthers(int dataBytes) {
        host.connect(new Request.SetData("/", Bytes.wrap(new byte[LARGE]), -1), 1);
        host.run(Senders.ROUND_MILLIS);
        List<Sender> readers = host.connect(200, Senders.write(dataBytes), 10_000);
        for (Sender reader : readers) {
            reader.reads = false;
            for (int i = 0; i < 4; i++) {
                reader.client.send(new Request.GetData("/", false));
            }
        }

        assertOthersAreServedWithinTwoSeconds();
        assertThat(host.peakBytes).isLessThan(limitBytes);
        assertThat(readers).noneMatch(reader -> reader.isClosed);
    }

    /** Output memory suffices for these readers, but their requests fill the pool. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stalledReadersThatHoldHalfOfThePoolAreDisconnectedOnlyIfOthersWait(boolean othersWait) {
        host.connect(new Request.SetData("/", Bytes.wrap(new byte[LARGE]), -1), 1);
        host.run(Senders.ROUND_MILLIS);
        List<Sender> readers = new ArrayList<>();
        for (int dataBytes : new int[] {100_000, 400_000, 200_000}) {
            Sender reader = host.connect(Senders.write(dataBytes), 0);
            reader.reads = false;
            IntStream.range(0, 4).forEach(i -> reader.client.send(new Request.GetData("/", false)));
            reader.client.frame(reader.frame);
            readers.add(reader);
        }
        host.connect(othersWait ? 3 : 1, Senders.write(500_000), 1);
        host.commits = false;
        host.run(2_000);
        assertThat(readers).noneMatch(reader -> reader.isClosed);

        readers.forEach(reader -> service.take(host.server.now(), new Event.ClientStalled(reader.client.link, 2_000)));
        host.run(200);

        assertThat(readers).map(reader -> reader.isClosed).containsExactly(false, othersWait, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSlowReaderThatHoldsAnOverdraftIsDisconnectedOnlyIfARequestOfThatSizeWaits(boolean anotherWaits) {
        host.connect(new Request.SetData("/", Bytes.wrap(new byte[LARGE]), -1), 1);
        host.run(Senders.ROUND_MILLIS);
        Sender reader = host.connect(Senders.write(500_000), 0);
        Sender healthy = host.connect(Senders.write(500_000), 0);
        List<Sender> filling = host.connect(30, Senders.write(100_000), 0);
        host.commits = false;
        for (Sender sender : filling) {
            sender.unsent = service.requestBytes() > host.ledger.limitBytes(HeapLedger.Buffer.REQUESTS) / 2 ? 0 : 1;
            host.run(Senders.ROUND_MILLIS);
        }
        host.server.loseOutcomes(); // these writes keep the pool full

        reader.reads = false;
        reader.unsent = 1;
        host.run(100);
        IntStream.range(0, 20).forEach(i -> reader.client.send(new Request.GetData("/", false)));
        host.commits = true;
        host.run(100);
        healthy.unsent = anotherWaits ? 1 : 0;
        host.run(2_000);

        assertThat(reader.isClosed).isEqualTo(anotherWaits);
        assertThat(healthy.answered).isEqualTo(anotherWaits ? 1 : 0);
        assertThat(filling).noneMatch(sender -> sender.isClosed);
    }

    @Test
    void aPipelineLeavesRoomForOthers() {
        Sender busy = host.connect(Senders.write(10_000), 1_000);
        List<Sender> others = host.connect(20, Senders.write(10_000), 1);
        host.commits = false;

        host.run(100);

        assertThat(busy.unsent).isBetween(900, 980);
        assertThat(others).allMatch(sender -> sender.unsent == 0);
    }

    @Test
    void aFullPoolEndsTheCredit_butAdmitsTinyRequests() {
        List<Sender> filling = host.connect(1000, Senders.write(1_000), 1);
        List<Sender> locks = host.connect(50, TestClient.create(OpCode.CREATE, "/lock-", 3), 1);
        assertThat(service.requestCreditBytes()).isBetween(1L, limitBytes / 4);
        host.commits = false;

        host.run(100);

        assertThat(service.requestCreditBytes()).isZero();
        assertThat(locks).allMatch(sender -> sender.unsent == 0);
        assertThat(host.ledger.overload().count(Overload.REQUEST_DELAYED))
                .isPositive()
                .isEqualTo(filling.stream().filter(sender -> sender.isWaiting).count());
        Sender last = filling.get(999);
        assertThatThrownBy(() -> last.client.frame(last.frame)).hasMessageContaining("not admitted");
    }

    @Test
    void slowSendersBorrowUnusedMemoryUntilOutputNeedsIt() {
        List<Sender> slow = stall(5, LARGE);
        host.run(10_000);
        assertThat(slow).noneMatch(sender -> sender.isClosed || sender.isWaiting);

        host.fillOutput();
        host.run(100);

        assertThat(service.requestBytes()).isLessThan(limitBytes);
    }

    @Test
    void borrowedMemoryIsNotLentAgainWhileItsRequestsWaitForACommit() {
        List<Sender> slow = host.connect(40, Senders.write(LARGE), 1);
        slow.forEach(sender -> sender.bytesPerRound = 10_000);
        host.commits = false;

        host.run(25_000);

        assertThat(host.peakBytes).isLessThan(limitBytes + host.ledger.spareBytes(0));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void healthySendersOfAnyKindAreServed_andAllMemoryReturnsAlsoAfterDisconnects(int seed) {
        Random random = new Random(seed);
        List<Sender> senders = new ArrayList<>();
        for (int i = 0; i < 120; i++) {
            int bytes = random.nextInt(1 << random.nextInt(20));
            Request request = switch (random.nextInt(4)) {
                case 0 -> new Request.Multi(List.of(Senders.write(bytes)));
                case 1 -> new Request.MultiRead(Collections.nCopies(1 + bytes / 500, new Request.GetData("/", false)));
                case 2 -> new Request.Sync("/");
                default -> Senders.write(bytes);
            };
            Sender sender = host.connect(request, 5);
            sender.bytesPerRound = sender.frame.length() / 4 + random.nextInt(2 * sender.frame.length());
            senders.add(sender);
        }
        for (int i = 0; i < 40; i++) {
            host.commits = random.nextBoolean();
            host.run(Senders.ROUND_MILLIS);
            Sender leaving = senders.remove(random.nextInt(senders.size()));
            leaving.isClosed = true;
            service.linkDown(host.server.now(), leaving.client.link, "reset");
        }
        host.commits = true;
        host.run(20_000);

        assertThat(senders).allMatch(sender -> sender.answered == 5 && !sender.isClosed);
        assertThat(service.requestBytes()).isZero();
        assertThat(service.requestCreditBytes()).isEqualTo(host.ledger.limitBytes(HeapLedger.Buffer.REQUESTS) / 4);
    }
}
