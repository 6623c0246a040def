package io.matriarch.cli.elect;

import io.matriarch.cli.option.ArgumentEncoding;
import io.matriarch.cli.option.CallerEnvironment;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the process of {@code elect}'s command, with the exact bytes of its arguments and a mark that its descendants inherit.
 *
 * <p>The mark is a random number. It is in the environment and, on Linux, in the soft limit for file locks, which the kernel has ignored
 * since version 2.4.25. Unlike the environment, a limit survives a new process title, and other users can read it.
 */
final class CommandLauncher {
    /** Nested runs append their own marks. */
    private static final String MARK_VARIABLE = "MATRIARCH_RUN";

    private static final long LOWEST_MARK = 100_000_000_000_000_000L;
    private static final List<String> SYSTEM_DIRECTORIES = List.of("/usr/bin", "/bin");

    /** Replaces each argument by the bytes of its escapes. The x protects trailing line feeds. */
    private static final String DECODE =
            "for matriarch_word; do shift; matriarch_word=$(printf %bx \"$matriarch_word\");"
                    + " set -- \"$@\" \"${matriarch_word%x}\"; done; exec \"$@\"";

    private final List<String> command;
    private final List<String> exactCommand;
    private final SecureRandom random = new SecureRandom();
    private final boolean canSetLimit = canSetLimit();

    /** {@code command} must be the last arguments of this process. */
    CommandLauncher(List<String> command) {
        this.command = command;
        this.exactCommand = withExactBytes(command);
    }

    String newMark() {
        return Long.toString(random.nextLong(LOWEST_MARK, 10 * LOWEST_MARK));
    }

    ProcessBuilder builder(String mark) {
        List<String> line = new ArrayList<>();
        // A missing program is started directly, so that the JVM reports the failure.
        if (canSetLimit && (!exactCommand.equals(command) || isExecutable(command.get(0)))) {
            line.addAll(limitSetter(mark));
        }
        line.addAll(exactCommand);
        ProcessBuilder builder =
                CallerEnvironment.restore(new ProcessBuilder(line)).inheritIO();
        builder.environment().merge(MARK_VARIABLE, mark, (outer, own) -> outer + " " + own);
        return builder;
    }

    /** Returns a program that sets the limit and executes its arguments. prlimit is preferred, because a shell edits the environment. */
    private static List<String> limitSetter(String mark) {
        String script = "{ ulimit -S -x " + mark + " || ulimit -S -w " + mark + "; } 2> /dev/null; exec \"$@\"";
        return systemProgram("prlimit")
                .map(prlimit -> List.of(prlimit, "--locks=" + mark + ":", "--"))
                .orElseGet(() -> shell().isEmpty()
                        ? List.of()
                        : Stream.concat(shell().stream(), Stream.of("-c", script, "matriarch"))
                                .toList());
    }

    private static boolean canSetLimit() {
        try {
            return Files.readAllLines(Path.of("/proc/self/limits")).stream()
                    .anyMatch(line -> line.matches("Max file locks +\\S+ +unlimited .*"));
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isExecutable(String program) {
        Stream<File> candidates = program.contains("/")
                ? Stream.of(new File(program))
                : Stream.of(System.getenv()
                                .getOrDefault("PATH", "/bin:/usr/bin")
                                .split(":", -1))
                        .map(directory -> new File(directory.isEmpty() ? "." : directory, program));
        return candidates.anyMatch(file -> file.isFile() && file.canExecute());
    }

    /** The JVM cannot pass bytes that are invalid in its character set. A shell then decodes them from escapes. */
    private static List<String> withExactBytes(List<String> command) {
        List<byte[]> typed = ArgumentEncoding.typedBytes(command);
        boolean isExact = true;
        for (int i = 0; i < typed.size(); i++) {
            isExact &= Arrays.equals(typed.get(i), command.get(i).getBytes(CallerEnvironment.processCharset()));
        }
        List<String> shell = shell();
        if (isExact || shell.isEmpty()) {
            return command;
        }
        List<String> line = new ArrayList<>(shell);
        line.addAll(List.of("-c", DECODE, "matriarch"));
        typed.forEach(word -> line.add(escaped(word)));
        return line;
    }

    private static String escaped(byte[] word) {
        StringBuilder text = new StringBuilder();
        for (byte each : word) {
            if (each < 0 || each == '\\') {
                text.append("\\0").append(Integer.toOctalString(each & 0xff));
            } else {
                text.append((char) each);
            }
        }
        return text.toString();
    }

    /** Prefers bash, which passes on variables with any name. With -p, it runs no file and imports no function from the environment. */
    private static List<String> shell() {
        return systemProgram("bash")
                .map(bash -> List.of(bash, "--norc", "-p"))
                .or(() -> systemProgram("sh").map(List::of))
                .orElse(List.of());
    }

    private static Optional<String> systemProgram(String name) {
        return SYSTEM_DIRECTORIES.stream()
                .map(directory -> Path.of(directory, name))
                .filter(Files::isExecutable)
                .map(Path::toString)
                .findFirst();
    }
}
