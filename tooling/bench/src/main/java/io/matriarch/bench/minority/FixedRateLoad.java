package io.matriarch.bench.minority;

import io.matriarch.bench.summary.Statistics;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that write at a fixed rate, each to its own znode, and check that no acknowledged write is lost. A few large writes per second
 * are too few for a p99, so other clients add <i>probes</i>, which are empty writes.
 */
final class FixedRateLoad implements AutoCloseable {
    private static final int CLIENTS_PER_SCHEDULE = 10;
    private static final int TREE_ZNODE_BYTES = 50_000;
    private static final long RECONNECT_NANOS = 100_000_000;

    private final MinoritySettings settings;
    private final List<InetSocketAddress> servers;
    private final WriteSchedule writes;
    private final WriteSchedule probes;
    private final Map<String, WriterSession.Revision> acknowledged = new ConcurrentHashMap<>();
    private volatile boolean isWarmingUp;
    private volatile boolean hasLostWrite;
    private volatile boolean isClosed;

    FixedRateLoad(MinoritySettings settings, List<InetSocketAddress> servers) {
        this.settings = settings;
        this.servers = servers;
        writes = new WriteSchedule(settings.writesPerSecond(), System.nanoTime());
        probes = new WriteSchedule(settings.probesPerSecond(), System.nanoTime());
    }

    /** Creates the tree and starts the clients. */
    void start() throws IOException {
        Random random = new Random(0);
        try (WriterSession session = new WriterSession(servers.get(servers.size() - 1))) {
            for (long bytes = 0; bytes < settings.treeBytes(); bytes += TREE_ZNODE_BYTES) {
                session.create("/tree" + bytes, incompressible(TREE_ZNODE_BYTES, random));
            }
            startPhase();
            for (int i = 0; i < CLIENTS_PER_SCHEDULE; i++) {
                startClient(session, "/writer" + i, i, writes, incompressible(settings.writeBytes(), random));
                startClient(session, "/probe" + i, i, probes, Bytes.EMPTY);
            }
        }
    }

    private static Bytes incompressible(int sizeBytes, Random random) {
        byte[] data = new byte[sizeBytes];
        random.nextBytes(data);
        return Bytes.wrap(data);
    }

    private void startClient(WriterSession setup, String path, int firstServer, WriteSchedule schedule, Bytes data)
            throws IOException {
        setup.create(path, Bytes.EMPTY);
        Thread thread = new Thread(() -> runClient(path, firstServer, schedule, data), "minority-client");
        thread.setDaemon(true);
        thread.start();
    }

    private void runClient(String path, int firstServer, WriteSchedule schedule, Bytes data) {
        for (int server = firstServer; !isClosed; server++) {
            try (WriterSession session = new WriterSession(servers.get(server % servers.size()))) {
                while (!isClosed) {
                    long dueNanos = schedule.claim();
                    while (isWarmingUp && dueNanos - System.nanoTime() > 0) {
                        write(session, path, Bytes.EMPTY);
                    }
                    WriteSchedule.parkUntil(dueNanos);
                    write(session, path, data);
                    schedule.acknowledge(dueNanos, System.nanoTime());
                }
            } catch (IOException e) {
                // The write stays unacknowledged, which lowers the rate and raises the p99.
                LockSupport.parkNanos(RECONNECT_NANOS);
            }
        }
    }

    private void write(WriterSession session, String path, Bytes data) throws IOException {
        WriterSession.Revision revision = session.write(path, data);
        WriterSession.Revision previous = acknowledged.put(path, revision);
        if (previous != null && !revision.includes(previous)) {
            hasLostWrite = true;
        }
    }

    /** Fills the clients' idle time with writes. A baseline of uncompiled code would make the goal too easy. */
    void warmUp(Duration time) throws InterruptedException {
        isWarmingUp = true;
        try {
            Thread.sleep(time.toMillis() * 3 / 4);
        } finally {
            isWarmingUp = false;
        }
        // The compilers finish their queues.
        Thread.sleep(time.toMillis() / 4);
    }

    /** Measures one phase. The clients continue afterward, without its overdue writes. */
    PhaseResult measure(Duration duration) throws InterruptedException {
        long startNanos = startPhase();
        Thread.sleep(duration.toMillis());
        long endNanos = System.nanoTime();
        double rate = writes.acknowledged() * 1e9 / (endNanos - startNanos);
        List<Double> millis = new ArrayList<>(writes.latenciesMillis(endNanos));
        millis.addAll(probes.latenciesMillis(endNanos));
        startPhase();
        Statistics latency = Statistics.of(millis);
        return new PhaseResult(rate, latency.p99(), latency.max(), millis.size());
    }

    private long startPhase() {
        long nowNanos = System.nanoTime();
        writes.startPhase(nowNanos);
        probes.startPhase(nowNanos);
        return nowNanos;
    }

    /** Returns the zxid of the last acknowledged write. */
    long lastZxid() {
        return acknowledged.values().stream()
                .mapToLong(WriterSession.Revision::zxid)
                .max()
                .orElse(0);
    }

    /** Returns whether a client has noticed a lost write, or one of these servers lacks an acknowledged write. */
    boolean hasLostWrite(List<InetSocketAddress> checked) throws IOException {
        for (InetSocketAddress server : checked) {
            try (WriterSession session = new WriterSession(server)) {
                for (Map.Entry<String, WriterSession.Revision> write :
                        Map.copyOf(acknowledged).entrySet()) {
                    if (!session.read(write.getKey()).includes(write.getValue())) {
                        return true;
                    }
                }
            }
        }
        return hasLostWrite;
    }

    /** Stops each client after its current write. */
    @Override
    public void close() {
        isClosed = true;
    }
}
