package io.matriarch.candidate.internal.client;

import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import org.apache.zookeeper.client.HostProvider;
import org.jspecify.annotations.Nullable;

/** Records the last server that a user's {@link HostProvider} returned, which is the one that the client is connected to. */
final class RecordingHostProvider implements HostProvider {
    private final HostProvider hosts;
    private volatile @Nullable InetSocketAddress last;

    RecordingHostProvider(HostProvider hosts) {
        this.hosts = hosts;
    }

    List<InetSocketAddress> seen() {
        InetSocketAddress seen = last;
        return seen == null ? List.of() : List.of(seen);
    }

    @Override
    public int size() {
        return hosts.size();
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
        InetSocketAddress next = hosts.next(spinDelay);
        last = next;
        return next;
    }

    @Override
    public void onConnected() {
        hosts.onConnected();
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
        return hosts.updateServerList(servers, current);
    }
}
