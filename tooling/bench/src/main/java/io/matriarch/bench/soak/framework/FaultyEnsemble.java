package io.matriarch.bench.soak.framework;

import io.matriarch.harness.ensemble.ProcessSignal;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Server processes under faults. A subclass provisions the servers, and starts and stops them as their operator would. Not thread-safe. */
public abstract class FaultyEnsemble implements AutoCloseable {
    public abstract String connectString();

    /** Returns the process of a server, unless it has exited. */
    protected abstract Optional<ProcessHandle> process(int server) throws IOException;

    /** Sends SIGKILL, and waits until the processes have exited. */
    protected abstract void kill(List<Integer> servers) throws IOException;

    protected abstract void start(int server);

    /** Stops and starts each server, and lets it serve before the next one stops. */
    protected abstract void restartInTurn(List<Integer> servers) throws IOException;

    /** Returns the process ID of a server that must be running. */
    public final long pid(int server) throws IOException {
        return process(server)
                .orElseThrow(() -> new IllegalStateException("server " + server + " has exited"))
                .pid();
    }

    /** Starts a fault, which lasts until {@link #heal}. */
    public void inject(Fault fault, List<Integer> victims) throws IOException {
        switch (fault.action()) {
            case KILL -> kill(victims);
            case FREEZE -> signal(victims, ProcessSignal.STOP);
            case STOP -> restartInTurn(victims);
            default -> throw new IllegalArgumentException("these servers cannot have the fault " + fault);
        }
    }

    /** Ends a fault, without waiting for the victims to serve. */
    public void heal(Fault fault, List<Integer> victims) throws IOException {
        switch (fault.action()) {
            case KILL -> victims.forEach(this::start);
            case FREEZE -> signal(victims, ProcessSignal.CONT);
            default -> {}
        }
    }

    private void signal(List<Integer> servers, ProcessSignal signal) throws IOException {
        for (int server : servers) {
            process(server).ifPresent(process -> signal.sendTo(process.pid()));
        }
    }

    @Override
    public abstract void close();
}
