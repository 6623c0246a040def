package io.matriarch.supervisor.elect;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.Witness;
import io.matriarch.candidate.internal.ContainerLifetime;
import io.matriarch.candidate.internal.client.ClientLogin;
import io.matriarch.candidate.internal.will.WillExecutor;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A helper shell that stops the command and its descendants if this process is killed, and then closes this process's session. The shell
 * runs {@code command-guard.sh} and reads its instructions from a pipe that only this process holds open. End of file on the pipe means
 * that this process has died. A stalled process keeps the pipe open and its session, and the shell enforces the {@link GuardDeadline}.
 */
final class CommandGuard implements Witness {
    /** Bash is preferred, because it can close a session without any other tools. */
    private static final List<Path> BASH = List.of(Path.of("/bin/bash"), Path.of("/usr/bin/bash"));

    private static final Path SHELL = Path.of("/bin/sh");

    /** An exit status above this value means that a signal terminated the process. */
    private static final int KILLED = 128;

    private final Path program =
            BASH.stream().filter(Files::isExecutable).findFirst().orElse(SHELL);
    private final ClientLogin login;
    private final Consumer<String> errorOutput;
    private final AtomicReference<String> lastWarning = new AtomicReference<>("");

    private @Nullable GuardShell shell;
    private CompletableFuture<Void> gone = new CompletableFuture<>();
    private String mark = "";
    private long command;

    /** The last deadline, as a request. */
    private String deadline = "";

    private boolean isClosed;

    /** Starts the guard shell. {@code errorOutput} receives error messages, one line each. */
    CommandGuard(ClientLogin login, Consumer<String> errorOutput) {
        this.login = login;
        this.errorOutput = errorOutput;
        if (start() && Uptime.centiseconds().isEmpty()) {
            errorOutput.accept(Uptime.FILE + " cannot be read: COMMAND will keep running if this process stalls");
        }
    }

    /** Starts a shell and sends it the state of the current run. Returns whether it started. */
    private synchronized boolean start() {
        if (!Files.isExecutable(program)) {
            errorOutput.accept(
                    program + " not found: COMMAND will keep running if this process stalls or gets SIGKILL");
            return false;
        }
        try {
            GuardShell started = GuardShell.start(program);
            shell = started;
            gone = new CompletableFuture<>();
            if (!mark.isEmpty()) {
                send("mark " + mark);
            }
            if (command != 0) {
                send("command " + command);
            }
            if (!deadline.isEmpty()) {
                var _ = request(deadline);
            }
            var _ = started.process().onExit().thenAccept(this::ended);
            return true;
        } catch (IOException e) {
            errorOutput.accept("cannot start " + program
                    + ", so COMMAND will keep running if this process stalls or gets SIGKILL: " + e.getMessage());
            return false;
        }
    }

    private void ended(Process process) {
        CompletableFuture<Void> lost;
        synchronized (this) {
            if (isClosed) {
                return;
            }
            lost = gone;
            // Restart the shell only if a signal killed it. If it exited by itself, a new one would fail too.
            boolean isReplaced = process.exitValue() > KILLED && start();
            errorOutput.accept("the guard shell, which stops COMMAND if this process cannot, exited with status "
                    + process.exitValue()
                    + (isReplaced ? "; started a new guard shell" : "; COMMAND is no longer guarded"));
        }
        lost.complete(null);
    }

    /** Sends the unique mark that will be in the environment of the next command and its descendants. */
    synchronized void expect(String nextMark) {
        mark = nextMark;
        send("mark " + nextMark);
    }

    /** Sends the id of the process that the guard must stop, together with its descendants. */
    synchronized void protect(long pid) {
        command = pid;
        send("command " + pid);
    }

    /** Sends the times of {@link Uptime} at which the guard signals and kills the command. Returns the words of its report. */
    synchronized CompletableFuture<List<String>> limit(long stopCentiseconds, long killCentiseconds, String signal) {
        deadline = "deadline " + stopCentiseconds + " " + killCentiseconds + " " + signal;
        return request(deadline)
                .thenApply(report -> report.filter(words -> !words.isBlank())
                        .map(words -> List.of(words.strip().split(" ", -1)))
                        .orElse(List.of()));
    }

    /** Notifies the guard that a process is about to be asked to stop, so that it is not asked again. */
    synchronized void markSignaled(long pid) {
        send("signaled " + pid);
    }

    /** Sends a signal to a process. {@code name} has no SIG prefix. */
    synchronized void signal(String name, long pid) {
        send("signal " + name + " " + pid);
    }

    /** Notifies the guard that the command and all its descendants have exited. */
    synchronized void release() {
        mark = "";
        command = 0;
        deadline = "";
        send("ended");
    }

    private synchronized void send(String line) {
        if (shell != null) {
            shell.send(line);
        }
    }

    private synchronized CompletableFuture<Optional<String>> request(String lines) {
        return shell == null ? CompletableFuture.completedFuture(Optional.empty()) : shell.request(lines);
    }

    @Override
    public void take(LastWill will) throws IOException {
        String answer;
        try {
            answer = request(WillExecutor.linesFor(will, login).strip()).get().orElse("the guard shell has exited");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the guard shell did not respond");
        } catch (ExecutionException e) {
            throw new IOException(e);
        }
        if (!"will".equals(answer)) {
            warnOfSlowFailover(answer);
            throw new IOException(answer);
        }
        // As PID 1, the launcher outlives this process; see libexec/environment.sh.
        ContainerLifetime.whyItEndsWithThisProcess()
                .filter(reason -> !Boolean.getBoolean("matriarch.hasInit"))
                .ifPresent(reason -> warnOfSlowFailover(
                        reason + ", so the kernel kills the witness too. Use an init process that outlives"
                                + " this process by a second (see docs/guide/last-will.md)."));
    }

    /** A will is offered again for each session and after each failure, so the same reason is reported only once. */
    private void warnOfSlowFailover(String reason) {
        if (!reason.equals(lastWarning.getAndSet(reason))) {
            errorOutput.accept(
                    "no last will: if this process is killed, the next instance may lead only after the session"
                            + " timeout: "
                            + reason);
        }
    }

    @Override
    public synchronized CompletableFuture<Void> whenGone() {
        return gone;
    }

    /** Revokes the will. The shell keeps guarding the command, because this is also called after it has rejected a will. */
    @Override
    public synchronized void close() {
        send("void");
    }

    /** Stops the shell. If processes of the command remain, it keeps running and kills them when this process exits. */
    synchronized void stop() {
        isClosed = true;
        if (shell != null && mark.isEmpty()) {
            shell.process().destroyForcibly();
        } else {
            send("void");
        }
    }
}
