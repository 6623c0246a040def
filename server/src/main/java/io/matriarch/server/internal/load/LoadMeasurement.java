package io.matriarch.server.internal.load;

import io.matriarch.wire.text.Hex;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * One measurement of the load on a server. Clients are counted exactly. Paths are sampled, because decoding and looking up a path costs a
 * large part of what serving a read costs. The sampling interval starts at 1 and grows with the number of messages, so a quiet server is
 * measured exactly, and a million messages yield about 7,000 samples. Not thread-safe.
 */
public final class LoadMeasurement {
    /** The sampling interval grows by one after this many messages. */
    private static final int MESSAGES_PER_STEP = 1000;

    /** Messages of this size are always counted, because a few of them can be most of the bytes. */
    private static final int LARGE_BYTES = 16 * 1024;

    /** Longer paths are counted only toward their ancestors. */
    static final int MAX_PATH_CHARS = 256;

    private static final int MAX_SUBTREE_DEPTH = 8;
    private static final int ROWS_PER_MEASURE = 50;

    private final UsageTable<Client> clients = new UsageTable<>();
    private final UsageTable<String> hosts = new UsageTable<>();
    private final UsageTable<String> paths = new UsageTable<>();
    private final UsageTable<String> subtrees = new UsageTable<>();
    private final SplittableRandom random;
    private Usage total = Usage.NONE;

    private long sampledMessages;
    private int interval = 1;
    /** The position of the next message in the current block of {@link #interval} messages. */
    private int position;
    /** The position of the block's sample. It is random, so that a periodic workload cannot hide a path. */
    private int chosen;

    /** The generated equals and hashCode are linked on first use, which would stall the event loop. */
    private record Client(String address, long sessionId) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Client client && sessionId == client.sessionId && address.equals(client.address);
        }

        @Override
        public int hashCode() {
            return 31 * address.hashCode() + Long.hashCode(sessionId);
        }
    }

    /** Starts a measurement. {@code seed} determines which messages are sampled. */
    public LoadMeasurement(long seed) {
        this.random = new SplittableRandom(seed);
    }

    /** Returns the counters for one connection. Pass their result to {@link #addClient}. */
    public ConnectionLoad newConnection() {
        return new ConnectionLoad(this);
    }

    /** Returns how many messages this one represents, or 0 if it is not sampled. */
    int weight(int bytes) {
        if (bytes >= LARGE_BYTES) {
            return 1;
        }
        int weight = position == chosen ? interval : 0;
        if (++position == interval) {
            sampledMessages += interval;
            interval = (int) (1 + sampledMessages / MESSAGES_PER_STEP);
            position = 0;
            chosen = random.nextInt(interval);
        }
        return weight;
    }

    /** Counts usage of {@code path} and of the subtrees that contain it. {@code isExact} is false for an extrapolated sample. */
    public void addPath(String path, Usage usage, boolean isExact) {
        if (path.length() <= MAX_PATH_CHARS) {
            paths.add(path, usage, isExact);
        }
        int slash = path.indexOf('/', 1);
        for (int depth = 1; depth <= MAX_SUBTREE_DEPTH && slash > 0 && slash <= MAX_PATH_CHARS; depth++) {
            subtrees.add(path.substring(0, slash), usage, isExact);
            slash = path.indexOf('/', slash + 1);
        }
    }

    /** Counts the usage of a connection from {@code host} that has closed, or that is open at the end of the measurement. */
    public void addClient(String host, String address, long sessionId, Usage usage) {
        total = total.plus(usage);
        clients.add(new Client(address, sessionId), usage, true);
        hosts.add(host, usage, true);
    }

    /** Ends the measurement. */
    public LoadReport finish(long durationMicros) {
        List<LoadReport.Row> connections = new ArrayList<>();
        clients.finish(ROWS_PER_MEASURE).forEach((client, usage) -> {
            String session = client.sessionId() == 0 ? "" : Hex.of(client.sessionId());
            connections.add(new LoadReport.Row(client.address(), session, usage));
        });
        return new LoadReport(durationMicros, total, connections, rows(hosts), rows(paths), rows(subtrees));
    }

    private static List<LoadReport.Row> rows(UsageTable<String> table) {
        List<LoadReport.Row> rows = new ArrayList<>();
        table.finish(ROWS_PER_MEASURE).forEach((name, usage) -> rows.add(new LoadReport.Row(name, "", usage)));
        return rows;
    }
}
