package io.matriarch.harness.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A mutable description of a child process. By default, the process inherits this JVM's environment and working directory, and its
 * standard error is merged into its output. Failures, timeouts and interrupts cause unchecked exceptions.
 *
 * <pre>{@code
 * String files = ProcessCommand.of("ls", "-a").in(directory).run().checked().output();
 * try (ChildProcess server = ProcessCommand.java(Main.class, "-Xmx64m").arguments("server").start()) {
 *     server.awaitLine("listening");
 * }
 * }</pre>
 */
public final class ProcessCommand {
    /** The launcher of the running JVM. */
    public static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();

    private final ProcessBuilder builder;

    private ProcessCommand(List<String> words) {
        builder = new ProcessBuilder(new ArrayList<>(words)).redirectErrorStream(true);
    }

    public static ProcessCommand of(String... words) {
        return of(List.of(words));
    }

    public static ProcessCommand of(List<String> words) {
        return new ProcessCommand(words);
    }

    public static ProcessCommand shell(String script) {
        return of("sh", "-c", script);
    }

    /** Describes a JVM that starts quickly (C1 only, serial GC), on this JVM's class path. */
    public static ProcessCommand java(Class<?> main, String... jvmOptions) {
        return java(System.getProperty("java.class.path"), main.getName(), List.of(jvmOptions));
    }

    /** Describes a JVM that starts quickly. The options can select another collector, or C2 with {@code -XX:TieredStopAtLevel=4}. */
    public static ProcessCommand java(String classPath, String mainClass, List<String> jvmOptions) {
        ProcessCommand java = of(JAVA, "-XX:TieredStopAtLevel=1");
        if (jvmOptions.stream().noneMatch(option -> option.matches("-XX:\\+Use\\w+GC"))) {
            java.arguments("-XX:+UseSerialGC");
        }
        return java.arguments(jvmOptions).arguments("-cp", classPath, mainClass);
    }

    /** Searches this JVM's {@code PATH} for a program. */
    public static Optional<Path> find(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(directory -> Path.of(directory, program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /** Appends arguments. */
    public ProcessCommand arguments(String... arguments) {
        return arguments(List.of(arguments));
    }

    public ProcessCommand arguments(List<String> arguments) {
        builder.command().addAll(arguments);
        return this;
    }

    /** Prepends a command that executes its arguments, such as {@code nsenter}. */
    public ProcessCommand wrappedIn(List<String> wrapper) {
        builder.command().addAll(0, wrapper);
        return this;
    }

    /** Sets the working directory. */
    public ProcessCommand in(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    public ProcessCommand env(String name, String value) {
        return env(Map.of(name, value));
    }

    public ProcessCommand env(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    /** Removes the matching variables among those that were inherited or set so far. */
    public ProcessCommand withoutEnv(Predicate<String> names) {
        builder.environment().keySet().removeIf(names);
        return this;
    }

    /** Sets {@code JAVA_HOME} to the running JVM. */
    public ProcessCommand withJavaHome() {
        return env("JAVA_HOME", System.getProperty("java.home"));
    }

    /** Prepends a directory to the child's {@code PATH}. */
    public ProcessCommand firstOnPath(Path directory) {
        builder.environment().merge("PATH", directory.toString(), (rest, first) -> first + File.pathSeparator + rest);
        return this;
    }

    public ProcessCommand inputFrom(Path file) {
        builder.redirectInput(file.toFile());
        return this;
    }

    /** Replaces the file's content with the output. */
    public ProcessCommand outputTo(Path file) {
        builder.redirectOutput(file.toFile());
        return this;
    }

    public ProcessCommand appendOutputTo(Path file) {
        builder.redirectOutput(Redirect.appendTo(file.toFile()));
        return this;
    }

    /** Keeps standard error out of the output. {@link #run} captures it, and {@link #start} sends it to this JVM's standard error. */
    public ProcessCommand separateErrors() {
        builder.redirectErrorStream(false).redirectError(Redirect.INHERIT);
        return this;
    }

    public ProcessCommand errorsTo(Path file) {
        builder.redirectErrorStream(false).redirectError(file.toFile());
        return this;
    }

    /** Starts the process. Its input and output are pipes, unless they were redirected. */
    public ChildProcess start() {
        try {
            return new ChildProcess(builder);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot start " + this, e);
        }
    }

    /** Like {@link #run(Duration)}, with a timeout of one minute. */
    public ProcessResult run() {
        return run(ChildProcess.DEFAULT_TIMEOUT);
    }

    /**
     * Runs the process to completion. Its input is empty, unless it was redirected.
     * @throws IllegalStateException on timeout, after killing the process and its descendants
     */
    public ProcessResult run(Duration timeout) {
        Redirect output = builder.redirectOutput();
        Redirect errors = builder.redirectError();
        List<File> temporary = new ArrayList<>();
        try {
            // Files, not pipes: a daemon that the process leaves behind would hold a pipe open.
            builder.redirectOutput(captured(output, temporary)).redirectError(captured(errors, temporary));
            try (ChildProcess child = start()) {
                child.input().close();
                return new ProcessResult(toString(), child.awaitExit(timeout), child.output(), child.errors());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot run " + this, e);
        } finally {
            builder.redirectOutput(output).redirectError(errors);
            temporary.forEach(File::delete);
        }
    }

    /** Runs the process, and returns whether it could be started and exited with 0. Tests use this to check their assumptions. */
    public boolean succeeds() {
        try {
            return run().exitCode() == 0;
        } catch (UncheckedIOException notInstalled) {
            return false;
        }
    }

    @Override
    public String toString() {
        return String.join(" ", builder.command());
    }

    private static Redirect captured(Redirect requested, List<File> temporary) throws IOException {
        if (requested.file() != null) {
            return requested;
        }
        File file = Files.createTempFile("matriarch-process", ".txt").toFile();
        temporary.add(file);
        return Redirect.to(file);
    }
}
