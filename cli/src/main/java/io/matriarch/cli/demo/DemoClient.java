package io.matriarch.cli.demo;

import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.client.ZKClientConfig;
import org.apache.zookeeper.data.Stat;

/** An unmodified ZooKeeper client that writes and reads back the demo's test data. Every request has a timeout. */
final class DemoClient implements AutoCloseable {
    private static final String CALL_BOUND_MILLIS = "5000";

    private final ZooKeeper client;

    /** Opens a session with one of the servers in {@code connectString}. */
    DemoClient(String connectString, int sessionTimeoutMillis) throws IOException {
        ZKClientConfig config = new ZKClientConfig();
        config.setProperty(ZKClientConfig.ZOOKEEPER_REQUEST_TIMEOUT, CALL_BOUND_MILLIS);
        client = new ZooKeeper(connectString, sessionTimeoutMillis, event -> {}, config);
    }

    /** Creates an empty znode at {@code path} if it does not exist. */
    void createParent(String path) throws KeeperException, InterruptedException {
        try {
            client.create(path, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        } catch (KeeperException.NodeExistsException e) {
            // An existing znode is fine.
        }
    }

    /** Waits until the server has applied everything that the leader had committed at the time of the call. */
    void syncWith(String path) throws KeeperException, InterruptedException {
        client.sync(path);
    }

    /** Creates {@code count} znodes, named {@code prefix} followed by a number. */
    void create(String prefix, int count) throws KeeperException, InterruptedException {
        for (int i = 0; i < count; i++) {
            byte[] content = new byte[100 + i];
            client.create(prefix + i, content, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    /** Writes to {@code path} and retries until a write is acknowledged. A duplicate write is harmless here. */
    void writeOnce(String path, long deadlineNanos) throws KeeperException, InterruptedException {
        while (true) {
            try {
                client.setData(path, new byte[1], -1);
                return;
            } catch (KeeperException.ConnectionLossException | KeeperException.RequestTimeoutException e) {
                if (System.nanoTime() - deadlineNanos >= 0) {
                    throw e;
                }
            }
        }
    }

    /**
     * Returns the Stat of every znode on this server, by path. Excludes {@code /zookeeper/config}, which each server writes locally at
     * startup.
     */
    Map<String, Stat> tree() throws KeeperException, InterruptedException {
        Map<String, Stat> found = new TreeMap<>();
        collect("/", found);
        return found;
    }

    private void collect(String path, Map<String, Stat> found) throws KeeperException, InterruptedException {
        Stat stat = new Stat();
        List<String> names;
        try {
            names = client.getChildren(path, false, stat);
        } catch (KeeperException.NoNodeException e) {
            return; // deleted since it was listed
        }
        if (!path.equals("/zookeeper/config")) {
            found.put(path, stat);
        }
        for (String name : names) {
            collect(ZnodePath.childOf(path, name), found);
        }
    }

    @Override
    public void close() {
        try {
            client.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
