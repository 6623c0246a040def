package io.matriarch.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.HeapLedger;
import io.matriarch.core.database.MemoryBudget;
import io.matriarch.server.link.ReceiveBuffer;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulated clients against the request memory of a 128 MB heap. One round is one scan. */
class RequestMemoryTest {
    private static final int SECOND = 1000 / SlowRequests.SCAN_MILLIS;

    private long treeBytes = 96L << 20;
    private final HeapLedger ledger = new HeapLedger(MemoryBudget.of(128 << 20, 0), () -> treeBytes);
    private final RequestMemory memory = new RequestMemory(() -> ledger);
    private final SlowRequests slow = new SlowRequests(memory, () -> {});
    private final List<Client> clients = new ArrayList<>();

    private final class Client implements RequestReader.Connection {
        final RequestReader reader = new RequestReader(this, memory, slow);
        final byte[] request;
        long unsentBytes;
        int position;
        int bytesPerRound = Integer.MAX_VALUE;
        int unanswered;
        int answered;
        int keepAlives;
        boolean isBlocked;
        boolean isEncrypted;
        boolean isFastSender;
        String eviction = "";
        final List<String> delays = new ArrayList<>();

        Client(byte[] request, int count) {
            this.request = request;
            this.unsentBytes = (long) request.length * count;
        }

        void run() {
            long left = eviction.isEmpty() ? Math.min(unsentBytes, bytesPerRound) : 0;
            while (left > 0 && !reader.account.isWaiting()) {
                int limit = isEncrypted ? 16 * 1024 : reader.readLimitBytes();
                int count = (int) Math.min(left, Math.min(request.length - position, limit));
                reader.take(ByteBuffer.wrap(request, position, count));
                position = (position + count) % request.length;
                left -= count;
                unsentBytes -= count;
            }
            while (!isBlocked && unanswered > 0) {
                unanswered--;
                answered++;
                reader.account.answered(false);
            }
        }

        @Override
        public boolean startsFrame(ReceiveBuffer input) {
            return true;
        }

        @Override
        public boolean hasHandshake() {
            return true;
        }

        @Override
        public void received(Bytes frame, long nowNanos) {
            assertThat(frame).isEqualTo(Bytes.wrap(request, 4, request.length - 4));
            unanswered++;
        }

        @Override
        public void waitingChanged() {}

        @Override
        public void keepAlive() {
            keepAlives++;
        }

        @Override
        public boolean isOutputBlocked() {
            return isBlocked;
        }

        @Override
        public boolean isPaused() {
            return false;
        }

        @Override
        public int timeoutMillis() {
            return 30_000;
        }

        @Override
        public boolean isFastSender() {
            return isFastSender;
        }

        @Override
        public void setFastSender(boolean isFast) {
            isFastSender = isFast;
        }

        @Override
        public void reportDelay(String description) {
            delays.add(description);
        }

        @Override
        public void evict(String reason) {
            eviction = reason;
            reader.close();
        }
    }

    private List<Client> connect(int count, int frameBytes, int opcode, int requests) {
        byte[] request = new byte[4 + frameBytes];
        new Random(frameBytes).nextBytes(request);
        ByteBuffer.wrap(request).putInt(frameBytes).putInt(1).putInt(opcode);
        List<Client> added = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            added.add(new Client(request, requests));
        }
        clients.addAll(added);
        return added;
    }

    private void run(int rounds) {
        for (int i = 0; i < rounds; i++) {
            clients.forEach(Client::run);
            slow.scan();
        }
    }

    private long heldBytes() {
        return clients.stream()
                .mapToLong(client -> client.reader.account.heldBytes())
                .sum();
    }

    private void assertOthersAreServedWithinTwoSeconds() {
        for (int frameBytes : new int[] {20, 1000, 100_000}) {
            Client quiet = connect(1, frameBytes, OpCode.SET_DATA, 1).get(0);
            run(2 * SECOND);
            assertThat(quiet.answered).as("a request of %d bytes", frameBytes).isOne();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1000, 100_000, 1_000_000})
    void stalledSendersDoNotDelayOthersWhileOutputIsFull(int frameBytes) {
        ledger.setOpenOutputBytes(ledger.limitBytes(HeapLedger.Buffer.OUTPUT));
        connect(1000, frameBytes, OpCode.SET_DATA, 1).forEach(client -> client.unsentBytes -= 10);
        run(1);
        assertThat(heldBytes()).isLessThan(memory.limitBytes());
        assertOthersAreServedWithinTwoSeconds();
        assertThat(clients).anyMatch(client -> client.eviction.contains("incomplete"));
    }

    @Test
    void aLargeRequestDoesNotWaitASecondForEachStalledOne_andLaterPausesAreTolerated() {
        ledger.setOpenOutputBytes(ledger.limitBytes(HeapLedger.Buffer.OUTPUT));
        connect(50, 1_000_000, OpCode.SET_DATA, 1).forEach(client -> client.unsentBytes -= 10);
        Client healthy = connect(1, 1_040_000, OpCode.SET_DATA, 1).get(0);
        connect(50, 1_000_000, OpCode.SET_DATA, 1).forEach(client -> client.unsentBytes -= 10);
        healthy.bytesPerRound = 50_000;
        run(25 * SECOND);
        assertThat(healthy.answered).isOne();

        run(10 * SECOND);
        List<Client> later = connect(2, 1_000_000, OpCode.SET_DATA, 1);
        later.forEach(client -> client.unsentBytes -= 10);
        run(SECOND * 3 / 4);
        later.forEach(client -> client.unsentBytes += 10);
        run(SECOND);
        assertThat(later).allMatch(client -> client.answered == 1);
    }

    @ParameterizedTest
    @CsvSource({"0, 200, 300000, 1000", "80, 40, 300000, 3000", "96, 12, 1000000, 7500", "96, 300, 1000000, 2000"})
    void aFastSenderOfLargeRequestsPassesSlowOnes(long treeMegabytes, int count, int frameBytes, int bytesPerRound) {
        treeBytes = treeMegabytes << 20;
        Client fast = connect(1, frameBytes, OpCode.SET_DATA, 1).get(0);
        run(1);
        List<Client> senders = connect(count, frameBytes, OpCode.SET_DATA, 100);
        senders.forEach(client -> client.bytesPerRound = bytesPerRound);
        for (int request = 2; request <= 20; request++) {
            fast.unsentBytes = fast.request.length;
            run(2 * SECOND);
            assertThat(fast.answered).isEqualTo(request);
        }
        assertThat(senders).anyMatch(client -> client.answered > 0);
    }

    @Test
    void slowSendersThatDelayOnlyEachOtherAreReportedAndStayConnected() {
        List<Client> senders = connect(12, 1_000_000, OpCode.SET_DATA, 3);
        senders.forEach(client -> client.bytesPerRound = 15_000);
        run(60 * SECOND);

        assertThat(senders).allMatch(client -> client.answered == 3);
        assertThat(senders.stream().flatMap(client -> client.delays.stream()))
                .isNotEmpty()
                .allMatch(delay -> delay.contains("976 KB") && delay.contains("slow clients hold"));
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 1000, 100_000, 1_000_000})
    void pipelinesOfBlockedReadersWaitWithoutDelayingOthers(int frameBytes) {
        List<Client> readers = connect(1000, frameBytes, OpCode.SET_DATA, 10_000);
        readers.forEach(client -> client.isBlocked = true);
        assertOthersAreServedWithinTwoSeconds();
        assertThat(heldBytes()).isLessThan(memory.limitBytes());
        assertThat(readers).allMatch(client -> client.eviction.isEmpty() && client.keepAlives > 1);
    }

    @Test
    void slowSendersBorrowUnusedMemoryUntilOutputNeedsIt() {
        treeBytes = 0;
        connect(35, 1_000_000, OpCode.SET_DATA, 1).forEach(client -> client.bytesPerRound = 10);
        run(10 * SECOND);
        assertThat(clients).allMatch(client -> client.eviction.isEmpty() && !client.reader.account.isWaiting());

        ledger.setOpenOutputBytes(ledger.limitBytes(HeapLedger.Buffer.OUTPUT));
        run(1);
        assertThat(heldBytes()).isLessThan(memory.limitBytes());
    }

    @Test
    void aPingResponseThatOvertakesFreesOnlyThePing() {
        RequestMemory.Account account = connect(1, 8, OpCode.PING, 0).get(0).reader.account;
        assertThat(account.admit(new RequestSize(100_000, OpCode.MULTI))).isTrue();
        assertThat(account.admit(new RequestSize(8, OpCode.PING))).isTrue();
        account.answered(true);
        assertThat(account.heldBytes()).isGreaterThan(1_000_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void healthySendersOfAnyKindAreServedAndReturnAllMemory(int seed) {
        Random random = new Random(seed);
        int[] opcodes = {OpCode.SET_DATA, OpCode.MULTI, OpCode.MULTI_READ, OpCode.SET_WATCHES, OpCode.PING};
        long parkingBytes = memory.parkingBytes();
        int readLimitBytes = memory.readLimitBytes();
        for (int i = 0; i < 200; i++) {
            int frameBytes = 8 + random.nextInt(1 << random.nextInt(21));
            Client client = connect(1, frameBytes, opcodes[random.nextInt(opcodes.length)], 5)
                    .get(0);
            client.bytesPerRound = frameBytes / 4 + random.nextInt(2 * frameBytes);
            client.isEncrypted = random.nextBoolean();
        }
        run(60 * SECOND);

        assertThat(clients).allMatch(client -> client.answered == 5 && client.reader.isIdle());
        assertThat(memory.parkingBytes()).isEqualTo(parkingBytes);
        assertThat(memory.readLimitBytes()).isEqualTo(readLimitBytes);
    }

    @Test
    void parkedRequestsThatCompleteTogetherReachTheCoreWithinTheLimit() {
        treeBytes = 0;
        connect(35, 1_000_000, OpCode.SET_DATA, 1).forEach(client -> client.bytesPerRound = 10);
        run(10 * SECOND);
        for (Client client : clients) {
            client.reader.take(ByteBuffer.wrap(client.request, client.position, (int) client.unsentBytes));
        }
        assertThat(clients.stream()
                        .mapToLong(client -> client.unanswered * 1_000_000L)
                        .sum())
                .isBetween(1L, memory.limitBytes());
    }
}
