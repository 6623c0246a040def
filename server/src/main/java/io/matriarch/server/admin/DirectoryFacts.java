package io.matriarch.server.admin;

import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.http.BlockingWork;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports on the files in a server's data directories. Disk access runs on background threads. */
public final class DirectoryFacts {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.([0-9a-f]{1,16})(\\.gz|\\.snappy)?");

    private DirectoryFacts() {}

    static CompletableFuture<Map<String, Object>> sizes(ServerConfig config) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Map<String, Object> fields = new LinkedHashMap<>();
                    fields.put("datadir_size", sizeOf(config.dataDir()));
                    fields.put("logdir_size", sizeOf(config.dataLogDir()));
                    return fields;
                },
                BlockingWork.THREADS);
    }

    static CompletableFuture<Map<String, Object>> lastSnapshot(ServerConfig config) {
        return CompletableFuture.supplyAsync(
                () -> {
                    Optional<Path> newest = files(config.dataDir()).stream()
                            .filter(file -> SNAPSHOT.matcher(file.getFileName().toString())
                                    .matches())
                            .max(Comparator.comparingLong(DirectoryFacts::zxidOf));
                    Map<String, Object> fields = new LinkedHashMap<>();
                    // Compat: no 0x prefix, and ffffffffffffffff if there is no snapshot.
                    fields.put(
                            "zxid",
                            Long.toHexString(newest.map(DirectoryFacts::zxidOf).orElse(-1L)));
                    fields.put(
                            "timestamp",
                            newest.map(file -> TimeUnit.MILLISECONDS.toSeconds(
                                            file.toFile().lastModified()))
                                    .orElse(-1L));
                    return fields;
                },
                BlockingWork.THREADS);
    }

    /** Returns the snapshot file for {@code zxid}, with any compression suffix. */
    static Path snapshotAt(ServerConfig config, Zxid zxid) {
        return files(config.dataDir()).stream()
                .filter(file ->
                        SNAPSHOT.matcher(file.getFileName().toString()).matches() && zxidOf(file) == zxid.value())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the snapshot at " + zxid + " no longer exists"));
    }

    /** Returns the total size in bytes of the files in the {@code version-2} subdirectory of {@code dir}. */
    public static long sizeOf(Path dir) {
        return files(dir).stream().mapToLong(file -> file.toFile().length()).sum();
    }

    /** Returns the {@code version-2} subdirectory of {@code dir}. */
    static Path versioned(Path dir) {
        return dir.toAbsolutePath().resolve("version-2");
    }

    private static long zxidOf(Path snapshot) {
        var matcher = SNAPSHOT.matcher(snapshot.getFileName().toString());
        return matcher.matches() ? Long.parseUnsignedLong(matcher.group(1), 16) : -1;
    }

    private static List<Path> files(Path dir) {
        try (Stream<Path> files = Files.list(versioned(dir))) {
            return files.toList();
        } catch (IOException e) {
            // The directory may not exist yet, or may be in the middle of a replacement.
            return List.of();
        }
    }
}
