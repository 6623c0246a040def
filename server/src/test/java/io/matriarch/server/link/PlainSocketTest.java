package io.matriarch.server.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What goes past Netty's pipeline is as safe as what goes through it. */
@Timeout(30)
@VerifyTier
class PlainSocketTest {
    private static final int DIAL_MILLIS = 2_000;

    private final Transport transport = new Transport("test-plain-socket");

    @AfterEach
    void end() {
        transport.shutDown();
        transport.awaitEnd();
    }

    /** Such as a frame for which there is no memory: that costs one connection, not the server. */
    @Test
    void anErrorOfOneLinkReachesItsHandlerAndLeavesTheLoopAlive() throws Exception {
        CompletableFuture<Throwable> caught = new CompletableFuture<>();
        ChannelInboundHandlerAdapter link = new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                caught.complete(cause);
            }
        };
        Error error = new OutOfMemoryError("of a test");
        try (ServerSocket listening = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Channel channel = transport
                    .client(DIAL_MILLIS, link)
                    .connect(new InetSocketAddress(listening.getInetAddress(), listening.getLocalPort()))
                    .sync()
                    .channel();
            transport
                    .loop()
                    .submit(() -> PlainSocket.passTo(
                            bytes -> {
                                throw error;
                            },
                            channel))
                    .sync();
            try (Socket other = listening.accept()) {
                other.getOutputStream().write(1);

                assertThat(caught.get(10, TimeUnit.SECONDS)).isSameAs(error);
                assertThat(transport.loop().submit(() -> "alive").get()).isEqualTo("alive");
            }
        }
    }
}
