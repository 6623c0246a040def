package io.matriarch.bench.soak.endurance;

import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Measures a running JVM from outside, with jcmd and /proc. Each measure is broken down by name, so that a leak can be identified. */
final class ProcessMeter {
    private static final Pattern CLASS_LINE = Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(\\S+)");
    private static final Pattern ADDRESS = Pattern.compile("0x(\\p{XDigit}{16})");
    private static final Pattern MAPPING = Pattern.compile("(\\p{XDigit}+)-\\p{XDigit}+ (\\S+) \\S+ \\S+ \\S+ *(.*)");

    /** The serial collector removes all dead objects only in every fourth full collection. */
    private static final int SERIAL_COLLECTIONS = 4;

    private ProcessMeter() {}

    /** Returns the live heap, the resident memory, the threads and the descriptors. */
    static Map<Measure, Map<String, Long>> measure(long pid, Path scratch) throws IOException {
        Path process = Path.of("/proc", Long.toString(pid));
        // A server gets only the histogram's own collection, because a long pause of the leader causes an election.
        boolean isSerial = Files.readString(process.resolve("cmdline")).contains("+UseSerialGC");
        String commands = "GC.run\n".repeat(isSerial ? SERIAL_COLLECTIONS : 0) + "GC.class_histogram\nGC.heap_info\n";
        String output = jcmd(
                        pid,
                        "-f",
                        Files.writeString(scratch.resolve("jcmd.txt"), commands).toString())
                .run(Checks.TIMEOUT)
                .checked()
                .output();
        // Releases the memory that malloc has kept for reuse. Before Java 17.0.9, the command is unknown and changes
        // nothing.
        jcmd(pid, "System.trim_native_heap").run(Checks.TIMEOUT);
        Map<Measure, Map<String, Long>> measures = new EnumMap<>(Measure.class);
        measures.put(Measure.LIVE_HEAP, liveHeap(output));
        measures.put(Measure.RESIDENT_MEMORY, residentOutsideHeap(process, output));
        measures.put(
                Measure.THREADS, countByName(process.resolve("task"), task -> Files.readString(task.resolve("comm"))
                        .strip()));
        measures.put(Measure.DESCRIPTORS, countByName(process.resolve("fd"), link -> Files.readSymbolicLink(link)
                .toString()));
        return measures;
    }

    static ProcessCommand jcmd(long pid, String... arguments) {
        String program = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        return ProcessCommand.of(program, "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", Long.toString(pid))
                .arguments(arguments);
    }

    private static Map<String, Long> liveHeap(String histogram) {
        Map<String, Long> bytes = new TreeMap<>();
        CLASS_LINE
                .matcher(histogram)
                .results()
                .forEach(line -> bytes.merge(line.group(2), Long.parseLong(line.group(1)), Long::sum));
        Checks.require(!bytes.isEmpty(), "jcmd printed no class histogram: %s", histogram);
        return bytes;
    }

    private static Map<String, Long> residentOutsideHeap(Path process, String output) throws IOException {
        var heap = ADDRESS.matcher(output.substring(output.lastIndexOf("\nTotal ")))
                .results()
                .mapToLong(address -> Long.parseUnsignedLong(address.group(1), 16))
                .summaryStatistics();
        Checks.require(heap.getCount() > 1, "jcmd printed no addresses of the heap");
        Map<String, Long> bytes = new TreeMap<>();
        String name = null;
        for (String line : Files.readAllLines(process.resolve("smaps"))) {
            Matcher mapping = MAPPING.matcher(line);
            if (mapping.matches()) {
                long start = Long.parseUnsignedLong(mapping.group(1), 16);
                boolean isHeap = start >= heap.getMin() && start < heap.getMax();
                name = isHeap ? null : mapping.group(3).isEmpty() ? "anonymous " + mapping.group(2) : mapping.group(3);
            } else if (name != null && line.startsWith("Rss:")) {
                bytes.merge(name, Long.parseLong(line.replaceAll("\\D", "")) << 10, Long::sum);
            }
        }
        return bytes;
    }

    private interface Naming {
        String nameOf(Path entry) throws IOException;
    }

    private static Map<String, Long> countByName(Path directory, Naming naming) throws IOException {
        Map<String, Long> counts = new TreeMap<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                try {
                    counts.merge(naming.nameOf(entry).replaceAll("\\d+", "N"), 1L, Long::sum);
                } catch (IOException e) {
                    if (Files.exists(entry)) {
                        throw e;
                    }
                }
            }
        }
        return counts;
    }
}
