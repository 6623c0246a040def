package io.matriarch.bench.soak;

import io.matriarch.bench.soak.framework.Fault;
import io.matriarch.bench.soak.framework.SoakProcess;
import io.matriarch.harness.ensemble.ProcessSignal;
import io.matriarch.harness.proxy.ClientProxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** A process with candidates, which reaches the servers through its own proxies. Not thread-safe. */
abstract class CandidateHost implements AutoCloseable {
    /** The heap size after a GC, or -1 if it is unknown, and the thread count. */
    record Size(long heapBytes, int threads) {}

    final LeadershipHistory history;

    private final String name;
    private final List<ClientProxy> proxies;

    CandidateHost(String name, List<Integer> ports, LeadershipHistory history) {
        this.name = name;
        this.history = history;
        this.proxies = ports.stream().map(ClientProxy::raw).toList();
    }

    /** Returns the process that has the candidates. */
    abstract SoakProcess process();

    /** Starts the processes that are not running. */
    abstract void start();

    /** Makes the leader resign, if this host has it. */
    abstract void resign();

    abstract Size size() throws InterruptedException;

    /** Returns the exit code of a process that is not running. */
    Optional<Integer> exitCode() {
        return process().exitCode();
    }

    /** Starts a fault, which lasts until {@link #heal}. */
    void inject(Fault fault) {
        switch (fault) {
            case KILL_CLIENT -> kill();
            case FREEZE_CLIENT -> process().signal(ProcessSignal.STOP);
            case ISOLATE_CLIENT -> proxies.forEach(ClientProxy::dropTraffic);
            case DISCONNECT_CLIENT -> breakConnections();
            case RESIGN -> resign();
            default -> throw new IllegalArgumentException(name + " cannot have the fault " + fault);
        }
    }

    void heal(Fault fault) {
        switch (fault) {
            case KILL_CLIENT -> start();
            case FREEZE_CLIENT -> process().signal(ProcessSignal.CONT);
            case ISOLATE_CLIENT -> proxies.forEach(ClientProxy::heal);
            default -> {}
        }
    }

    /** Reads the clock first, because the last will can let a successor lead before the kill returns. */
    void kill() {
        long atNanos = System.nanoTime();
        process().kill();
        history.killed(prefix(), atNanos);
    }

    /** Returns whether the candidate runs on this host. */
    final boolean has(String candidate) {
        return candidate.startsWith(prefix());
    }

    final String prefix() {
        return name + "/";
    }

    final String connectString() {
        return proxies.stream().map(ClientProxy::connectString).collect(Collectors.joining(","));
    }

    final void breakConnections() {
        proxies.forEach(ClientProxy::breakConnections);
    }

    @Override
    public void close() {
        kill();
        proxies.forEach(ClientProxy::close);
    }

    @Override
    public String toString() {
        return name;
    }
}
