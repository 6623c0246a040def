package io.matriarch.bench.candidates;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Watcher;
import org.apache.zookeeper.ZooKeeper;

/** Observes the candidates under a path through a separate client. */
final class CandidateList {
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final long LOOK_AGAIN_MILLIS = 20;

    private CandidateList() {}

    /** Waits until {@code size} candidates have joined, and a little longer so that the last one has set its watch. */
    static void awaitSize(String servers, String path, int size) throws InterruptedException {
        CountDownLatch connected = new CountDownLatch(1);
        ZooKeeper client = connect(servers, connected);
        try {
            if (!connected.await(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("timed out connecting to " + servers);
            }
            while (client.getChildren(path, false).size() < size) {
                TimeUnit.MILLISECONDS.sleep(LOOK_AGAIN_MILLIS);
            }
            TimeUnit.MILLISECONDS.sleep(5 * LOOK_AGAIN_MILLIS);
        } catch (KeeperException e) {
            throw new IllegalStateException("cannot list the children of " + path, e);
        } finally {
            client.close();
        }
    }

    private static ZooKeeper connect(String servers, CountDownLatch connected) {
        try {
            return new ZooKeeper(servers, TIMEOUT_MILLIS, event -> {
                if (event.getState() == Watcher.Event.KeeperState.SyncConnected) {
                    connected.countDown();
                }
            });
        } catch (IOException e) {
            throw new IllegalStateException("cannot connect to " + servers, e);
        }
    }
}
