package io.matriarch.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a link sends arrives whole and in order, whichever way it takes. */
@Timeout(30)
@VerifyTier
class OutboxTest {
    private static final int DIAL_MILLIS = 2_000;

    private final Transport transport = new Transport("test-outbox");

    @AfterEach
    void end() {
        transport.shutDown();
        transport.awaitEnd();
    }

    /** The socket takes the first batches at once, a part of one, and the others when the reader has begun. */
    @Test
    void bytesKeepTheirOrderWhereTheSocketIsFull() throws Exception {
        try (ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Channel channel = transport
                    .client(DIAL_MILLIS, new ChannelInboundHandlerAdapter())
                    .connect(new InetSocketAddress(listening.getInetAddress(), listening.getLocalPort()))
                    .sync()
                    .channel();
            try (Socket reader = listening.accept()) {
                CompletableFuture<Long> backlog = new CompletableFuture<>();
                transport.loop().execute(() -> backlog.complete(sendNumbers(channel)));
                assertThat(backlog.join())
                        .as("bytes that the socket did not take")
                        .isPositive();

                TestPayload.assertArriving(reader.getInputStream());
            }
        }
    }

    private static long sendNumbers(Channel channel) {
        Outbox outbox = new Outbox(channel, touched -> {});
        TestPayload.send(outbox);
        return outbox.backlogBytes();
    }
}
