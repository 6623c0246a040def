package io.matriarch.bench.scaling;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A client process that has exited successfully, with the peaks of its threads and resident memory. */
record ClientRun(Path output, long threads, long residentKilobytes) {
    private static final int SAMPLE_MILLIS = 20;
    private static final int ERROR_LINES = 3;

    /**
     * Runs the command, and returns empty if it was killed at the time limit.
     * @throws IOException if it exits with another code than {@code exitCode}
     */
    static Optional<ClientRun> of(ProcessCommand command, int exitCode, ScratchServer server, Duration limit)
            throws IOException, InterruptedException {
        Path output = server.file("client.out");
        Path errors = server.file("client.err");
        long threads = 0;
        long kilobytes = 0;
        long startNanos = System.nanoTime();
        try (ChildProcess client = command.outputTo(output).errorsTo(errors).start()) {
            while (!client.process().waitFor(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) {
                if (System.nanoTime() - startNanos > limit.toNanos()) {
                    return Optional.empty();
                }
                List<String> status = status(client.pid());
                threads = Math.max(threads, field(status, "Threads:"));
                kilobytes = Math.max(kilobytes, field(status, "VmHWM:"));
            }
            if (client.awaitExit() != exitCode) {
                List<String> lines = Files.readAllLines(errors);
                throw new IOException("exit code " + client.awaitExit() + ": "
                        + String.join(" ", lines.subList(Math.max(0, lines.size() - ERROR_LINES), lines.size())));
            }
        }
        return Optional.of(new ClientRun(output, threads, kilobytes));
    }

    /** Returns the number of lines of the output that contain the text. */
    long linesWith(String text) throws IOException {
        return linesWith(output, text);
    }

    static long linesWith(Path file, String text) throws IOException {
        try (Stream<String> lines = Files.lines(file)) {
            return lines.filter(line -> line.contains(text)).count();
        }
    }

    RowOutcome measured(long operations, Cost cost) {
        return new RowOutcome.Measured(operations, cost, threads, residentKilobytes);
    }

    /** Returns no lines if the process has just exited, or the system has no /proc. */
    private static List<String> status(long pid) {
        try {
            return Files.readAllLines(Path.of("/proc/" + pid + "/status"));
        } catch (IOException e) {
            return List.of();
        }
    }

    private static long field(List<String> status, String name) {
        return status.stream()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }
}
