package io.matriarch.bench.report;

import io.matriarch.bench.ensemble.ServerProcess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Memory that a server's JVM cannot do without at this moment. The heap's pages must all have been touched at the start, so that what
 * else becomes resident lies outside of it.
 *
 * @param heapBytes of all objects that are left after a full collection
 * @param residentBytes of the whole process
 */
record LiveMemory(long heapBytes, long residentBytes) {
    static final String TOUCH = "-XX:+AlwaysPreTouch";

    static LiveMemory of(ServerProcess server) throws IOException {
        // The class histogram counts live objects only, and collects all others before; its last line is the sum.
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
                throw new IOException("expected a total in the last line of jcmd output, found: "
                        + lines.get(lines.size() - 1));
            }
            return new LiveMemory(Long.parseLong(words[2]), residentBytes(server.pid()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while jcmd ran");
        } finally {
            process.destroyForcibly();
        }
    }

    /** Where the system does not tell it, 0. */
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
