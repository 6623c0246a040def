package io.matriarch.compat.overload;

import io.matriarch.harness.ensemble.EnsembleOptions;
import io.matriarch.harness.ensemble.EnsembleProcess;
import io.matriarch.harness.ensemble.Flavor;
import io.matriarch.harness.ensemble.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.io.FileUtils;

/** Server processes with a 128 MB heap and default memory limits. Trials reuse them until they are closed, and then get new ones. */
final class SmallHeapServers implements AutoCloseable {
    static final int MAX_SESSION_MILLIS = 1_200_000;

    private static final Pattern WARNING = Pattern.compile(" (?:WARN|ERROR) +(.*)");
    private static final Pattern VARIABLE =
            Pattern.compile("(?<= )/\\S*|0x\\p{XDigit}+|\\d[\\d.,:]*( ?[KMG]i?B| bytes| B\\b)?");
    private static final Pattern DATA_FILE = Pattern.compile("(log|snapshot)\\.\\p{XDigit}+");

    private final EnsembleOptions options;
    private final Map<Integer, Long> logPositions = new HashMap<>();
    private List<ServerProcess> running = List.of();
    private EnsembleProcess ensemble;

    SmallHeapServers(Path directory, Flavor flavor, int count, List<String> jvmFlags) {
        this(options(directory, flavor, count, jvmFlags));
    }

    private SmallHeapServers(EnsembleOptions options) {
        this.options = options;
    }

    /**
     * Returns ZooKeeper servers for a {@link LargeClose}. They need more heap for the same znodes, and a packet limit that fits all
     * paths. Their time is compared, so they get the optimizing compiler.
     */
    static SmallHeapServers forLargeClose(Path directory, int count) {
        return new SmallHeapServers(options(directory, Flavor.APACHE, count, List.of("-Djute.maxbuffer=" + (128 << 20)))
                .withHeapMegabytes(1024)
                .withJvmFlag(Flavor.APACHE, "-XX:TieredStopAtLevel=4"));
    }

    private static EnsembleOptions options(Path directory, Flavor flavor, int count, List<String> jvmFlags) {
        EnsembleOptions chosen = EnsembleOptions.of(directory, flavor, count)
                .withHeapMegabytes(128)
                .withApacheLogLevel("ERROR")
                .withSetting("forceSync", "no")
                .withSetting("snapSizeLimitInKb", "400000")
                .withSetting("preAllocSize", "4096")
                .withSetting("maxSessionTimeout", Integer.toString(MAX_SESSION_MILLIS))
                .withJvmFlag("-Dzookeeper.extendedTypesEnabled=true")
                .withJvmFlag(Flavor.APACHE, "-XX:+ExitOnOutOfMemoryError")
                // ZooKeeper is restarted too often to gain from the optimizing compiler.
                .withJvmFlag(Flavor.APACHE, "-XX:TieredStopAtLevel=1");
        for (String flag : jvmFlags) {
            chosen = chosen.withJvmFlag(flag);
        }
        return chosen;
    }

    /** Returns the servers, and starts them if necessary. A change of the leader aborts a trial, so the order stays valid. */
    synchronized List<ServerProcess> leaderFirst() throws IOException {
        if (running.isEmpty()) {
            deleteData();
            ensemble = EnsembleProcess.create(options);
            running = ensemble.servers();
            for (ServerProcess server : running) {
                // The harness disables the tree limit.
                Path config = server.directory().resolve("zoo.cfg");
                Files.writeString(config, Files.readString(config).replace("treeHeapPercent=0", ""));
                Files.deleteIfExists(server.log());
            }
            ensemble.startAll(Duration.ofMinutes(2));
            int leader = running.size() == 1 ? 1 : ensemble.leader().sid();
            running = running.stream()
                    .sorted(Comparator.comparing(server -> server.sid() != leader))
                    .toList();
            for (ServerProcess server : running) {
                logPositions.put(server.sid(), Files.size(server.log()));
            }
        }
        return running;
    }

    synchronized void kill(ServerProcess server) {
        server.kill();
    }

    /** Kills a server, starts it, and waits until it serves. */
    void restart(ServerProcess server, Duration deadline) {
        synchronized (this) {
            if (running.contains(server)) {
                server.kill();
                server.start();
            }
        }
        ensemble.awaitServing(deadline);
    }

    synchronized List<String> deaths() {
        return running.stream()
                .filter(ServerProcess::hasExitedUnexpectedly)
                .map(server -> role(server) + " exited")
                .toList();
    }

    /** Returns what the servers have logged since the previous call. Each line starts with the server's role. */
    synchronized List<String> newLogLines() throws IOException {
        List<String> lines = new ArrayList<>();
        for (ServerProcess server : running) {
            try (InputStream in = Files.newInputStream(server.log())) {
                in.skipNBytes(logPositions.get(server.sid()));
                byte[] added = in.readAllBytes();
                logPositions.merge(server.sid(), (long) added.length, Long::sum);
                new String(added, StandardCharsets.UTF_8)
                        .lines()
                        .forEach(line -> lines.add(role(server) + ": " + line));
            }
        }
        return lines;
    }

    /** Returns the warnings and errors without their numbers and paths, so that those of one limit are equal. */
    static List<String> warnings(List<String> lines) {
        return lines.stream()
                .filter(line -> !line.contains("forceSync") && !line.contains("hardware address"))
                .map(WARNING::matcher)
                .filter(Matcher::find)
                .map(warning -> VARIABLE.matcher(warning.group(1)).replaceAll("#"))
                .map(text -> "log: " + text.substring(0, Math.min(text.length(), 170)))
                .toList();
    }

    void saveLog(long seed, List<String> lines) throws IOException {
        Files.write(options.directory().resolve("seed-" + seed + ".log"), lines);
    }

    /** Keeps two snapshots and their logs. The servers' own purge runs at most once an hour. */
    synchronized void purge() throws IOException {
        for (ServerProcess server : running) {
            Path directory = server.directory().resolve("data/version-2");
            NavigableMap<Long, Path> snapshots = filesByZxid(directory, "snapshot.");
            NavigableMap<Long, Path> logs = filesByZxid(directory, "log.");
            while (snapshots.size() > 2) {
                Files.deleteIfExists(snapshots.pollFirstEntry().getValue());
                while (logs.headMap(snapshots.firstKey(), true).size() > 1) {
                    Files.deleteIfExists(logs.pollFirstEntry().getValue());
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        discard();
    }

    /** Kills the servers and deletes their data. The next trial starts new ones. */
    synchronized void discard() throws IOException {
        running.forEach(ServerProcess::signalKill);
        running.forEach(ServerProcess::close);
        running = List.of();
        deleteData();
    }

    private String role(ServerProcess server) {
        return (running.size() == 1 ? "server " : running.indexOf(server) == 0 ? "leader " : "follower ")
                + server.sid();
    }

    private void deleteData() throws IOException {
        for (int sid = 1; sid <= options.flavors().size(); sid++) {
            Path data = options.directory().resolve("server" + sid).resolve("data");
            FileUtils.deleteDirectory(data.toFile());
        }
    }

    private static NavigableMap<Long, Path> filesByZxid(Path directory, String prefix) throws IOException {
        NavigableMap<Long, Path> found = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                if (name.startsWith(prefix) && DATA_FILE.matcher(name).matches()) {
                    found.put(Long.parseLong(name.substring(prefix.length()), 16), file);
                }
            }
        }
        return found;
    }
}
