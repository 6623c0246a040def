package io.matriarch.server.internal.inspection;

import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the sizes and names of the files in a server's data directories. All methods but {@link #versioned} may block on the disk. */
public final class DataDirectories {
    private static final Pattern SNAPSHOT = Pattern.compile("snapshot\\.([0-9a-f]{1,16})(\\.gz|\\.snappy)?");

    private DataDirectories() {}

    /** Returns the {@code version-2} subdirectory of {@code dir}. */
    public static Path versioned(Path dir) {
        return dir.toAbsolutePath().resolve("version-2");
    }

    /** Returns the total size in bytes of the files in the {@code version-2} subdirectory of {@code dir}. */
    public static long sizeOf(Path dir) {
        return files(dir).stream().mapToLong(file -> file.toFile().length()).sum();
    }

    /** Returns the snapshot file for {@code zxid}, with any compression suffix. */
    public static Path snapshotAt(Path dataDir, Zxid zxid) {
        return snapshots(dataDir)
                .filter(file -> zxidOf(file) == zxid.value())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the snapshot at " + zxid + " no longer exists"));
    }

    public static Optional<Path> newestSnapshot(Path dataDir) {
        return snapshots(dataDir).max(Comparator.comparingLong(DataDirectories::zxidOf));
    }

    private static Stream<Path> snapshots(Path dataDir) {
        return files(dataDir).stream()
                .filter(file -> SNAPSHOT.matcher(file.getFileName().toString()).matches());
    }

    public static long zxidOf(Path snapshot) {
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
