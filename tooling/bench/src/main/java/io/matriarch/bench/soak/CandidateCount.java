package io.matriarch.bench.soak;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooKeeper;

/** Counts the candidates in the election through a separate client. */
final class CandidateCount implements AutoCloseable {
    private static final int TIMEOUT_MILLIS = 30_000;

    private final ZooKeeper client;

    CandidateCount(String servers) {
        try {
            client = new ZooKeeper(servers, TIMEOUT_MILLIS, event -> {});
        } catch (IOException e) {
            throw new UncheckedIOException("cannot connect to " + servers, e);
        }
    }

    /** Returns the number of candidates, or -1 if the request fails. */
    int size() throws InterruptedException {
        try {
            return client.getChildren(Soak.PATH, false).size();
        } catch (KeeperException e) {
            return -1;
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
