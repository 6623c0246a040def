package io.matriarch.bench.report;

import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The memory that a server's JVM currently needs. The heap must be pre-touched at startup, so that any later growth of the resident set is
 * off-heap memory.
 * @param heapBytes the size of all live objects after a full GC
 * @param residentBytes the resident set size of the process
 */
record LiveMemory(long heapBytes, long residentBytes) {
    static final String TOUCH = "-XX:+AlwaysPreTouch";

    static LiveMemory of(ServerProcess server) throws IOException {
        // The class histogram triggers a GC and counts only live objects. Its last line is the total.
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                        Long.toString(server.pid()),
                        "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        try {
            List<String> lines = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
            if (!process.waitFor(1, TimeUnit.MINUTES) || process.exitValue() != 0 || lines.isEmpty()) {
                throw new IOException("jcmd did not report the heap of " + server + ": " + lines);
            }
            String[] words = lines.get(lines.size() - 1).strip().split("\\s+");
            if (words.length != 3 || !words[0].equals("Total")) {
                throw new IOException(
                        "expected a total in the last line of jcmd output, found: " + lines.get(lines.size() - 1));
            }
            return new LiveMemory(Long.parseLong(words[2]), residentBytes(server.pid()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while jcmd ran");
        } finally {
            process.destroyForcibly();
        }
    }

    /** Returns the resident set size, or 0 if the system does not provide it. */
    private static long residentBytes(long pid) throws IOException {
        Path status = Path.of("/proc", Long.toString(pid), "status");
        if (!Files.exists(status)) {
            return 0;
        }
        return Files.readAllLines(status).stream()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
                .findFirst()
                .orElse(0);
    }
}
