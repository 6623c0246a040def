package io.matriarch.compat.products;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.core.ConditionFactory;

/** The JVMs of one product. They share a working directory, which is on their class path and keeps their logs. */
final class ProductProcesses implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private final Path directory;
    private final String classPath;
    private final List<String> sharedOptions;
    private final Map<String, ChildProcess> running = new TreeMap<>();

    ProductProcesses(Path libraries, Path directory, List<String> sharedOptions) throws IOException {
        this.sharedOptions = sharedOptions;
        this.directory = directory;
        classPath = String.join(
                File.pathSeparator,
                directory.toString(),
                libraries.toAbsolutePath().resolve("*").toString(),
                Path.of("target", "test-classes").toAbsolutePath().toString());
        write("log4j.properties", """
                log4j.rootLogger=INFO,console
                log4j.appender.console=org.apache.log4j.ConsoleAppender
                log4j.appender.console.target=System.err
                log4j.appender.console.layout=org.apache.log4j.PatternLayout
                log4j.appender.console.layout.ConversionPattern=%d %p %c{1} %m%n
                """);
    }

    /** Writes a file below the working directory, and returns its absolute path. */
    Path write(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    ProcessCommand java(String mainClass, String... jvmOptions) {
        List<String> options = new ArrayList<>(List.of("-Xmx384m", "-Djava.io.tmpdir=" + directory));
        options.addAll(sharedOptions);
        options.addAll(List.of(jvmOptions));
        return ProcessCommand.java(classPath, mainClass, options).in(directory);
    }

    /** Runs a tool that must succeed, and returns its standard output. */
    List<String> run(ProcessCommand tool) {
        return tool.separateErrors().run(TIMEOUT).checked().lines();
    }

    void start(String name, ProcessCommand daemon) {
        running.put(name, daemon.appendOutputTo(log(name)).start());
    }

    /** Sends SIGTERM, and waits for the exit. */
    void stop(String name) {
        running.remove(name).terminate().awaitExit(TIMEOUT);
    }

    Path log(String name) {
        return directory.resolve(name + ".log");
    }

    void kill(String name) {
        running.remove(name).close();
    }

    /** Starts a wait that tolerates failed HTTP requests, and fails as soon as a daemon exits by itself. */
    ConditionFactory await(String description) {
        return Await.await(description + " (logs: " + directory + ")")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptionsInstanceOf(IOException.class)
                .failFast(this::assertRunning);
    }

    private void assertRunning() {
        running.forEach((name, process) -> assertThat(process.isAlive())
                .withFailMessage(() -> name + " exited:\n" + process.output())
                .isTrue());
    }

    @Override
    public void close() {
        running.values().forEach(ChildProcess::close);
    }
}
