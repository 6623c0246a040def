package io.matriarch.server.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@VerifyTier
class PrivateNetworkTest {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final InetSocketAddress NAME = new InetSocketAddress(InetAddress.getLoopbackAddress(), 10);

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aListenerAcceptsOnlySocketsOfItsNetwork(boolean isDirect) throws Exception {
        BlockingQueue<SocketAddress> accepted = new LinkedBlockingQueue<>();
        try (PrivateNetwork network = new PrivateNetwork();
                Socket stranger = new Socket()) {
            Transport transport = new Transport("private", network);
            try {
                ServerBootstrap server = isDirect
                        ? transport.server((DirectSocket socket) -> accepted.add(socket.remoteAddress()))
                        : transport.server(new ChannelInitializer<Channel>() {
                            @Override
                            protected void initChannel(Channel channel) {
                                accepted.add(channel.remoteAddress());
                            }
                        });
                Channel listener =
                        server.bind(transport.bindAddress(NAME)).sync().channel();
                transport.addListener(NAME, listener);

                stranger.connect(listener.localAddress(), TIMEOUT_MILLIS);
                Socket member = network.connect(NAME.getPort(), TIMEOUT_MILLIS);

                assertThat(accepted.poll(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS))
                        .isEqualTo(member.getLocalSocketAddress());
                stranger.setSoTimeout(TIMEOUT_MILLIS);
                assertThat(stranger.getInputStream().read()).isEqualTo(-1);
            } finally {
                transport.shutDown();
                transport.awaitEnd();
            }
        }
    }

    @Test
    void aPortNumberNeverLeadsOutOfTheNetwork() throws Exception {
        try (PrivateNetwork network = new PrivateNetwork();
                ServerSocket outside = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> network.connect(outside.getLocalPort(), 1_000))
                    .isInstanceOf(IOException.class);
        }
    }
}
