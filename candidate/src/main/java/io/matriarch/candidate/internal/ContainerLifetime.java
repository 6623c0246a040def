package io.matriarch.candidate.internal;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Detects that a container stops as soon as this process dies. When PID 1 of a PID namespace exits, Linux kills all other processes in it,
 * so a witness in the same container may be killed before it has closed the session.
 *
 * <p>That is the case if this process is PID 1, or if its only ancestors are a minimal init process, a wrapper script that ends with it,
 * or both. Any other ancestor is assumed to keep running.
 */
public final class ContainerLifetime {
    /** Init processes that exit as soon as their child does. {@code docker run --init} uses tini under the name docker-init. */
    private static final Set<String> MINIMAL_INITS =
            Set.of("tini", "tini-static", "docker-init", "dumb-init", "catatonit", "podman-init");

    private static final Set<String> SHELLS = Set.of("sh", "ash", "bash", "dash", "ksh", "zsh");
    private static final Pattern COMMAND_OPTION = Pattern.compile("-[a-z]*c[a-z]*");
    private static final Pattern SEPARATOR = Pattern.compile("[;&|\\n]");
    private static final Pattern DELAY_OR_LOOP = Pattern.compile("(exec +)?(\\S*/)?(sleep|done)\\b");
    private static final Pattern LAUNCH = Pattern.compile("java|matriarch", Pattern.CASE_INSENSITIVE);
    private static final int MAX_FILE_BYTES = 1 << 20;

    private ContainerLifetime() {}

    /** Returns the reason why the container stops when this process dies, or empty if it keeps running or none exists. */
    public static Optional<String> whyItEndsWithThisProcess() {
        return whyItEndsWith(ProcessHandle.current().pid(), Path.of("/proc"));
    }

    static Optional<String> whyItEndsWith(long pid, Path proc) {
        if (pid == 1) {
            return Optional.of("this process is PID 1 of its container");
        }
        try {
            Path wrapper = null;
            for (long ancestor = parentOf(proc.resolve("self")); ancestor > 0; ) {
                Path process = proc.resolve(Long.toString(ancestor));
                List<String> command = commandOf(process);
                String name = command.get(0).substring(command.get(0).lastIndexOf('/') + 1);
                if (wrapper == null && SHELLS.contains(name)) {
                    wrapper = process;
                } else if (!MINIMAL_INITS.contains(name)) {
                    break;
                }
                if (ancestor == 1) {
                    // The script is read last, because most processes have other ancestors.
                    if (wrapper != null && !endsWithItsChild(wrapper, commandOf(wrapper))) {
                        break;
                    }
                    return Optional.of("PID 1 of this container (" + name + ") exits as soon as this process dies");
                }
                ancestor = parentOf(process);
            }
        } catch (IOException | IllegalArgumentException e) {
            // This is not Linux, or /proc hides the ancestors.
        }
        return Optional.empty();
    }

    private static List<String> commandOf(Path process) throws IOException {
        return List.of(read(process.resolve("cmdline")).split("\0", -1));
    }

    private static long parentOf(Path process) throws IOException {
        return read(process.resolve("status"))
                .lines()
                .filter(line -> line.startsWith("PPid:"))
                .mapToLong(
                        line -> Long.parseLong(line.substring("PPid:".length()).strip()))
                .findFirst()
                .orElse(0);
    }

    /** Returns false for an interactive shell, and for a script that sleeps or loops after it has started the JVM. */
    private static boolean endsWithItsChild(Path shell, List<String> command) throws IOException {
        boolean isInline = false;
        for (String argument : command.subList(1, command.size())) {
            if (argument.startsWith("-")) {
                isInline |= COMMAND_OPTION.matcher(argument).matches();
            } else if (!argument.isEmpty()) {
                return !continuesAfterLaunch(
                        isInline ? argument : read(shell.resolve("cwd").resolve(argument)));
            }
        }
        return false;
    }

    private static boolean continuesAfterLaunch(String script) {
        boolean continues = false;
        for (String statement : SEPARATOR.split(script.replaceAll("(?m)(^|\\s)#.*", ""), -1)) {
            if (DELAY_OR_LOOP.matcher(statement.strip()).lookingAt()) {
                continues = true;
            } else if (LAUNCH.matcher(statement).find()) {
                continues = false;
            }
        }
        return continues;
    }

    /** Rejects pipes and devices, because a read could block or consume a script that the shell has yet to read. */
    private static String read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + " is not a regular file");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_FILE_BYTES), StandardCharsets.UTF_8);
        }
    }
}
