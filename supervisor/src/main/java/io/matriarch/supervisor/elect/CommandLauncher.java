package io.matriarch.supervisor.elect;

import io.matriarch.admin.context.CallerEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds the process of {@code elect}'s command, with the exact bytes of its arguments and a mark that its descendants inherit. The JVM
 * cannot set all that a process inherits, so small system programs do that. Each one replaces itself with the next.
 *
 * <p>The mark is a random number. It is in the environment and, on Linux, in the soft limit for file locks, which the kernel has ignored
 * since version 2.4.25. Unlike the environment, a limit survives a new process title, and other users can read it.
 *
 * <p>The limits on arguments and variables are in docs/reference/elect.md.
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

    /** The variables that a shell sets or removes by itself. */
    private static final List<String> SHELL_VARIABLES = List.of("PWD", "OLDPWD", "SHLVL", "PS1", "PS2", "_");

    private final List<String> command;
    private final Map<String, String> variables;
    private final List<String> exactCommand;
    private final SecureRandom random = new SecureRandom();
    private final boolean canSetLimit = canSetLimit();
    private final Optional<String> env = systemProgram("env");
    private final List<String> signalOptions;
    private final List<String> descriptorOpener;

    CommandLauncher(
            ElectSettings.Program program,
            Map<String, String> variables,
            String stopSignal,
            Consumer<String> infoOutput) {
        this.command = program.words();
        this.variables = variables;
        this.exactCommand = withExactBytes(program);
        this.signalOptions =
                env.map(path -> CallerSignals.options(path, stopSignal)).orElse(List.of());
        String opening =
                CallerDescriptors.script(systemProgram("bash").isPresent() ? Integer.MAX_VALUE : 9, infoOutput);
        this.descriptorOpener = opening.isEmpty() ? List.of() : inShell(opening);
    }

    /** Returns why the command cannot be started now, if that is known. The JVM cannot look up a name that it cannot encode. */
    Optional<String> obstacle() {
        return exactCommand.equals(command) ? ProgramCheck.obstacle(command.get(0)) : Optional.empty();
    }

    String newMark() {
        return Long.toString(random.nextLong(LOWEST_MARK, 10 * LOWEST_MARK));
    }

    ProcessBuilder builder(String mark) {
        ProcessBuilder builder =
                CallerEnvironment.restore(new ProcessBuilder(command)).inheritIO();
        builder.environment().putAll(variables);
        builder.environment().merge(MARK_VARIABLE, mark, (outer, own) -> outer + " " + own);
        if (exactCommand.equals(command) && ProgramCheck.find(command.get(0)).isEmpty()) {
            return builder; // so that the JVM reports the missing program
        }
        List<String> line = new ArrayList<>(canSetLimit ? limitSetter(mark) : List.of());
        line.addAll(exactCommand);
        // env would treat a program with such a name as a variable.
        if (env.isPresent() && !line.get(0).contains("=")) {
            line.addAll(0, restorer(env.get(), builder.environment()));
        }
        line.addAll(0, descriptorOpener);
        return builder.command(line);
    }

    /** Returns a program that restores the caller's signals, and the variables that {@link #descriptorOpener} has changed. */
    private List<String> restorer(String program, Map<String, String> environment) {
        List<String> changed = descriptorOpener.isEmpty() ? List.of() : SHELL_VARIABLES;
        if (changed.isEmpty() && signalOptions.isEmpty()) {
            return List.of();
        }
        List<String> line = new ArrayList<>(List.of(program));
        line.addAll(signalOptions);
        changed.forEach(name -> line.addAll(List.of("-u", name)));
        line.add("--");
        changed.stream().filter(environment::containsKey).forEach(name -> line.add(name + "=" + environment.get(name)));
        return List.copyOf(line);
    }

    /** Returns a program that sets the limit and executes its arguments. prlimit is preferred, because a shell edits the environment. */
    private static List<String> limitSetter(String mark) {
        String script = "{ ulimit -S -x " + mark + " || ulimit -S -w " + mark + "; } 2> /dev/null; ";
        return systemProgram("prlimit")
                .map(prlimit -> List.of(prlimit, "--locks=" + mark + ":", "--"))
                .orElseGet(() -> inShell(script));
    }

    /** Returns a program that runs {@code script} and executes its arguments, or nothing if there is no shell. */
    private static List<String> inShell(String script) {
        List<String> line = new ArrayList<>(shell());
        if (!line.isEmpty()) {
            line.addAll(List.of("-c", script + "exec \"$@\"", "matriarch"));
        }
        return line;
    }

    private static boolean canSetLimit() {
        try {
            return Files.readAllLines(Path.of("/proc/self/limits")).stream()
                    .anyMatch(line -> line.matches("Max file locks +\\S+ +unlimited .*"));
        } catch (IOException e) {
            return false;
        }
    }

    /** The JVM cannot pass bytes that are invalid in its character set. A shell then decodes them from escapes. */
    private static List<String> withExactBytes(ElectSettings.Program program) {
        List<String> command = program.words();
        List<byte[]> typed = program.typedBytes();
        boolean isExact = true;
        for (int i = 0; i < typed.size(); i++) {
            isExact &= Arrays.equals(typed.get(i), command.get(i).getBytes(program.charset()));
        }
        List<String> shell = shell();
        if (isExact || shell.isEmpty()) {
            return command;
        }
        List<String> line = new ArrayList<>(shell);
        line.addAll(List.of("-c", DECODE, "matriarch"));
        typed.forEach(word -> line.add(escaped(word)));
        return List.copyOf(line);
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
