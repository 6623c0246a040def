package io.matriarch.harness.process;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A started process. It is killed with its descendants on {@link #close}, or when this JVM exits. All text is UTF-8. */
public final class ChildProcess implements AutoCloseable {
    static final Duration DEFAULT_TIMEOUT = Duration.ofMinutes(1);

    private final String command;
    private final @Nullable File outputFile;
    private final @Nullable File errorFile;
    private final Process process;

    ChildProcess(ProcessBuilder builder) throws IOException {
        command = String.join(" ", builder.command());
        outputFile = builder.redirectOutput().file();
        errorFile = builder.redirectError().file();
        process = builder.start();
        ExitCleanup.register(process);
    }

    /** Returns the JDK's view of the process, for example to list its children. */
    public Process process() {
        return process;
    }

    public long pid() {
        return process.pid();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns the buffered pipe to the standard input. */
    public Writer input() {
        return process.outputWriter(UTF_8);
    }

    /** Returns the pipe from the output. */
    public BufferedReader reader() {
        return process.inputReader(UTF_8);
    }

    /**
     * Reads the output pipe up to the next line that contains the text, and returns that line. An empty text matches any line.
     * @throws IllegalStateException if the output ends first. After one minute, the process is killed to end the output.
     */
    public String awaitLine(String text) {
        StringBuilder skipped = new StringBuilder();
        // A read from a pipe has no timeout and ignores interrupts.
        var watchdog = new CompletableFuture<Boolean>();
        var _ = watchdog.completeOnTimeout(true, DEFAULT_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .thenRun(this::close);
        try {
            for (String line = reader().readLine(); line != null; line = reader().readLine()) {
                if (line.contains(text)) {
                    return line;
                }
                skipped.append('\n').append(line);
            }
            throw new IllegalStateException(command + " did not print '" + text + "':" + skipped);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the output of " + command + skipped, e);
        } finally {
            watchdog.cancel(false);
        }
    }

    /** Returns the current content of the output file, or an empty string if the output is a pipe. */
    public String output() {
        return read(outputFile);
    }

    String errors() {
        return read(errorFile);
    }

    /** Like {@link #awaitExit(Duration)}, with a timeout of one minute. */
    public int awaitExit() {
        return awaitExit(DEFAULT_TIMEOUT);
    }

    /**
     * Waits until the process exits, and returns its exit code.
     * @throws IllegalStateException on timeout or interrupt
     */
    public int awaitExit(Duration timeout) {
        try {
            if (process.waitFor(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                return process.exitValue();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(
                    "interrupted while waiting for " + command + ":\n" + output() + errors(), e);
        }
        throw new IllegalStateException(command + " did not exit within " + timeout + ":\n" + output() + errors());
    }

    /** Sends SIGTERM to this process only, without waiting. The output remains readable. */
    public ChildProcess terminate() {
        process.toHandle().destroy();
        return this;
    }

    /** Sends SIGKILL to this process only, without waiting. Its descendants become orphans, which {@link #close} cannot find. */
    public ChildProcess kill() {
        process.toHandle().destroyForcibly();
        return this;
    }

    /** Kills the process and its descendants, and waits until the process has exited. */
    @Override
    public void close() {
        ExitCleanup.killTree(process);
    }

    private static String read(@Nullable File file) {
        try {
            return file == null ? "" : new String(Files.readAllBytes(file.toPath()), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
