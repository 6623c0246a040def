package io.matriarch.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.netty.channel.Channel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A connection past Netty's channels: nothing is lost, mixed up or left open. */
@Timeout(30)
@VerifyTier
class DirectSocketTest {
    private static final int TIMEOUT_MILLIS = 10_000;

    private final Transport transport = new Transport("test-direct");
    private final CompletableFuture<DirectSocket> accepted = new CompletableFuture<>();
    private final Recorder link = new Recorder();

    /** Answers what it is told, by what happens first. */
    private static final class Recorder implements DirectSocket.Owner {
        final CompletableFuture<Integer> firstByte = new CompletableFuture<>();
        final CompletableFuture<String> inputEnded = new CompletableFuture<>();
        final CompletableFuture<Throwable> failed = new CompletableFuture<>();
        final CompletableFuture<String> closed = new CompletableFuture<>();

        @Override
        public void take(ByteBuffer bytes) {
            int first = bytes.get();
            if (first == '!') {
                throw new OutOfMemoryError("of a test");
            }
            firstByte.complete(first);
        }

        @Override
        public void inputEnded() {
            inputEnded.complete("ended");
        }

        @Override
        public void failed(Throwable cause) {
            failed.complete(cause);
        }

        @Override
        public void closed() {
            closed.complete("closed");
        }
    }

    private Socket connect() throws Exception {
        Channel listening = transport
                .server((DirectSocket socket) -> {
                    socket.begin(link);
                    accepted.complete(socket);
                })
                .bind(InetAddress.getLoopbackAddress(), 0)
                .sync()
                .channel();
        InetSocketAddress address = (InetSocketAddress) listening.localAddress();
        transport.atEnd(() -> {
            DirectSocket socket = accepted.getNow(null);
            if (socket != null) {
                socket.close();
            }
        });
        Socket client = new Socket(address.getAddress(), address.getPort());
        client.setSoTimeout(TIMEOUT_MILLIS);
        return client;
    }

    private void onLoop(Runnable action) {
        transport.loop().execute(action);
    }

    @AfterEach
    void end() {
        transport.shutDown();
        transport.awaitEnd();
    }

    @Test
    void connectionEndsWithTheEventLoop() throws Exception {
        try (Socket client = connect()) {
            accepted.get(10, TimeUnit.SECONDS);

            transport.shutDown();
            transport.awaitEnd();

            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(link.closed).isCompletedWithValue("closed");
        }
    }

    /** The socket takes the first batches at once, a part of one, and the others when the reader has begun. */
    @Test
    void bytesKeepTheirOrderWhereTheSocketIsFull() throws Exception {
        try (Socket client = connect()) {
            DirectSocket socket = accepted.get(10, TimeUnit.SECONDS);
            CompletableFuture<Long> backlog = new CompletableFuture<>();
            CompletableFuture<Boolean> taken = new CompletableFuture<>();
            onLoop(() -> backlog.complete(sendNumbers(socket, taken)));
            assertThat(backlog.join()).as("bytes that the socket did not take").isPositive();
            assertThat(taken).isNotDone();

            TestPayload.assertArriving(client.getInputStream());
            assertThat(taken.get(10, TimeUnit.SECONDS)).isTrue();
            assertThat(transport.loop().submit(socket::waitingBytes).get()).isZero();
        }
    }

    private static long sendNumbers(DirectSocket socket, CompletableFuture<Boolean> taken) {
        Outbox outbox = new Outbox(socket, touched -> {});
        TestPayload.send(outbox);
        outbox.flushThen(taken::complete);
        return outbox.backlogBytes();
    }

    @Test
    void whoeverHearsThatBytesWereTakenMaySendMoreAtOnce() throws Exception {
        try (Socket client = connect()) {
            DirectSocket socket = accepted.get(10, TimeUnit.SECONDS);
            onLoop(() -> {
                Outbox outbox = new Outbox(socket, touched -> {});
                TestPayload.send(outbox);
                outbox.flushThen(isTaken -> TestPayload.send(outbox));
            });

            TestPayload.assertArriving(client.getInputStream());
            TestPayload.assertArriving(client.getInputStream());
        }
    }

    @Test
    void whoeverWaitsForBytesToBeTakenHearsOfTheEnd() throws Exception {
        CompletableFuture<Boolean> taken = new CompletableFuture<>();
        try (Socket client = connect()) {
            DirectSocket socket = accepted.get(10, TimeUnit.SECONDS);
            onLoop(() -> sendNumbers(socket, taken));
            client.setSoLinger(true, 0);
        }

        assertThat(taken.get(10, TimeUnit.SECONDS)).isFalse();
    }

    @Test
    void clientThatSaysNoMoreStillHears() throws Exception {
        try (Socket client = connect()) {
            DirectSocket socket = accepted.get(10, TimeUnit.SECONDS);
            client.getOutputStream().write(7);
            client.shutdownOutput();

            assertThat(link.firstByte.get(10, TimeUnit.SECONDS)).isEqualTo(7);
            link.inputEnded.get(10, TimeUnit.SECONDS);
            onLoop(() -> socket.writeNow(new byte[] {8}, 1));
            assertThat(client.getInputStream().read()).isEqualTo(8);
            assertThat(link.closed).isNotDone();
        }
    }

    @Test
    void nothingIsReadWhileReadingIsPaused() throws Exception {
        try (Socket client = connect()) {
            DirectSocket socket = accepted.get(10, TimeUnit.SECONDS);
            transport.loop().submit(() -> socket.setReading(false)).sync();
            client.getOutputStream().write(7);
            // What arrives is read in the same iteration of the loop in which a later connection is accepted.
            try (Socket later = new Socket(client.getInetAddress(), client.getPort())) {
                later.getOutputStream().write(9);
                assertThat(link.firstByte.get(10, TimeUnit.SECONDS)).isEqualTo(9);
            }
            transport.loop().submit(() -> socket.setReading(true)).sync();
        }
    }

    /** Such as a frame for which there is no memory: that costs one connection, not the server. */
    @Test
    void anErrorOfOneLinkLeavesTheLoopAlive() throws Exception {
        try (Socket client = connect()) {
            client.getOutputStream().write('!');

            assertThat(link.failed.get(10, TimeUnit.SECONDS)).isInstanceOf(OutOfMemoryError.class);
            assertThat(transport.loop().submit(() -> "alive").get()).isEqualTo("alive");
        }
    }

    @Test
    void resetReachesTheLink() throws Exception {
        try (Socket client = connect()) {
            accepted.get(10, TimeUnit.SECONDS);
            client.setSoLinger(true, 0);
        }

        assertThat(link.failed.get(10, TimeUnit.SECONDS)).isInstanceOf(IOException.class);
    }
}
