package io.matriarch.server.internal.host;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a file system that the host is configured to mount, but has not mounted. Its mount point is then an empty directory, which looks
 * like that of a new server. Both tables have the format of fstab(5).
 *
 * @param configured the table of the file systems that should be mounted
 * @param unitDirectories the directories of systemd's mount units, which add to that table; the first unit of a name counts
 * @param current the table of those that are mounted
 */
record MountTables(Path configured, List<Path> unitDirectories, Path current) {
    static final MountTables SYSTEM = new MountTables(
            Path.of("/etc/fstab"),
            Stream.of("/etc", "/run", "/usr/local/lib", "/usr/lib", "/lib")
                    .map(prefix -> Path.of(prefix, "systemd/system"))
                    .toList(),
            Path.of("/proc/self/mounts"));

    private static final int MAX_TABLE_BYTES = 16 << 20;
    private static final Pattern WHERE = Pattern.compile("(?m)^[ \\t]*Where[ \\t]*=(.*)");

    /** A file system in memory has no data. Distributions ship such a unit for /tmp, often without enabling it. */
    private static final Pattern IN_MEMORY = Pattern.compile("(?m)^[ \\t]*Type[ \\t]*=[ \\t]*tmpfs\\b");

    /** Returns the mount point at or above {@code directory} that lacks its file system. Returns null if there is none, or no tables. */
    @Nullable
    Path unmountedAbove(Path directory) {
        Path real = resolved(directory);
        List<Path> expected = Stream.concat(mountPoints(configured).stream(), unitMountPoints())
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

    private Stream<Path> unitMountPoints() {
        Map<Path, Path> units = new TreeMap<>();
        for (Path directory : unitDirectories) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, "*.mount")) {
                found.forEach(unit -> units.putIfAbsent(unit.getFileName(), unit));
            } catch (IOException | DirectoryIteratorException unreadable) {
                // Most hosts lack some of the directories.
            }
        }
        return units.values().stream()
                .map(MountTables::read)
                .filter(unit -> !IN_MEMORY.matcher(unit).find())
                .flatMap(unit -> WHERE.matcher(unit).results())
                .flatMap(where -> absolutePath(where.group(1).strip().replace("%%", "%")));
    }

    private static List<Path> mountPoints(Path table) {
        return read(table)
                .lines()
                .map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields.length > 1 && !fields[0].startsWith("#"))
                .flatMap(fields -> absolutePath(fields[1].replace("\\040", " ")))
                .toList();
    }

    private static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(MAX_TABLE_BYTES), StandardCharsets.UTF_8);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private static Stream<Path> absolutePath(String text) {
        try {
            return text.startsWith("/") ? Stream.of(Path.of(text)) : Stream.empty();
        } catch (InvalidPathException notInThisLocale) {
            return Stream.empty();
        }
    }
}
