package io.matriarch.compat.overload;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.client.HostProvider;

/** A loopback address for a Java client that can keep the client from reconnecting. */
final class PausedAddress implements HostProvider {
    private final int port;
    private volatile CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    PausedAddress(int port) {
        this.port = port;
    }

    /** Delays the client's next connection until {@link #release}. */
    void pause() {
        released = new CompletableFuture<>();
    }

    void release() {
        released.complete(null);
    }

    @Override
    public int size() {
        return 1;
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
        released.join();
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    @Override
    public void onConnected() {}

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
        return false;
    }
}
