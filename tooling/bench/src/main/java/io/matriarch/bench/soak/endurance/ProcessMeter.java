package io.matriarch.bench.soak.endurance;

import io.matriarch.bench.soak.framework.Checks;
import io.matriarch.harness.process.ProcessCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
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

    private static final String HANDSHAKE_THREAD = "matriarch-tls";

    /** The limit of DISK-15. */
    private static final int MAX_HELD_LOGS = 32;

    private static final Pattern SERVER_DATA_FILE =
            Pattern.compile(".*/ensemble/local/.*/version-2/(log|snapshot)\\.(\\p{XDigit}+)");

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
        // Releases the memory that malloc has kept for reuse.
        jcmd(pid, "System.trim_native_heap").run(Checks.TIMEOUT);
        Map<Measure, Map<String, Long>> measures = new EnumMap<>(Measure.class);
        measures.put(Measure.LIVE_HEAP, liveHeap(output));
        measures.put(Measure.RESIDENT_MEMORY, residentOutsideHeap(process, output));
        measures.put(Measure.THREADS, count(awaitIdleThreads(process)));
        measures.put(Measure.DESCRIPTORS, count(withoutHeldFiles(awaitIdleDescriptors(process))));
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

    /**
     * An idle server refreshes its TLS sessions with the other voters at growing intervals. Each refresh starts handshake threads, which
     * must exit after 5 s.
     */
    private static List<String> awaitIdleThreads(Path process) {
        return awaitNames(
                "the TLS handshake threads have exited",
                process.resolve("task"),
                task -> Files.readString(task.resolve("comm")).strip(),
                threads -> threads.stream().noneMatch(name -> name.startsWith(HANDSHAKE_THREAD)));
    }

    /** A scrub or a learner's synchronization reads other data files for a while. */
    private static List<String> awaitIdleDescriptors(Path process) {
        return awaitNames(
                "only the data files that a restart needs are open",
                process.resolve("fd"),
                link -> Files.readSymbolicLink(link).toString(),
                ProcessMeter::holdsOnlyNeededFiles);
    }

    /** Returns whether the open data files are one snapshot, the log that it ends in, and later logs up to the limit (DISK-15). */
    static boolean holdsOnlyNeededFiles(List<String> targets) {
        List<Long> snapshots = openZxids(targets, "snapshot");
        List<Long> logs = openZxids(targets, "log");
        long base = snapshots.isEmpty() ? -1 : snapshots.getFirst();
        return snapshots.size() <= 1
                && logs.size() <= MAX_HELD_LOGS
                && logs.stream().filter(first -> first <= base).count() <= 1;
    }

    private static List<Long> openZxids(List<String> targets, String kind) {
        return targets.stream()
                .distinct()
                .map(SERVER_DATA_FILE::matcher)
                .filter(file -> file.matches() && file.group(1).equals(kind))
                .map(file -> Long.parseLong(file.group(2), 16))
                .toList();
    }

    /** Removes the descriptors that {@link #holdsOnlyNeededFiles} has checked. A second one of a file, or one of a deleted file, stays. */
    static List<String> withoutHeldFiles(List<String> targets) {
        List<String> others = new ArrayList<>(targets);
        targets.stream().filter(SERVER_DATA_FILE.asMatchPredicate()).distinct().forEach(others::remove);
        return others;
    }

    private static Map<String, Long> count(List<String> names) {
        Map<String, Long> counts = new TreeMap<>();
        names.forEach(name -> counts.merge(name.replaceAll("\\d+", "N"), 1L, Long::sum));
        return counts;
    }

    private interface Naming {
        String nameOf(Path entry) throws IOException;
    }

    /** Returns the first listing of {@code directory} that meets the expectation. A timeout reports the last listing. */
    private static List<String> awaitNames(
            String expectation, Path directory, Naming naming, Predicate<List<String>> isMet) {
        List<String> accepted = new ArrayList<>();
        Checks.await(expectation, () -> {
            List<String> names = names(directory, naming);
            if (!isMet.test(names)) {
                throw new IOException(directory + " lists " + names);
            }
            accepted.addAll(names);
            return true;
        });
        return accepted;
    }

    private static List<String> names(Path directory, Naming naming) throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                try {
                    names.add(naming.nameOf(entry));
                } catch (IOException e) {
                    if (Files.exists(entry)) {
                        throw e;
                    }
                }
            }
        }
        return names;
    }
}
