package io.matriarch.server.link;

import io.matriarch.server.internal.Internal;
import io.netty.channel.Channel;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A network of loopback connections that no other process can join. Its port numbers are only names: each listener binds a free port, and
 * closes a connection from any socket outside the network without reading from it. Thread-safe.
 */
@Internal
public final class PrivateNetwork implements Route, Closeable {
    static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    private final Map<Integer, Channel> listeners = new ConcurrentHashMap<>();
    private final Set<SocketChannel> outbound = ConcurrentHashMap.newKeySet();
    /** Bound but not listening, so that the kernel refuses connections. */
    private final SocketChannel closedPort;

    public PrivateNetwork() throws IOException {
        closedPort = SocketChannel.open();
        closedPort.bind(ANY_PORT);
    }

    @Override
    public CompletionStage<InetSocketAddress> to(InetSocketAddress wanted) {
        return CompletableFuture.completedFuture(addressOf(wanted.getPort()));
    }

    private InetSocketAddress addressOf(int port) {
        Channel listener = listeners.get(port);
        return (InetSocketAddress)
                (listener != null && listener.isActive()
                        ? listener.localAddress()
                        : closedPort.socket().getLocalSocketAddress());
    }

    /** Returns a blocking connection to a port of this network. It is closed with the network. */
    public Socket connect(int port, int timeoutMillis) throws IOException {
        SocketChannel channel = SocketChannel.open();
        addOutbound(channel);
        channel.bind(ANY_PORT).socket().connect(addressOf(port), timeoutMillis);
        return channel.socket();
    }

    void addListener(int port, Channel listener) {
        listeners.put(port, listener);
    }

    /** The socket must be bound before it connects. Otherwise the JDK may learn its address only after the other side has accepted it. */
    void addOutbound(SocketChannel socket) {
        outbound.add(socket);
    }

    boolean admits(SocketChannel accepted) {
        SocketAddress remote = accepted.socket().getRemoteSocketAddress();
        for (SocketChannel own : outbound) {
            if (own.isOpen() && remote.equals(own.socket().getLocalSocketAddress())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void close() throws IOException {
        outbound.forEach(DirectSocket::closeQuietly);
        closedPort.close();
    }
}
