package io.matriarch.bench.wan;

import io.matriarch.harness.load.LoadResult;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The running servers of one implementation on emulated hosts. Servers are identified by their id, from 1. */
interface Cluster extends AutoCloseable {
    Duration TIMEOUT = Duration.ofMinutes(2);
    int PAYLOAD_BYTES = 1024;

    /** Starts the servers that are not running, and waits until all are serving. */
    void startAll() throws IOException;

    /** Returns the leader among the running servers. */
    int leader() throws IOException;

    /** Returns the leader's epoch or term, which each completed election increases. */
    long epoch() throws IOException;

    /** Writes through these servers, with {@code window} requests in flight per client. */
    LoadResult write(List<Integer> sids, int clients, int window, Duration time) throws IOException;

    /** Sends linearizable reads to one server, one at a time, and returns the median latency. */
    double readMillis(int sid, Duration time) throws IOException;

    /** Injects a fault and returns the time until one of the surviving servers acknowledges a write. */
    Duration outage(List<Integer> survivors, Runnable fault) throws IOException;

    /** Sends SIGKILL without waiting. */
    void signalKill(int sid);

    /** Sends SIGKILL and waits for the process to exit. */
    void kill(int sid);

    @Override
    void close();
}
