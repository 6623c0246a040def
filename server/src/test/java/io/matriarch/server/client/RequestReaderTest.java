package io.matriarch.server.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.RequestSize;
import io.matriarch.server.link.ReceiveBuffer;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The host's part of admission: a frame reaches the core only on credit or after AdmitRequest. */
class RequestReaderTest {
    private static final int LIMIT_BYTES = 128 << 10;

    private final RequestReader.ReadAhead memory = new RequestReader.ReadAhead(() -> LIMIT_BYTES);
    private final int idleReadBytes = memory.readLimitBytes();

    private final class Client implements RequestReader.Connection {
        final RequestReader reader = new RequestReader(this, memory);
        final List<Bytes> frames = new ArrayList<>();
        boolean hasCredit;
        boolean isAdmitted;
        boolean isAnnounced;
        boolean isBatchFull;
        boolean hasYielded;
        int reportedBytes;

        void read(ByteBuffer socket, int maxBytes) {
            int count = Math.min(maxBytes, socket.remaining());
            reader.take(socket.slice(socket.position(), count));
            socket.position(socket.position() + count);
        }

        void admit() {
            isAdmitted = !hasYielded;
            hasYielded = false;
            reader.admitted();
        }

        @Override
        public boolean startsFrame(ReceiveBuffer input) {
            return true;
        }

        @Override
        public boolean takeCredit(RequestSize size) {
            isAdmitted = hasCredit;
            return hasCredit;
        }

        @Override
        public void arriving(RequestSize size, int receivedBytes) {
            assertThat(isAdmitted)
                    .as("only an admitted request is announced again")
                    .isEqualTo(isAnnounced);
            assertThat(receivedBytes).isBetween(reportedBytes, size.frameBytes());
            assertThat(size.opcode()).isEqualTo(size.frameBytes() < RequestSize.HEADER_BYTES ? 0 : OpCode.MULTI);
            isAnnounced = true;
            reportedBytes = receivedBytes;
        }

        @Override
        public void received(Bytes frame, long nowNanos) {
            assertThat(isAdmitted).isTrue();
            frames.add(frame);
            isAdmitted = false;
            isAnnounced = false;
            reportedBytes = 0;
        }

        @Override
        public boolean yieldTurn() {
            assertThat(hasYielded).isFalse();
            hasYielded = isBatchFull;
            return isBatchFull;
        }

        @Override
        public void waitingChanged() {}
    }

    private static Bytes frame(int length) {
        byte[] frame = new byte[length];
        new Random(length).nextBytes(frame);
        if (length >= RequestSize.HEADER_BYTES) {
            ByteBuffer.wrap(frame).putInt(Integer.BYTES, OpCode.MULTI);
        }
        return Bytes.wrap(frame);
    }

    private static ByteBuffer stream(List<Bytes> frames) {
        ByteBuffer stream = ByteBuffer.allocate(frames.stream()
                .mapToInt(frame -> Integer.BYTES + frame.length())
                .sum());
        frames.forEach(frame -> stream.putInt(frame.length()).put(frame.toByteArray()));
        return stream.flip();
    }

    /** TLS delivers whole records, also beyond the read limit and while the reader waits. */
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "3, false", "4, true", "5, true", "6, true"})
    void framesArriveIntactAndInOrder_howeverTheyAreSplitAndAdmitted(int seed, boolean isEncrypted) {
        Random random = new Random(seed);
        List<Bytes> frames = Stream.generate(() -> frame(random.nextInt(1 << random.nextInt(18))))
                .limit(200)
                .toList();
        ByteBuffer socket = stream(frames);
        Client client = new Client();
        while (socket.hasRemaining() || client.reader.isWaiting()) {
            client.hasCredit = random.nextBoolean();
            client.isBatchFull = random.nextBoolean();
            int count = 1 + random.nextInt(1 << random.nextInt(17));
            if (client.reader.isWaiting() && (!isEncrypted || random.nextBoolean())) {
                client.admit();
            } else {
                client.read(socket, isEncrypted ? count : Math.min(count, client.reader.readLimitBytes()));
            }
        }

        assertThat(client.frames).isEqualTo(frames);
        assertThat(client.reader.isIdle()).isTrue();
        assertThat(memory.readLimitBytes()).isEqualTo(idleReadBytes);
    }

    /** Without credit, each admission announces the next request, which would keep one batch going. */
    @ParameterizedTest
    @CsvSource({"true, true, 16", "false, true, 16", "true, false, 100", "false, false, 100"})
    void aFullBatchTakesFewRequestsFromEachConnection(boolean hasCredit, boolean isBatchFull, int perTurn) {
        List<Bytes> frames =
                IntStream.range(20, 120).mapToObj(RequestReaderTest::frame).toList();
        Client client = new Client();
        client.hasCredit = hasCredit;
        client.isBatchFull = isBatchFull;
        client.read(stream(frames), Integer.MAX_VALUE);

        for (int taken = 0; taken < frames.size(); taken += perTurn) {
            if (taken > 0) {
                client.admit();
            }
            while (client.isAnnounced) {
                client.admit();
            }
            assertThat(client.frames).isEqualTo(frames.subList(0, Math.min(frames.size(), taken + perTurn)));
        }
        assertThat(client.reader.isIdle()).isTrue();
        assertThat(client.reader.isWaiting()).isFalse();
    }

    @Test
    void anIncompleteFrameGetsNoCredit_andItsProgressIsReported() {
        ByteBuffer socket = stream(List.of(frame(100_000)));
        Client client = new Client();
        client.hasCredit = true;
        client.read(socket, 104);
        assertThat(client.reader.isWaiting()).isTrue();

        client.admit();
        client.read(socket, 900);

        assertThat(client.reportedBytes).isEqualTo(1_000);
        assertThat(client.reader.readLimitBytes()).isEqualTo(99_000);
    }

    @Test
    void waitingConnectionsShareOneLimitForReadingAhead_andClosingReturnsIt() {
        ByteBuffer socket = stream(List.of(frame(100_000)));
        List<Client> clients = Stream.generate(Client::new).limit(200).toList();
        int readBytes = 0;
        for (Client client : clients) {
            client.read(socket.rewind(), client.reader.readLimitBytes());
            readBytes += socket.position();
        }
        assertThat(readBytes).isLessThan(LIMIT_BYTES + 256 * clients.size());

        clients.forEach(client -> client.reader.close());

        assertThat(memory.readLimitBytes()).isEqualTo(idleReadBytes);
    }
}
