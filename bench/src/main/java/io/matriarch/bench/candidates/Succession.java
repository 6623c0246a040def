package io.matriarch.bench.candidates;

import io.matriarch.bench.ensemble.ChildProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Processes that lead one after the other: the leader is killed, and the next one says when it is called. */
final class Succession {
    /** For the next one to stand in line, and for what its start has stirred up to settle. */
    private static final long SETTLING_MILLIS = 1500;

    private final String label;
    private final List<String> command;

    /** @param command starts one that wants to lead, and prints a line once it does; another one before, {@code will}, is passed over */
    Succession(String label, List<String> command) {
        this.label = label;
        this.command = command;
    }

    /** One of ours, or Curator's latch. */
    static Succession inJava(String label, String library, String servers, String path) {
        return new Succession(
                label,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx64m",
                        "-Dslf4j.internal.verbosity=ERROR",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Aspirant.class.getName(),
                        library,
                        servers,
                        path));
    }

    String label() {
        return label;
    }

    /** Milliseconds from each kill to the word of the next one. */
    List<Double> kill(int times) throws IOException, InterruptedException {
        List<Double> millis = new ArrayList<>();
        Process leader = start();
        try {
            awaitLead(leader);
            for (int i = 0; i < times; i++) {
                Process next = start();
                TimeUnit.MILLISECONDS.sleep(SETTLING_MILLIS);
                long killedNanos = System.nanoTime();
                end(leader);
                leader = next;
                awaitLead(next);
                millis.add((System.nanoTime() - killedNanos) / 1e6);
            }
        } finally {
            end(leader);
        }
        return millis;
    }

    private Process start() throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        ChildProcesses.started(process);
        return process;
    }

    private static void end(Process process) {
        process.destroyForcibly();
        ChildProcesses.ended(process);
    }

    private void awaitLead(Process process) throws IOException {
        BufferedReader said = process.inputReader(StandardCharsets.UTF_8);
        String line = said.readLine();
        while ("will".equals(line)) {
            line = said.readLine();
        }
        if (line == null) {
            throw new IOException(label + ": a candidate process exited: " + String.join(" ", command));
        }
    }
}
