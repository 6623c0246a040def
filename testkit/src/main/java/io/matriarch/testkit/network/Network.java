package io.matriarch.testkit.network;

import io.netty.channel.Channel;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/** Owns the event loop thread and all sockets of a test network. Methods may be called from any other thread. */
public final class Network implements AutoCloseable {
    private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("test-network", true), NioIoHandler.newFactory());
    private final EventLoop loop = group.next();
    private final ChannelGroup open = new DefaultChannelGroup(loop, true);

    /** Creates a healthy link. {@code name} identifies it in messages. */
    public Link link(String name) {
        return new Link(name, loop);
    }

    /**
     * Opens a loopback port that forwards connections over {@code link} to {@code target}.
     *
     * @param port the port to listen on; 0 for a free port
     * @throws java.io.UncheckedIOException if the port is in use
     */
    public Relay relay(Link link, int port, Relay.Target target) {
        return new Relay(this, link, port, target);
    }

    EventLoop loop() {
        return loop;
    }

    EventLoopGroup group() {
        return group;
    }

    /** Registers {@code channel} to be closed with the network, or closes it now if the network is already closed. */
    void track(Channel channel) {
        open.add(channel);
    }

    /** Closes all relays and connections, and stops the thread. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // the thread exits soon after the last socket closes
    public void close() {
        open.close().awaitUninterruptibly();
        group.shutdownGracefully(0, 100, TimeUnit.MILLISECONDS);
    }
}
