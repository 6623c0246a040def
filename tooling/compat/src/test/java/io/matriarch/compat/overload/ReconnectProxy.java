package io.matriarch.compat.overload;

import io.matriarch.harness.proxy.StreamInterceptor;
import io.matriarch.harness.proxy.TcpProxy;
import io.matriarch.wire.client.Reply;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.client.HostProvider;

/** A proxy that keeps one Java client disconnected, and can cut off its next reconnect after the first setWatches request. */
final class ReconnectProxy implements HostProvider, AutoCloseable {
    private final TcpProxy proxy;
    private final AtomicBoolean cutsNext = new AtomicBoolean();
    private volatile CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    ReconnectProxy(InetSocketAddress server, Runnable onCut) {
        proxy = new TcpProxy(
                server.getPort(), () -> cutsNext.getAndSet(false) ? new Cut(onCut) : new StreamInterceptor() {});
    }

    /** Closes the connection. The client waits until {@link #release}. */
    void disconnect(boolean cutsSetWatches) {
        released = new CompletableFuture<>();
        cutsNext.set(cutsSetWatches);
        proxy.breakConnections();
    }

    void release() {
        released.complete(null);
    }

    String connectString() {
        return proxy.connectString();
    }

    @Override
    public int size() {
        return 1;
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
        released.join();
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), proxy.port());
    }

    @Override
    public void onConnected() {}

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
        return false;
    }

    @Override
    public void close() {
        release();
        proxy.close();
    }

    /** Forwards the handshake and the first setWatches request, and closes the connection after the response. */
    private record Cut(Runnable onCut) implements StreamInterceptor {
        @Override
        public void copyToServer(InputStream client, OutputStream server) throws IOException {
            copyThroughSetWatches(client, server);
            client.transferTo(OutputStream.nullOutputStream());
        }

        @Override
        public void copyToClient(InputStream server, OutputStream client) throws IOException {
            copyThroughSetWatches(server, client);
            onCut.run();
        }

        /** Copies the handshake, any events, and one more frame. The client sends setWatches before any other request. */
        private static void copyThroughSetWatches(InputStream from, OutputStream to) throws IOException {
            DataInputStream in = new DataInputStream(from);
            copyFrame(in, to);
            int xid;
            do {
                xid = copyFrame(in, to);
            } while (xid == Reply.XID_WATCH);
        }

        private static int copyFrame(DataInputStream in, OutputStream to) throws IOException {
            int length = in.readInt();
            ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
            in.readFully(frame.array(), Integer.BYTES, length);
            to.write(frame.array());
            return frame.getInt(Integer.BYTES);
        }
    }
}
