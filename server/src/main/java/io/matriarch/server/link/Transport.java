package io.matriarch.server.link;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.ServerChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A server's event loop: a single thread that owns all sockets and the core. A request changes threads only for the log write. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close closes the channel, which is handled
public final class Transport {
    /** A system property that is accepted and has no effect. The server always uses the JDK's selector (ADR 13). */
    static final String KIND_PROPERTY = "matriarch.transport";

    private final EventLoopGroup group;
    private final EventLoop loop;
    private final ClosingPorts closingPorts;
    /** Event loop only. */
    private final Set<Channel> open = new LinkedHashSet<>();
    /** Event loop only. */
    private final List<Runnable> atEnd = new ArrayList<>();
    /** Event loop only. */
    private boolean isEnding;

    private final ByteBuffer scratch = PlainSocket.newScratch();
    private final @Nullable RoutedAddresses routed;

    /** Starts the event loop on a daemon thread named {@code threadName}. */
    public Transport(String threadName) {
        this(threadName, null);
    }

    /** Like {@link #Transport(String)}, and redirects outbound connections through {@code route} unless it is null. */
    public Transport(String threadName, @Nullable Route route) {
        routed = route == null ? null : new RoutedAddresses(route);
        IoHandlerFactory factory = SleepingHandler.factory(NioIoHandler.newFactory());
        group = new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory(threadName, true), factory);
        loop = group.next();
        closingPorts = new ClosingPorts(loop);
    }

    /** Returns the event loop, whose thread is the core thread. */
    public EventLoop loop() {
        return loop;
    }

    /** Returns the ports that were closed but may not be free yet. */
    public ClosingPorts closingPorts() {
        return closingPorts;
    }

    /** Returns a bootstrap for a listening socket. {@code accepted} is added to each accepted channel and must be sharable. */
    public ServerBootstrap server(ChannelHandler accepted) {
        return listening(() -> new PlainSocket.Listening(scratch))
                .childOption(ChannelOption.TCP_NODELAY, true)
                .childHandler(tracked(accepted));
    }

    /** Returns a bootstrap that accepts direct sockets. {@code accepted} must start them and close them {@link #atEnd}. */
    ServerBootstrap server(Consumer<DirectSocket> accepted) {
        return listening(() -> new DirectAcceptor((IoEventLoop) loop, scratch, accepted))
                // Netty requires a child handler, although no child channel is ever created.
                .childHandler(new ChannelInboundHandlerAdapter());
    }

    private ServerBootstrap listening(ChannelFactory<? extends ServerChannel> factory) {
        return new ServerBootstrap()
                .group(group)
                .channelFactory(factory)
                .option(ChannelOption.SO_REUSEADDR, true)
                .handler(tracked(null));
    }

    /** Returns a bootstrap for one outbound connection with the given connect timeout. */
    public Bootstrap client(int timeoutMillis, ChannelHandler handler) {
        ChannelFactory<Channel> channel = () -> new PlainSocket(scratch);
        Bootstrap bootstrap = new Bootstrap()
                .group(group)
                .channelFactory(channel)
                .option(ChannelOption.TCP_NODELAY, true)
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, timeoutMillis)
                .handler(tracked(handler));
        return routed == null ? bootstrap : bootstrap.resolver(routed);
    }

    /** Returns a bootstrap for a UDP socket. */
    public Bootstrap datagrams(ChannelHandler handler) {
        return new Bootstrap().group(group).channel(NioDatagramChannel.class).handler(tracked(handler));
    }

    private ChannelHandler tracked(@Nullable ChannelHandler handler) {
        return new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel created) {
                if (isEnding) {
                    // A connection that the shutdown closed may have triggered a reconnect, which no other code would
                    // close.
                    created.close();
                    return;
                }
                open.add(created);
                created.closeFuture().addListener(closed -> open.remove(created));
                if (handler != null) {
                    created.pipeline().addLast(handler);
                }
            }
        };
    }

    /** Runs {@code closing} on the event loop during shutdown. */
    public void atEnd(Runnable closing) {
        loop.execute(() -> atEnd.add(closing));
    }

    /** Waits until the thread has stopped. Must not be called on that thread. */
    public void awaitEnd() {
        group.terminationFuture().awaitUninterruptibly();
    }

    /** Closes all sockets and stops the thread. Does not wait. */
    public void shutDown() {
        try {
            loop.execute(this::closeAllAndEnd);
        } catch (RejectedExecutionException e) {
            // The loop has already stopped.
            return;
        }
    }

    /** Closes the sockets explicitly, because the loop's own shutdown would leave them open. */
    private void closeAllAndEnd() {
        isEnding = true;
        List.copyOf(open).forEach(Channel::close);
        atEnd.forEach(Runnable::run);
        group.shutdownGracefully(0, 100, TimeUnit.MILLISECONDS);
    }
}
