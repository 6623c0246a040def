package io.matriarch.candidate;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.HostProvider;

/** A ZooKeeper client that exposes its registered watchers and reconnects without the pause between rounds of servers. */
@SuppressWarnings("try") // ZooKeeper.close throws InterruptedException
final class InspectedClient extends ZooKeeper {
    InspectedClient(String address, int timeoutMillis, Watcher watcher) throws IOException {
        super(address, timeoutMillis, watcher, false, new OneHost(address));
    }

    /** The paths at or below {@code root} for which this client holds a watcher. */
    Set<String> watchedPaths(String root) {
        return Stream.of(getDataWatches(), getExistWatches(), getChildWatches(), getPersistentRecursiveWatches())
                .flatMap(List::stream)
                .filter(path -> (path + "/").startsWith(root + "/"))
                .collect(Collectors.toSet());
    }

    private record OneHost(String address) implements HostProvider {
        @Override
        public int size() {
            return 1;
        }

        @Override
        public InetSocketAddress next(long spinDelay) {
            return new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), Integer.parseInt(address.substring(address.indexOf(':') + 1)));
        }

        @Override
        public void onConnected() {}

        @Override
        public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
            return false;
        }
    }
}
