package io.matriarch.cli;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.ZooKeeper;

/**
 * Generates a typical load (writes, reads and short sessions) on the servers of a {@link StartWarmUp}. A JVM that archives method
 * profiles can then compile the hot code immediately on later starts.
 */
final class WarmUpLoad {
    private static final int SESSION_MILLIS = 10_000;
    private static final int WRITES_PER_SESSION = 10;
    private static final String PATH = "/rehearsal";

    private WarmUpLoad() {}

    /**
     * Sends requests to the servers in turn until {@code time} has passed. Runs at least one iteration.
     *
     * @param servers the addresses, as {@code HOST:PORT}
     * @return the number of short sessions that were opened and closed
     */
    static int run(List<String> servers, Duration time) throws IOException, InterruptedException, KeeperException {
        long beganNanos = System.nanoTime();
        List<ZooKeeper> clients = new ArrayList<>();
        int sessions = 0;
        try {
            for (String server : servers) {
                clients.add(open(server));
            }
            clients.get(0).create(PATH, new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
            do {
                int turn = sessions++ % servers.size();
                writeAndRead(clients.get(turn));
                comeAndGo(servers.get(turn));
            } while (System.nanoTime() - beganNanos < time.toNanos());
        } finally {
            for (ZooKeeper client : clients) {
                client.close();
            }
        }
        return sessions;
    }

    private static ZooKeeper open(String server) throws IOException {
        return new ZooKeeper(server, SESSION_MILLIS, event -> {});
    }

    private static void writeAndRead(ZooKeeper client) throws InterruptedException, KeeperException {
        byte[] data = new byte[1024];
        for (int i = 0; i < WRITES_PER_SESSION; i++) {
            client.setData(PATH, data, -1);
            client.getData(PATH, false, null);
        }
    }

    private static void comeAndGo(String server) throws IOException, InterruptedException, KeeperException {
        ZooKeeper client = open(server);
        try {
            client.create(PATH + "/candidate-", new byte[0], Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL_SEQUENTIAL);
            client.getChildren(PATH, true);
        } finally {
            client.close();
        }
    }
}
