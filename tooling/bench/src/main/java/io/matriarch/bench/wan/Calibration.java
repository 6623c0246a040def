package io.matriarch.bench.wan;

import io.matriarch.bench.run.Programs;
import io.matriarch.harness.ensemble.ChildProcesses;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * The delays that a process on an emulated host really gets. Times are medians, except for the minimum and the maximum.
 * @param megabytesPerSecond the throughput of one new TCP connection
 */
record Calibration(
        double rttMillis,
        double minRttMillis,
        double maxRttMillis,
        double connectMillis,
        double megabytesPerSecond,
        double fsyncMillis) {
    private static final List<String> FLAGS = List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

    /** Measures the link between two hosts, and fsyncs in the directory. */
    static Calibration measure(EmulatedHosts hosts, int from, int to, Path directory) throws IOException {
        Process server = Programs.start(probe(hosts, to, List.of()));
        try {
            // The JVM can print notes, such as the options that it found in the environment.
            String port = server.inputReader(StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.matches("\\d+") || line.startsWith("fixed-fsync:"))
                    .findFirst()
                    .orElse("the process exited");
            if (!port.matches("\\d+")) {
                throw new IOException("cannot start the calibration: " + port);
            }
            String host = hosts.addresses().get(to - 1).getHostAddress();
            String output = Programs.run(probe(hosts, from, List.of(host, port, directory.toString())), "");
            double[] values = Arrays.stream(
                            output.substring(output.lastIndexOf('\n') + 1).split(" "))
                    .mapToDouble(Double::parseDouble)
                    .toArray();
            return new Calibration(values[0], values[1], values[2], values[3], values[4], values[5]);
        } finally {
            Programs.stop(server);
        }
    }

    private static List<String> probe(EmulatedHosts hosts, int sid, List<String> arguments) {
        return Programs.concat(
                hosts.wrapper(sid), ChildProcesses.javaCommand(FLAGS, CalibrationProbe.class, arguments));
    }

    @Override
    public String toString() {
        return String.format(
                Locale.ROOT,
                "RTT %.2f ms [%.2f..%.2f], connect %.2f ms, %.0f MB/s, fsync %.2f ms",
                rttMillis,
                minRttMillis,
                maxRttMillis,
                connectMillis,
                megabytesPerSecond,
                fsyncMillis);
    }
}
