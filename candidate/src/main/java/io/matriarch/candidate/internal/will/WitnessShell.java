package io.matriarch.candidate.internal.will;

import io.matriarch.candidate.Witness;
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
import java.util.stream.Collectors;

/**
 * Starts the shell of {@link OwnWitness}, which runs {@code witness.sh} and waits on a pipe. It starts within milliseconds and uses
 * 4 MB, a tenth of a JVM. For TLS and authentication, it starts a {@link WillExecutor} after the death.
 */
final class WitnessShell {
    /** Bash can open TCP connections itself. Other shells need nc. */
    private static final List<Path> BASH = List.of(Path.of("/bin/bash"), Path.of("/usr/bin/bash"));

    private static final Path SHELL = Path.of("/bin/sh");

    /** If available, puts the shell in its own session, so that a signal to this process group does not reach it. */
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /**
     * Runs its arguments under setpriv, so that the kernel signals them when the parent thread exits. Runs them directly if setpriv cannot
     * do that.
     */
    private static final String WITH_PARENT_DEATH_SIGNAL =
            "setpriv --pdeathsig USR1 true 2>/dev/null && exec setpriv --pdeathsig USR1 \"$@\"; exec \"$@\"";

    private WitnessShell() {}

    /** Starts the shell. A daemon thread stays blocked for as long as it runs. */
    static WitnessLink start() throws IOException {
        if (!Files.isExecutable(SHELL)) {
            throw new IOException("a witness needs /bin/sh, which this system lacks (see docs/guide/last-will.md)");
        }
        ProcessBuilder builder =
                new ProcessBuilder(command()).directory(new File("/")).redirectError(ProcessBuilder.Redirect.DISCARD);
        // The environment may contain secrets, and bash would execute BASH_ENV.
        builder.environment().keySet().retainAll(Set.of("PATH"));
        CompletableFuture<WitnessLink> started = new CompletableFuture<>();
        // The kernel signals the shell when its parent thread exits, so it is started on the thread that stays.
        Thread parent = new Thread(() -> run(builder, started), "last will witness");
        parent.setDaemon(true);
        parent.start();
        try {
            return started.join();
        } catch (CompletionException e) {
            throw new IOException("cannot start a shell: " + e.getCause(), e);
        }
    }

    private static void run(ProcessBuilder builder, CompletableFuture<WitnessLink> started) {
        try {
            Process process = builder.start();
            OutputStream input = process.getOutputStream();
            WitnessLink link = new WitnessLink(
                    text -> {
                        input.write(text);
                        input.flush();
                    },
                    // Process.destroyForcibly would also close the pipe, and wait for a write that is blocked.
                    process.toHandle()::destroyForcibly);
            link.send(ExecutorCommand.get()
                    .map(command -> "executor " + command + "\n")
                    .orElse(""));
            started.complete(link);
            link.listen(process.getInputStream());
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            started.completeExceptionally(e);
        }
    }

    private static List<String> command() throws IOException {
        List<String> command = new ArrayList<>();
        if (Files.isExecutable(SETSID)) {
            command.add(SETSID.toString());
        }
        Path shell = BASH.stream().filter(Files::isExecutable).findFirst().orElse(SHELL);
        command.addAll(List.of(SHELL.toString(), "-c", WITH_PARENT_DEATH_SIGNAL, "matriarch-witness"));
        command.addAll(List.of(shell.toString(), "-c", program(), "matriarch-witness"));
        return command;
    }

    static String program() throws IOException {
        return script("last-will.sh") + script("witness.sh");
    }

    /** Loads a script and strips its comments. The scripts are next to {@link Witness}, where the elect command reads them too. */
    private static String script(String name) throws IOException {
        try (InputStream in = Witness.class.getResourceAsStream(name)) {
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
