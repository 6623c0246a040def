package io.matriarch.supervisor.elect;

import io.matriarch.admin.context.CallerEnvironment;
import io.matriarch.candidate.Witness;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;

/** One process that runs {@code command-guard.sh}, and the pipes to and from it. Thread-safe. */
final class GuardShell {
    /** Starts the guard in a new session, so that signals to this process group do not reach it. Not available on every system. */
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    private final Process process;

    /** The requests without a response, oldest first. */
    private final Queue<CompletableFuture<Optional<String>>> pending = new ConcurrentLinkedQueue<>();

    private volatile boolean hasExited;

    private GuardShell(Process process) {
        this.process = process;
    }

    static GuardShell start(Path shell) throws IOException {
        List<String> line = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            line.add(SETSID.toString());
        }
        String program = script(Witness.class, "last-will.sh")
                + script(GuardShell.class, "command-family.sh")
                + script(GuardShell.class, "command-guard.sh");
        line.addAll(List.of(shell.toString(), "-c", program, "command-guard"));
        ProcessBuilder builder = CallerEnvironment.restore(new ProcessBuilder(line))
                .directory(new File("/"))
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().remove("BASH_ENV"); // bash would execute that file
        builder.environment().remove("TMOUT"); // bash would treat a quiet pipe as closed
        GuardShell started = new GuardShell(builder.start());
        Thread reader = new Thread(started::readResponses, "guard-responses");
        reader.setDaemon(true);
        reader.start();
        return started;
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

    Process process() {
        return process;
    }

    /** Sends lines that get no response. */
    synchronized void send(String lines) {
        try {
            process.getOutputStream().write(("\n" + lines + "\n").getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            // The shell has exited, which its owner notices.
        }
    }

    /** Sends lines that get one line in response. The result is empty if the shell has exited. */
    synchronized CompletableFuture<Optional<String>> request(String lines) {
        CompletableFuture<Optional<String>> response = new CompletableFuture<>();
        pending.add(response);
        send(lines);
        if (hasExited) {
            response.complete(Optional.empty());
        }
        return response;
    }

    private void readResponses() {
        try (BufferedReader lines = process.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                CompletableFuture<Optional<String>> response = pending.poll();
                if (response != null) {
                    response.complete(Optional.of(line));
                }
            }
        } catch (IOException e) {
            // The shell was stopped.
        }
        hasExited = true;
        pending.forEach(response -> response.complete(Optional.empty()));
    }
}
