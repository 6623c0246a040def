package io.matriarch.bench.soak;

import io.matriarch.harness.proxy.TcpProxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The candidates of one simulated host, which reaches the servers through its own proxies. Not thread-safe. */
abstract class CandidateHost implements AutoCloseable {
    /** The heap size after a GC, or -1 if it is unknown, and the thread count. */
    record Size(long heapBytes, int threads) {}

    private final String name;
    private final List<TcpProxy> cables;

    CandidateHost(String name, List<Integer> ports) {
        this.name = name;
        this.cables = ports.stream().map(TcpProxy::new).toList();
    }

    /** Starts the processes that are not running. */
    abstract void start();

    /** Sends SIGKILL to the candidates' process. */
    abstract void kill();

    abstract void pause();

    /** Resumes the paused processes. */
    abstract void resume();

    /** Makes the leader resign, if this host has it. */
    abstract void resign();

    abstract Size size() throws InterruptedException;

    /** Returns the exit code of a process that is not running. 137 means SIGKILL. */
    abstract Optional<Integer> exitCode();

    /** Kills all processes. */
    abstract void killAll();

    String name() {
        return name;
    }

    /** Returns whether the candidate runs on this host. */
    boolean has(String candidate) {
        return candidate.startsWith(prefix());
    }

    String prefix() {
        return name + "/";
    }

    String connectString() {
        return cables.stream().map(TcpProxy::connectString).collect(Collectors.joining(","));
    }

    /** Starts dropping all traffic in both directions. */
    void silence() {
        cables.forEach(TcpProxy::dropTraffic);
    }

    /** Stops dropping traffic. */
    void heal() {
        cables.forEach(TcpProxy::heal);
    }

    /** Closes all connections to the servers. */
    void breakConnections() {
        cables.forEach(TcpProxy::breakConnections);
    }

    @Override
    public void close() {
        killAll();
        cables.forEach(TcpProxy::close);
    }

    @Override
    public String toString() {
        return name;
    }
}
