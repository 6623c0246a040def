package io.matriarch.candidate;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;

/**
 * A witness of this process's own: a shell that waits at a pipe, {@code last-will.sh}. It starts within milliseconds and takes 4 MB,
 * a tenth of what a JVM needs. It cannot speak TLS.
 */
final class WitnessShell {
    /** These open connections by themselves; others need nc. */
    private static final List<Path> BASH = List.of(Path.of("/bin/bash"), Path.of("/usr/bin/bash"));

    private static final Path SHELL = Path.of("/bin/sh");

    /** Gives the shell a session of its own, so that a signal to this process's group spares it; not every system has it. */
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /** Runs its arguments, so that the kernel wakes them when the thread that started them ends; where setpriv cannot do that, just so. */
    private static final String WOKEN =
            "setpriv --pdeathsig USR1 true 2>/dev/null && exec setpriv --pdeathsig USR1 \"$@\"; exec \"$@\"";

    private WitnessShell() {}

    /** @param threads one waits as long as the shell is there */
    static Witness start(Executor threads) throws IOException {
        ProcessBuilder builder =
                new ProcessBuilder(command()).directory(new File("/")).redirectError(ProcessBuilder.Redirect.DISCARD);
        // What this process keeps in its environment is not for others, and BASH_ENV would be run.
        builder.environment().keySet().retainAll(Set.of("PATH"));
        CompletableFuture<WitnessLink> started = new CompletableFuture<>();
        threads.execute(() -> {
            // On the thread that stays: the kernel wakes the shell when the thread that started it ends.
            try {
                Process process = builder.start();
                OutputStream input = process.getOutputStream();
                WitnessLink link = new WitnessLink(
                        text -> {
                            input.write(text);
                            input.flush();
                        },
                        process::destroyForcibly);
                started.complete(link);
                link.listen(process.getInputStream());
            } catch (IOException | RuntimeException | OutOfMemoryError e) {
                started.completeExceptionally(e);
            }
        });
        try {
            return started.join();
        } catch (CompletionException e) {
            throw new IOException("a shell cannot be started: " + e.getCause(), e);
        }
    }

    private static List<String> command() throws IOException {
        List<String> command = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            command.add(SETSID.toString());
        }
        Path shell = BASH.stream().filter(Files::isExecutable).findFirst().orElse(SHELL);
        command.addAll(List.of(SHELL.toString(), "-c", WOKEN, "matriarch-witness"));
        command.addAll(List.of(shell.toString(), "-c", program(), "matriarch-witness"));
        return command;
    }

    static String program() throws IOException {
        return script("last-will.sh") + script("witness.sh");
    }

    /** A part of the program, without its comments. */
    private static String script(String name) throws IOException {
        try (InputStream in = WitnessShell.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IOException(name + " is missing from this program");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.stripLeading().startsWith("#"))
                    .collect(Collectors.joining("\n", "", "\n"));
        }
    }
}
