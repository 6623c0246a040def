package io.matriarch.bench.commands;

import io.matriarch.harness.process.ChildProcess;
import io.matriarch.harness.process.ProcessCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/** One round of measurements with one launcher. */
final class CommandsRound {
    static final Path OWN_STAT = Path.of("/proc/self/stat");

    /** The kernel reports the CPU time of children in ticks, so a single run would be too coarse. */
    private static final int RUNS = 5;

    private static final double TICK_MILLIS = 10;
    private static final int READ_TIMEOUT_MILLIS = 60_000;

    private final Path launcher;
    private final String connection;
    private final String path = "/" + UUID.randomUUID();
    private final Map<String, Double> results = new LinkedHashMap<>();

    CommandsRound(Path launcher, String servers) {
        this.launcher = launcher;
        this.connection = " --servers " + servers;
    }

    /** Returns the value of each metric by its label. */
    Map<String, Double> measure(long idleMillis) throws IOException, InterruptedException {
        String elect = "elect" + connection + " --path " + path;
        measureStart("version", "version");
        measureStart("shell ls /", "shell" + connection + " ls /");
        measureStart("elect --once", elect + " --once -- true");
        try (ChildProcess leader = command(elect + " -- cat").start()) {
            leader.awaitLine("leading in term");
            try (ChildProcess waiter = command(elect + " -- cat").start();
                    ChildProcess sidecar = command("sidecar" + connection + " --listen 127.0.0.1:0")
                            .start()) {
                waiter.awaitLine("waiting behind");
                measureIdle(waiter, sidecar, idleMillis);
            }
        }
        return results;
    }

    private ProcessCommand command(String arguments) {
        return ProcessCommand.of(launcher.toString())
                .arguments(arguments.split(" ", -1))
                .withJavaHome()
                .env("MATRIARCH_BUILD", "never")
                .env("MATRIARCH_CONTEXT", "none");
    }

    private void measureStart(String label, String arguments) throws IOException {
        command(arguments).run().checked();
        long ticks = ticksOfChildren();
        long startNanos = System.nanoTime();
        for (int i = 0; i < RUNS; i++) {
            command(arguments).run().checked();
        }
        results.put(label + ": wall ms", (System.nanoTime() - startNanos) / 1e6 / RUNS);
        results.put(label + ": CPU ms", (ticksOfChildren() - ticks) * TICK_MILLIS / RUNS);
    }

    /** Returns the sum of cutime and cstime, which cover the descendants that have exited. */
    private static long ticksOfChildren() throws IOException {
        String stat = Files.readString(OWN_STAT);
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return Long.parseLong(fields[13]) + Long.parseLong(fields[14]);
    }

    private void measureIdle(ChildProcess elect, ChildProcess sidecar, long millis)
            throws IOException, InterruptedException {
        String address = sidecar.awaitLine("listening on").strip();
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        try (Socket service = new Socket(InetAddress.getLoopbackAddress(), port)) {
            join(service);
            // Let the work of the startup finish.
            Thread.sleep(millis / 4);
            Map<Path, Long> electBefore = wakeups(elect);
            Map<Path, Long> sidecarBefore = wakeups(sidecar);
            Thread.sleep(millis);
            recordIdle("waiting elect", elect, electBefore, millis);
            recordIdle("waiting sidecar", sidecar, sidecarBefore, millis);
        }
    }

    private void join(Socket service) throws IOException {
        service.setSoTimeout(READ_TIMEOUT_MILLIS);
        String request = "GET /election?path=" + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
        service.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        BufferedReader lines =
                new BufferedReader(new InputStreamReader(service.getInputStream(), StandardCharsets.UTF_8));
        if (lines.lines().limit(200).noneMatch(line -> line.contains("\"waiting\""))) {
            throw new IOException("the sidecar of " + launcher + " did not join the election");
        }
    }

    private void recordIdle(String label, ChildProcess process, Map<Path, Long> before, long millis)
            throws IOException {
        long count = wakeups(process).entrySet().stream()
                .mapToLong(thread -> thread.getValue() - before.getOrDefault(thread.getKey(), 0L))
                .sum();
        results.put(label + ": resident MB", status(Path.of("/proc/" + process.pid()), "VmRSS:") / 1024.0);
        results.put(label + ": wakeups/s", count * 1000.0 / millis);
    }

    private static Map<Path, Long> wakeups(ChildProcess process) throws IOException {
        Map<Path, Long> byThread = new HashMap<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/task"))) {
            for (Path thread : threads) {
                try {
                    byThread.put(thread, status(thread, "voluntary_ctxt_switches:"));
                } catch (IOException e) {
                    // The thread has exited.
                }
            }
        }
        return byThread;
    }

    private static long status(Path task, String field) throws IOException {
        return Files.readAllLines(task.resolve("status")).stream()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElseThrow(() -> new IOException(task + " has exited"));
    }
}
