package io.matriarch.server.internal.host;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds a file system that the host is configured to mount, but has not mounted. Its mount point is then an empty directory, which looks
 * like that of a new server. Both tables have the format of fstab(5).
 *
 * @param configured the table of the file systems that should be mounted
 * @param current the table of those that are mounted
 */
record MountTables(Path configured, Path current) {
    static final MountTables SYSTEM = new MountTables(Path.of("/etc/fstab"), Path.of("/proc/self/mounts"));

    private static final int MAX_TABLE_BYTES = 16 << 20;

    /** Returns the mount point at or above {@code directory} that lacks its file system. Returns null if there is none, or no tables. */
    @Nullable
    Path unmountedAbove(Path directory) {
        Path real = resolved(directory);
        List<Path> expected = mountPoints(configured).stream()
                .filter(point -> point.getParent() != null)
                // A stale network mount can block a lookup, so only the directory's own ancestors are resolved.
                .filter(point -> real.startsWith(point) || directory.startsWith(point))
                .map(MountTables::resolved)
                .filter(real::startsWith)
                .toList();
        List<Path> mounted = expected.isEmpty() ? List.of() : mountPoints(current);
        return mounted.isEmpty()
                ? null
                : expected.stream()
                        .filter(point -> !mounted.contains(point))
                        .findFirst()
                        .orElse(null);
    }

    /** Follows the symbolic links in the part of {@code path} that exists. */
    private static Path resolved(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            Path parent = path.getParent();
            return parent == null
                    ? path
                    : resolved(parent).resolve(path.getFileName()).normalize();
        }
    }

    private static List<Path> mountPoints(Path table) {
        try (InputStream in = Files.newInputStream(table)) {
            return new String(in.readNBytes(MAX_TABLE_BYTES), StandardCharsets.UTF_8)
                    .lines()
                    .map(MountTables::mountPoint)
                    .filter(Objects::nonNull)
                    .toList();
        } catch (IOException unreadable) {
            return List.of();
        }
    }

    private static @Nullable Path mountPoint(String line) {
        String[] fields = line.strip().split("\\s+");
        if (fields.length < 2 || fields[0].startsWith("#") || !fields[1].startsWith("/")) {
            return null;
        }
        try {
            return Path.of(fields[1].replace("\\040", " "));
        } catch (InvalidPathException notInThisLocale) {
            return null;
        }
    }
}
