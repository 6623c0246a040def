package io.matriarch.compat.parity;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.AsyncCallback;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;

/** The writer and the reader that stay at one server. They have separate sessions, so that a read never waits for a write. Thread-safe. */
final class ServerClients implements AutoCloseable {
    static final int CONNECTIONS = 2;

    private final ServerHost host;
    private final WriteLedger ledger;
    private final ClientSession writer;
    private final ClientSession reader;
    private final AtomicInteger writesInFlight = new AtomicInteger();
    private final AtomicBoolean isReading = new AtomicBoolean();
    private volatile long lastWriteNanos = System.nanoTime();
    private volatile long lastReadNanos = System.nanoTime();

    ServerClients(TrialEnsemble ensemble, ServerHost host, WriteLedger ledger) {
        this.host = host;
        this.ledger = ledger;
        writer = ClientSession.at(ensemble, host);
        reader = ClientSession.at(ensemble, host);
    }

    ServerHost host() {
        return host;
    }

    ZooKeeper writer() {
        return writer.handle();
    }

    ZooKeeper reader() {
        return reader.handle();
    }

    /** Returns the time of the last acknowledged write, or of this object's creation. */
    long lastWriteNanos() {
        return lastWriteNanos;
    }

    long lastReadNanos() {
        return lastReadNanos;
    }

    boolean hasNoWriteInFlight() {
        return writesInFlight.get() == 0;
    }

    /** Sends the creation of a new znode, unless too many writes are in flight. */
    void write(int sizeBytes, int maxInFlight) {
        if (writesInFlight.get() >= maxInFlight) {
            return;
        }
        writesInFlight.incrementAndGet();
        AsyncCallback.StringCallback done = (code, path, context, name) -> {
            if (code == KeeperException.Code.OK.intValue()) {
                ledger.acknowledge(path);
                lastWriteNanos = System.nanoTime();
            }
            writesInFlight.decrementAndGet();
        };
        writer().create(
                        ledger.nextPath(),
                        new byte[sizeBytes],
                        ZooDefs.Ids.OPEN_ACL_UNSAFE,
                        CreateMode.PERSISTENT,
                        done,
                        null);
    }

    /** Sends a plain read of an acknowledged znode, unless one is in flight. Each counter records the response. */
    void read(String acknowledged, List<StaleReadCounter> counters) {
        if (isReading.getAndSet(true)) {
            return;
        }
        AsyncCallback.StatCallback done = (code, path, context, stat) -> {
            if (code == KeeperException.Code.OK.intValue() || code == KeeperException.Code.NONODE.intValue()) {
                counters.forEach(counter -> counter.add(stat == null));
                lastReadNanos = System.nanoTime();
            }
            isReading.set(false);
        };
        reader().exists(acknowledged, false, done, null);
    }

    @Override
    public void close() {
        writer.close();
        reader.close();
    }
}
