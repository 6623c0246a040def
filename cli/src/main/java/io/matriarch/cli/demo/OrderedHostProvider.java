package io.matriarch.cli.demo;

import io.matriarch.testkit.TestEnsemble;
import io.matriarch.testkit.TestServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.zookeeper.client.HostProvider;

/** A host provider that tries the servers in a fixed order. ZooKeeper's default provider shuffles them. */
final class OrderedHostProvider implements HostProvider {
    private final List<InetSocketAddress> addresses;
    private int next;

    OrderedHostProvider(List<InetSocketAddress> addresses) {
        this.addresses = List.copyOf(addresses);
    }

    /** Returns a provider that cycles through the servers of {@code ensemble}, starting at {@code first}. */
    static OrderedHostProvider from(TestEnsemble ensemble, long first) {
        List<InetSocketAddress> inOrder = new ArrayList<>();
        int size = ensemble.servers().size();
        for (int i = 0; i < size; i++) {
            TestServer server = ensemble.server((first - 1 + i) % size + 1);
            inOrder.add(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.clientPort()));
        }
        return new OrderedHostProvider(inOrder);
    }

    @Override
    public synchronized int size() {
        return addresses.size();
    }

    @Override
    public synchronized InetSocketAddress next(long spinDelay) {
        // Ignore spinDelay: the client already waits between connection attempts.
        InetSocketAddress address = addresses.get(next);
        next = (next + 1) % addresses.size();
        return address;
    }

    @Override
    public void onConnected() {
        // Nothing to reset: the next attempt always uses the next server.
    }

    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
        return false;
    }
}
