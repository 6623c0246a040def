package io.matriarch.candidate;

import java.lang.reflect.Field;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.NIOServerCnxnFactory;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ServerCnxnFactory;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.watch.IWatchManager;

/** Apache's real server in this process, on a free port. */
public final class ApacheServer implements AutoCloseable {
    private static final int TICK_MILLIS = 500;

    static {
        // No test crashes the machine, so an fsync for each transaction would only cost time.
        System.setProperty("zookeeper.forceSync", "no");
    }

    private final ZooKeeperServer server;
    private final ServerCnxnFactory connections;

    private ApacheServer(ZooKeeperServer server, ServerCnxnFactory connections) {
        this.server = server;
        this.connections = connections;
    }

    public static ApacheServer start(Path directory) throws Exception {
        return start(directory, 20 * TICK_MILLIS);
    }

    /** Starts a server whose maximum session timeout is {@code longestMillis}. */
    public static ApacheServer start(Path directory, int longestMillis) throws Exception {
        return start(directory, longestMillis, 0);
    }

    /** Starts on a given port, so that a server can replace another. */
    static ApacheServer start(Path directory, int longestMillis, int port) throws Exception {
        ZooKeeperServer server = new ZooKeeperServer(directory.toFile(), directory.toFile(), TICK_MILLIS);
        server.setMaxSessionTimeout(longestMillis);
        ServerCnxnFactory connections = new NIOServerCnxnFactory();
        connections.configure(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1000);
        connections.startup(server);
        return new ApacheServer(server, connections);
    }

    public int port() {
        return connections.getLocalPort();
    }

    public String address() {
        return "127.0.0.1:" + port();
    }

    /** A plain client, to look and to change things from outside. */
    public ZooKeeper client() throws Exception {
        return new ZooKeeper(address(), 10_000, event -> {});
    }

    /** The paths at or below {@code root} that have a watch of any kind on the server. */
    public Set<String> watchedPaths(String root) throws ReflectiveOperationException {
        Set<String> paths = new TreeSet<>();
        for (String name : List.of("dataWatches", "childWatches")) {
            Field field = DataTree.class.getDeclaredField(name);
            field.setAccessible(true);
            IWatchManager watches =
                    (IWatchManager) field.get(server.getZKDatabase().getDataTree());
            paths.addAll(watches.getWatchesByPath().toMap().keySet());
        }
        paths.removeIf(path -> !(path + "/").startsWith(root + "/"));
        return paths;
    }

    /** The znodes at or below {@code root} that no recipe keeps when it is idle: ephemeral ones, receipts and overflow buckets. */
    Set<String> temporaryPaths(String root) {
        Set<String> paths = new TreeSet<>();
        Stat stat = new Stat();
        try {
            for (String name : server.getZKDatabase().getChildren(root, stat, null)) {
                paths.addAll(temporaryPaths(root + "/" + name));
            }
            if (stat.getEphemeralOwner() != 0 || root.contains("/receipt-") || root.contains("/overflow/")) {
                paths.add(root);
            }
        } catch (KeeperException.NoNodeException e) {
            // Deleted during the walk.
        }
        return paths;
    }

    Set<String> containers() {
        return server.getZKDatabase().getDataTree().getContainers();
    }

    /** Sets the number that the next sequential child of {@code path} gets. */
    void setSequenceCounter(String path, int next) {
        server.getZKDatabase().getDataTree().getNode(path).stat.setCversion(next);
    }

    /** Removes all watches without the clients' knowledge. */
    void loseWatches() {
        for (ServerCnxn connection : connections.getConnections()) {
            server.getZKDatabase().getDataTree().removeCnxn(connection);
        }
    }

    /** As when the session's timeout has passed. */
    public void expire(long sessionId) {
        server.closeSession(sessionId);
    }

    @Override
    public void close() {
        connections.shutdown();
    }
}
