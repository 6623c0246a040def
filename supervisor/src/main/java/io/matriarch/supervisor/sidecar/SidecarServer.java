package io.matriarch.supervisor.sidecar;

import io.matriarch.admin.http.LocalUsers;
import io.matriarch.candidate.ElectionSession;
import io.matriarch.supervisor.SocketFile;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Accepts the connections of services, on one thread. All their candidacies share one session. */
final class SidecarServer implements AutoCloseable {
    private final EventLoopGroup loop =
            new MultiThreadIoEventLoopGroup(1, new DefaultThreadFactory("sidecar", true), NioIoHandler.newFactory());
    private final ChannelGroup connections = new DefaultChannelGroup(loop.next());
    private final CallerCheck callers;
    private final Channel listener;

    /**
     * Starts listening. A Unix socket is open to the owner and the group of its file.
     *
     * @param users the users who may connect over TCP
     * @param silence the time after which a service without heartbeats leaves its election
     * @param maxConnections further requests are rejected
     * @throws IOException if the address cannot be bound
     */
    SidecarServer(
            SocketAddress address,
            LocalUsers users,
            ElectionSession session,
            ElectionMonitor monitor,
            Duration silence,
            int maxConnections)
            throws IOException {
        callers = new CallerCheck(users);
        ServerBootstrap bootstrap = new ServerBootstrap().group(loop).childHandler(new ChannelInitializer<Channel>() {
            @Override
            protected void initChannel(Channel channel) {
                connections.add(channel);
                StreamHandler handler =
                        new StreamHandler(session, monitor, silence, connections.size() > maxConnections);
                channel.pipeline().addLast(new HttpServerCodec(), handler);
                callers.run(channel, handler::identified);
            }
        });
        try {
            if (address instanceof UnixDomainSocketAddress unix) {
                listener = bind(
                        bootstrap.channel(NioServerDomainSocketChannel.class),
                        SocketFile.claim(unix.getPath(), "sidecar"));
                Files.setPosixFilePermissions(unix.getPath(), PosixFilePermissions.fromString("rw-rw----"));
            } else {
                listener = bind(bootstrap.channel(NioServerSocketChannel.class), address);
            }
        } catch (IOException e) {
            var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
            throw e;
        }
    }

    private static Channel bind(ServerBootstrap bootstrap, SocketAddress address) throws IOException {
        ChannelFuture bound = bootstrap.bind(address).awaitUninterruptibly();
        if (!bound.isSuccess()) {
            throw new IOException(bound.cause().getMessage(), bound.cause());
        }
        return bound.channel();
    }

    /** Returns the bound address, in the form of {@code --listen}. */
    String address() {
        if (listener.localAddress() instanceof InetSocketAddress inet) {
            String host = inet.getAddress().getHostAddress();
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + inet.getPort();
        }
        return listener.localAddress().toString();
    }

    /** Ends all streams. Waits until each service has disconnected or its lease has expired. */
    @Override
    public void close() {
        listener.close().awaitUninterruptibly();
        loop.submit(() -> connections.forEach(one -> one.pipeline().fireUserEventTriggered(StreamHandler.STOPPING)))
                .awaitUninterruptibly();
        connections.newCloseFuture().awaitUninterruptibly();
        callers.close();
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
    }
}
