package io.matriarch.testkit.network;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A TCP proxy on a loopback port that forwards connections to a target port over a {@link Link}. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed close still closes the channel
public final class Relay {
    /** The time that a prepared connection waits for its client before it is reset. */
    private static final int PREPARED_MILLIS = 2_000;

    private final Network network;
    private final Link link;
    private final Target target;
    private final Channel listening;
    /** Connections to the target that {@link #prepare} opened and no client has used yet. Use only on the network thread. */
    private final Deque<Channel> prepared = new ArrayDeque<>();

    /** The destination of a relay. */
    @FunctionalInterface
    public interface Target {
        /** Returns the loopback port to connect to, or 0 if the target is down. Called for each connection, on any thread. */
        int port();
    }

    Relay(Network network, Link link, int port, Target target) {
        this.network = network;
        this.link = link;
        this.target = target;
        ServerBootstrap bootstrap = new ServerBootstrap()
                .group(network.group())
                .channel(NioServerSocketChannel.class)
                .option(ChannelOption.SO_REUSEADDR, true)
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childOption(ChannelOption.ALLOW_HALF_CLOSURE, true)
                .childHandler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        accepted(channel);
                    }
                });
        ChannelFuture bound =
                bootstrap.bind(InetAddress.getLoopbackAddress(), port).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new UncheckedIOException(
                    "port " + port + " of the loopback address is not free", new IOException(bound.cause()));
        }
        listening = bound.channel();
        network.track(listening);
    }

    /** Returns the port that the relay listens on. */
    public int port() {
        return ((InetSocketAddress) listening.localAddress()).getPort();
    }

    /** Stops listening. Existing connections stay open. */
    public void close() {
        listening.close().awaitUninterruptibly();
    }

    /**
     * Connects to the target in advance, and completes with the relay address that the caller should connect to. The caller thus sees the
     * same outcome as with a direct connection. The stage fails with a {@link ConnectException} if the target is down, the link is cut, or
     * the link stays silenced until the timeout.
     *
     * @param timeoutMillis the connect timeout in milliseconds
     */
    public CompletionStage<InetSocketAddress> prepare(int timeoutMillis) {
        CompletableFuture<InetSocketAddress> answer = new CompletableFuture<>();
        network.loop().execute(() -> {
            if (link.isCut()) {
                answer.completeExceptionally(new ConnectException("Connection refused by a cut link"));
                return;
            }
            DeliveryQueue asking = new DeliveryQueue(link);
            answer.whenComplete((address, failure) -> network.loop().execute(asking::end));
            network.loop()
                    .schedule(
                            () -> answer.completeExceptionally(new ConnectTimeoutException(
                                    "no response within " + timeoutMillis + " ms over the link " + link)),
                            timeoutMillis,
                            TimeUnit.MILLISECONDS);
            asking.add(0, () -> dial(channel -> ready(channel, answer), answer::completeExceptionally));
        });
        return answer;
    }

    private void ready(Channel channel, CompletableFuture<InetSocketAddress> answer) {
        prepared.add(channel);
        link.addPrepared(channel);
        channel.closeFuture().addListener(closed -> {
            prepared.remove(channel);
            link.removePrepared(channel);
        });
        network.loop()
                .schedule(
                        () -> {
                            if (prepared.remove(channel)) {
                                RelayedConnection.reset(channel);
                            }
                        },
                        PREPARED_MILLIS,
                        TimeUnit.MILLISECONDS);
        answer.complete(new InetSocketAddress(InetAddress.getLoopbackAddress(), port()));
    }

    private void dial(Consumer<Channel> connected, Consumer<Throwable> failed) {
        int port = target.port();
        if (port == 0) {
            failed.accept(new ConnectException("Connection refused: the target is not running"));
            return;
        }
        new Bootstrap()
                .group(network.group())
                .channel(NioSocketChannel.class)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.ALLOW_HALF_CLOSURE, true)
                // Do not read until a client is attached.
                .option(ChannelOption.AUTO_READ, false)
                .handler(new ChannelInboundHandlerAdapter())
                .connect(InetAddress.getLoopbackAddress(), port)
                .addListener((ChannelFuture done) -> {
                    if (done.isSuccess()) {
                        network.track(done.channel());
                        connected.accept(done.channel());
                    } else {
                        failed.accept(done.cause());
                    }
                });
    }

    private void accepted(Channel channel) {
        network.track(channel);
        if (link.isCut()) {
            RelayedConnection.reset(channel);
            return;
        }
        RelayedConnection passage = RelayedConnection.of(link, channel);
        // The newest: an older one may belong to an abandoned dial, and the target may have timed it out. Taking the
        // oldest would
        // give every later client its predecessor's connection.
        @Nullable Channel ready = prepared.pollLast();
        if (ready != null) {
            link.removePrepared(ready);
            passage.join(ready);
        } else {
            passage.dialling(() -> dial(passage::join, cause -> passage.reset()));
        }
    }
}
