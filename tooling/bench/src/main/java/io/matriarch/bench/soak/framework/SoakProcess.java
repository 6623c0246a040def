package io.matriarch.bench.soak.framework;

import io.matriarch.harness.ensemble.ProcessSignal;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client or a tool that runs next to the servers, and can be killed, frozen and started again. Not thread-safe. */
public final class SoakProcess implements AutoCloseable {
    private final String name;
    private final ProcessCommand command;
    private final Path logs;
    private @Nullable ChildProcess process;
    private int starts;

    /** Creates a handle, but starts no process. Each start gets a log file in {@code logs}, which must exist. */
    public SoakProcess(String name, ProcessCommand command, Path logs) {
        this.name = name;
        this.command = command;
        this.logs = logs;
    }

    /** Starts the process unless it is running. All of its output goes to the log. */
    public void start() {
        if (!isAlive()) {
            process = command.outputTo(nextLog()).start();
        }
    }

    /** Starts the process unless it is running. A new thread passes each line of its standard output to the listener. */
    public void start(Consumer<String> listener) {
        if (!isAlive()) {
            ChildProcess started = command.errorsTo(nextLog()).start();
            process = started;
            Thread.ofPlatform().daemon().name("reads " + name).start(() -> read(started, listener));
        }
    }

    private Path nextLog() {
        starts++;
        return logs.resolve(name + "-" + starts + ".log");
    }

    private static void read(ChildProcess from, Consumer<String> listener) {
        try (BufferedReader lines = from.reader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                listener.accept(line);
            }
        } catch (IOException e) {
            // The process was killed.
        }
    }

    /** Writes a line to the standard input. */
    public void send(String line) {
        try {
            started().input().append(line).append('\n').flush();
        } catch (IOException e) {
            throw new UncheckedIOException(name + " exited unexpectedly; see its log in " + logs, e);
        }
    }

    public long pid() {
        return started().pid();
    }

    public boolean isAlive() {
        return process != null && process.isAlive();
    }

    /** Returns the exit code if the process is not running. 137 means SIGKILL. */
    public Optional<Integer> exitCode() {
        return isAlive() ? Optional.empty() : Optional.of(started().awaitExit());
    }

    /** Sends the signal if the process is running. */
    public void signal(ProcessSignal signal) {
        if (isAlive()) {
            signal.sendTo(pid());
        }
    }

    /** Sends SIGTERM, without waiting. */
    public void terminate() {
        started().terminate();
    }

    /** Sends SIGTERM, and waits until the process has exited. */
    public void stop() {
        started().terminate().awaitExit();
    }

    /** Sends SIGKILL, and waits until the process has exited. The listener still receives the last lines. */
    public void kill() {
        if (process != null) {
            process.close();
        }
    }

    private ChildProcess started() {
        return Objects.requireNonNull(process, () -> name + " was not started");
    }

    @Override
    public void close() {
        kill();
    }
}
