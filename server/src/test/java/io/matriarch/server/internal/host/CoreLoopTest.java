package io.matriarch.server.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.internal.log.TraceLog;
import io.matriarch.server.link.Transport;
import io.matriarch.server.metrics.Metrics;
import io.matriarch.server.metrics.StepMonitor;
import io.matriarch.wire.ServerId;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@VerifyTier
class CoreLoopTest {
    private static final int MAX_TURNS = 10_000;

    private final CompletableFuture<Integer> turnsBeforeRead = new CompletableFuture<>();
    private int turns;

    /** Netty would run a chain of ordinary tasks for a whole second without reading any socket. */
    @Test
    void workThatContinuesInTheNextTurnLetsTheLoopReadItsSockets() throws Exception {
        Transport transport = new Transport("turns");
        TraceLog log = new TraceLog(new ServerId(1));
        try (DatagramChannel sender = DatagramChannel.open()) {
            CoreLoop loop = new CoreLoop(transport.loop(), log, StepMonitor.start(new Metrics(), log::trace), false);
            SocketAddress address = transport
                    .datagrams(new SimpleChannelInboundHandler<DatagramPacket>() {
                        @Override
                        protected void channelRead0(ChannelHandlerContext context, DatagramPacket packet) {
                            turnsBeforeRead.complete(turns);
                        }
                    })
                    .bind(InetAddress.getLoopbackAddress(), 0)
                    .sync()
                    .channel()
                    .localAddress();
            transport.loop().execute(() -> {
                try {
                    sender.send(ByteBuffer.allocate(1), address);
                } catch (IOException e) {
                    turnsBeforeRead.completeExceptionally(e);
                }
                keepWorking(loop);
            });

            assertThat(turnsBeforeRead.get(60, TimeUnit.SECONDS)).isLessThan(MAX_TURNS);
        } finally {
            transport.shutDown();
            transport.awaitEnd();
            log.close();
        }
    }

    private void keepWorking(CoreLoop loop) {
        if (!turnsBeforeRead.isDone() && ++turns < MAX_TURNS) {
            loop.nextTurn(() -> keepWorking(loop));
        }
    }
}
