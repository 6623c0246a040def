package io.matriarch.bench.soak.framework;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.matriarch.wire.ZnodePath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.apache.zookeeper.AddWatchMode;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Op;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;
import org.jspecify.annotations.Nullable;

/** Reads, writes and deletes znodes with ZooKeeper's plain client, independently of the library under test. Thread-safe. */
public final class Operator implements AutoCloseable {
    private final Duration timeout;
    private String servers;
    private @Nullable ZooKeeper client;

    public Operator(String servers, Duration timeout) {
        this.servers = servers;
        this.timeout = timeout;
    }

    /** Uses a new session on these servers from now on, so that the pauses of a reconnecting client do not count against a recipe. */
    public synchronized void moveTo(String serving) {
        close();
        servers = serving;
    }

    private synchronized ZooKeeper client() {
        if (client == null || !client.getState().isAlive()) {
            try {
                client = new ZooKeeper(servers, (int) timeout.toMillis(), event -> {});
            } catch (IOException e) {
                throw new UncheckedIOException("cannot create a client for " + servers, e);
            }
        }
        return client;
    }

    public Optional<String> content(String path) throws KeeperException, InterruptedException {
        try {
            return Optional.of(new String(client().getData(path, false, null), UTF_8));
        } catch (KeeperException.NoNodeException e) {
            return Optional.empty();
        }
    }

    /** Waits for an ephemeral znode, and returns the ID of its session. */
    public long awaitOwner(String path) throws KeeperException, InterruptedException {
        long deadlineNanos = System.nanoTime() + timeout.multipliedBy(5).toNanos();
        while (System.nanoTime() - deadlineNanos < 0) {
            Stat stat = client().exists(path, false);
            if (stat != null) {
                return stat.getEphemeralOwner();
            }
            Thread.sleep(50);
        }
        throw new KeeperException.NoNodeException(path);
    }

    /** Returns the names of the children, or none if the znode is missing. */
    public List<String> children(String path) throws KeeperException, InterruptedException {
        try {
            return client().getChildren(path, false);
        } catch (KeeperException.NoNodeException e) {
            return List.of();
        }
    }

    /** Returns the paths of all descendants, parents first. */
    public List<String> descendants(String path) throws KeeperException, InterruptedException {
        List<String> found = new ArrayList<>();
        for (String child : children(path)) {
            found.add(path + "/" + child);
            found.addAll(descendants(path + "/" + child));
        }
        return found;
    }

    /** Sets the content of a znode. Creates it and its ancestors if they are missing. */
    public void write(String path, String content) throws KeeperException, InterruptedException {
        try {
            client().setData(path, content.getBytes(UTF_8), -1);
        } catch (KeeperException.NoNodeException e) {
            String parent = ZnodePath.parentOf(path);
            if (!parent.equals(ZnodePath.ROOT) && content(parent).isEmpty()) {
                write(parent, "");
            }
            client().create(path, content.getBytes(UTF_8), ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
    }

    /**
     * Deletes a znode with its descendants in one transaction, because a recipe can recreate children faster than they are deleted one by
     * one. Returns false if the znode was missing or its descendants changed meanwhile.
     */
    public boolean deleteAll(String path) throws KeeperException, InterruptedException {
        try {
            return delete(List.of(path));
        } catch (KeeperException.NotEmptyException hasChildren) {
            List<String> subtree = descendants(path);
            Collections.reverse(subtree);
            subtree.add(path);
            try {
                return delete(subtree);
            } catch (KeeperException.NotEmptyException changed) {
                return false;
            }
        }
    }

    private boolean delete(List<String> paths) throws KeeperException, InterruptedException {
        try {
            client().multi(paths.stream().map(path -> Op.delete(path, -1)).toList());
            return true;
        } catch (KeeperException.NoNodeException e) {
            return false;
        }
    }

    /** Reports each change of a znode and its descendants, on the client's event thread. */
    public void watchTree(String path, Watcher watcher) throws KeeperException, InterruptedException {
        client().addWatch(path, watcher, AddWatchMode.PERSISTENT_RECURSIVE);
    }

    /** Closes the session in the background, because that can take as long as a connection attempt. */
    @Override
    public synchronized void close() {
        ZooKeeper closing = client;
        client = null;
        if (closing != null) {
            Thread thread = new Thread(() -> close(closing), "operator-close");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void close(ZooKeeper closing) {
        try {
            closing.close();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
