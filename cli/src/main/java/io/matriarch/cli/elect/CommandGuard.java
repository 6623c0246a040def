package io.matriarch.cli.elect;

import io.matriarch.candidate.LastWill;
import io.matriarch.candidate.Witness;
import io.matriarch.candidate.internal.ContainerLifetime;
import io.matriarch.candidate.internal.client.ClientLogin;
import io.matriarch.candidate.internal.will.WillExecutor;
import io.matriarch.cli.option.CallerEnvironment;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A helper shell that stops the command and its descendants if this process is killed, and then closes this process's session. The shell
 * runs {@code command-guard.sh} and reads its instructions from a pipe that only this process holds open. End of file on the pipe means
 * that this process has died. A paused or partitioned process keeps the pipe open.
 */
final class CommandGuard implements Witness {
    /** Bash is preferred, because it can close a session without any other tools. */
    private static final List<Path> BASH = List.of(Path.of("/bin/bash"), Path.of("/usr/bin/bash"));

    private static final Path SHELL = Path.of("/bin/sh");

    /** Starts the guard in a new session, so that signals to this process group do not reach it. Not available on every system. */
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /** An exit status above this value means that a signal terminated the process. */
    private static final int KILLED = 128;

    private final ClientLogin login;
    private final Consumer<String> errorOutput;
    private final AtomicReference<String> lastWarning = new AtomicReference<>("");

    private @Nullable Process shell;
    private CompletableFuture<Void> gone = new CompletableFuture<>();
    private String mark = "";
    private long command;
    private boolean isClosed;

    /** Starts the guard shell. {@code errorOutput} receives error messages, one line each. */
    CommandGuard(ClientLogin login, Consumer<String> errorOutput) {
        this.login = login;
        this.errorOutput = errorOutput;
        var unused = start();
    }

    static boolean isAvailable() {
        return Files.isExecutable(SHELL);
    }

    /** Starts a shell and sends it the current mark and process id. Returns whether it started. */
    private synchronized boolean start() {
        if (!isAvailable()) {
            errorOutput.accept(SHELL + " not found: COMMAND will keep running if this process gets SIGKILL");
            return false;
        }
        List<String> line = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            line.add(SETSID.toString());
        }
        Path chosen = BASH.stream().filter(Files::isExecutable).findFirst().orElse(SHELL);
        String program = script(Witness.class, "last-will.sh") + script(CommandGuard.class, "command-guard.sh");
        line.addAll(List.of(chosen.toString(), "-c", program, "command-guard"));
        try {
            ProcessBuilder builder = CallerEnvironment.restore(new ProcessBuilder(line))
                    .directory(new File("/"))
                    .redirectError(ProcessBuilder.Redirect.INHERIT);
            builder.environment().remove("BASH_ENV"); // bash would execute that file
            Process started = builder.start();
            shell = started;
            gone = new CompletableFuture<>();
            if (!mark.isEmpty()) {
                send("mark " + mark);
            }
            if (command != 0) {
                send("command " + command);
            }
            var unused = started.onExit().thenAccept(this::ended);
            return true;
        } catch (IOException e) {
            errorOutput.accept("cannot start " + chosen
                    + ", so COMMAND will keep running if this process gets SIGKILL: " + e.getMessage());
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
            errorOutput.accept("the guard shell, which stops COMMAND if this process gets SIGKILL, exited with status "
                    + process.exitValue()
                    + (isReplaced ? "; started a new guard shell" : "; COMMAND is no longer guarded"));
        }
        lost.complete(null);
    }

    private static String script(Class<?> beside, String name) {
        try (InputStream in = beside.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing from the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.stripLeading().startsWith("#"))
                    .collect(Collectors.joining("\n", "", "\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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

    /** Sends a signal to a process. {@code name} has no SIG prefix. */
    synchronized void signal(String name, long pid) {
        send("signal " + name + " " + pid);
    }

    /** Notifies the guard that the command and all its descendants have exited. */
    synchronized void release() {
        mark = "";
        command = 0;
        send("ended");
    }

    private void send(String line) {
        Process running = shell;
        if (running != null) {
            try {
                running.getOutputStream().write((line + "\n").getBytes(StandardCharsets.UTF_8));
                running.getOutputStream().flush();
            } catch (IOException e) {
                // The shell has exited. The exit handler starts a new one.
            }
        }
    }

    @Override
    public void take(LastWill will) throws IOException {
        Process running;
        synchronized (this) {
            running = shell;
            send(WillExecutor.linesFor(will, login).strip());
        }
        String answer = running == null ? null : running.inputReader().readLine();
        if (!"will".equals(answer)) {
            String why = answer == null ? "the guard shell has exited" : answer;
            warnOfSlowFailover(why);
            throw new IOException(why);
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
        Process running = shell;
        if (running != null && mark.isEmpty()) {
            running.destroyForcibly();
        } else {
            send("void");
        }
    }
}
