package io.matriarch.bench.candidates;

import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Measures failover between candidate processes: kills the leader and waits until its successor reports that it leads. */
final class ProcessFailoverBenchmark {
    /** Time for the successor to join the election and for its startup load to subside. */
    private static final long SETTLING_MILLIS = 1500;

    private final String label;
    private final List<String> command;

    /**
     * Creates the benchmark.
     * @param command starts a candidate that prints a line when it becomes leader; a preceding line {@code will} is ignored
     */
    ProcessFailoverBenchmark(String label, List<String> command) {
        this.label = label;
        this.command = command;
    }

    /** Creates the benchmark for Matriarch's candidate library or Curator's LeaderLatch. */
    static ProcessFailoverBenchmark inJava(String label, String library, String servers, String path) {
        return new ProcessFailoverBenchmark(
                label,
                ChildProcesses.javaCommand(
                        List.of("-Xmx64m", "-Dslf4j.internal.verbosity=ERROR"),
                        KillableCandidate.class,
                        List.of(library, servers, path)));
    }

    String label() {
        return label;
    }

    /** Returns the milliseconds from each kill until the successor reported that it leads. */
    List<Double> kill(int times) throws IOException, InterruptedException {
        List<Double> millis = new ArrayList<>();
        Process leader = start();
        try {
            awaitLead(leader);
            for (int i = 0; i < times; i++) {
                Process next = start();
                TimeUnit.MILLISECONDS.sleep(SETTLING_MILLIS);
                long killedNanos = System.nanoTime();
                destroy(leader);
                leader = next;
                awaitLead(next);
                millis.add((System.nanoTime() - killedNanos) / 1e6);
            }
        } finally {
            destroy(leader);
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

    private static void destroy(Process process) {
        process.destroyForcibly();
        ChildProcesses.ended(process);
    }

    private void awaitLead(Process process) throws IOException {
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8);
        String line = output.readLine();
        while ("will".equals(line)) {
            line = output.readLine();
        }
        if (line == null) {
            throw new IOException(label + ": a candidate process exited: " + String.join(" ", command));
        }
    }
}
