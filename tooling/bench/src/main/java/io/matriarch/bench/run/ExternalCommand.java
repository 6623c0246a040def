package io.matriarch.bench.run;

import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs git, a launcher or a diagnostic tool as a child process that ends with this JVM. */
public final class ExternalCommand implements AutoCloseable {
    private final String name;
    private final Process process;
    private final BufferedReader output;

    public ExternalCommand(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        // A class archive is valid for one JVM, so a build must use the JVM that the servers will use.
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        name = command[0];
        process = builder.start();
        ChildProcesses.started(process);
        output = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Runs a command, and returns its output if it succeeds. */
    public static String run(String... command) throws IOException, InterruptedException {
        try (ExternalCommand running = new ExternalCommand(command)) {
            return running.finish(line -> {});
        }
    }

    /** Waits until the command prints this line. */
    public void awaitLine(String expected) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String line = output.readLine(); !expected.equals(line); line = output.readLine()) {
            if (line == null) {
                throw failure(lines);
            }
            lines.add(line);
        }
    }

    /** Closes the command's input, reports each remaining line of output, and returns them all if the command succeeds. */
    public String finish(Consumer<String> progress) throws IOException, InterruptedException {
        process.getOutputStream().close();
        List<String> lines = new ArrayList<>();
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            progress.accept(line);
            lines.add(line);
        }
        if (process.waitFor() != 0) {
            throw failure(lines);
        }
        return String.join("\n", lines);
    }

    private IOException failure(List<String> lines) {
        return new IOException(name + " failed: " + String.join("\n", lines).strip());
    }

    @Override
    public void close() {
        process.destroyForcibly();
        ChildProcesses.ended(process);
    }
}
