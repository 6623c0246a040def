package io.matriarch.bench.soak.endurance;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files below a process's directory that ZooKeeper would not have. Snapshots, transaction logs and the process's log are left out.
 * Files with a limit in docs/reference/compatibility.md must stay within it. Any other file must not grow, so a new kind needs no entry
 * here.
 *
 * @param counted the bytes of each file without a limit
 * @param limited the bytes or the number of files for each limit
 * @param violations a description of each exceeded limit
 */
record FileUsage(Map<String, Long> counted, Map<String, Long> limited, List<String> violations) {
    /** Added to each counted size, so that empty files count. */
    static final int BYTES_PER_FILE = 4096;

    private static final Pattern DATA = Pattern.compile("data/version-2/(log|snapshot)\\.\\p{XDigit}+(\\.tmp)?");

    /** A limit applies separately to each value of its pattern's group. */
    private enum Limit {
        /** Each of the two files is rotated after the write that fills it. */
        JOURNAL_BYTES("data/election-journal/journal(?:\\.1)?\\.jsonl", (8 << 20) + (256 << 10), 0),
        SESSION_RECORD_BYTES("data/session-record/sessions(?:\\.1)?\\.txt", 16 << 20, 0),
        /** A copy of a damaged history is not routine, so it counts as growth. */
        COPIES("data/version-2/former\\.(trunc|snap|lag)\\.\\d+", 100, 0),
        COPY_BYTES("data/version-2/former\\.(trunc|snap|lag)\\.\\d+/.*", 1 << 30, 0),
        BACKUP_MANIFEST_BYTES("data/manifest\\.json", 4096, 512),
        /** The backup writes a marker for each new file, when it closes a log after a disconnect, and after an hour without either. */
        BACKUP_MARKERS("data/version-2/complete\\.\\p{XDigit}+", 2, 2);

        private final Pattern paths;
        private final long fixed;
        private final long perDataFile;

        Limit(String paths, long fixed, long perDataFile) {
            this.paths = Pattern.compile(paths);
            this.fixed = fixed;
            this.perDataFile = perDataFile;
        }

        /** Removes the matching files from {@code sizes}, and returns their usage by name. */
        Map<String, Long> take(Map<String, Long> sizes) {
            Map<String, Long> used = new TreeMap<>();
            for (Map.Entry<String, Long> file : Map.copyOf(sizes).entrySet()) {
                Matcher path = paths.matcher(file.getKey());
                if (path.matches()) {
                    String name = name().toLowerCase(Locale.ROOT) + (path.groupCount() == 0 ? "" : "_" + path.group(1));
                    used.merge(name, this == COPIES || this == BACKUP_MARKERS ? 1 : file.getValue(), Long::sum);
                    sizes.remove(file.getKey());
                }
            }
            return used;
        }
    }

    static FileUsage of(Path home) throws IOException {
        Map<String, Long> counted = new TreeMap<>(sizes(home));
        long dataFiles =
                counted.keySet().stream().filter(DATA.asMatchPredicate()).count();
        counted.keySet().removeIf(name -> DATA.matcher(name).matches() || name.startsWith("logs/"));
        Map<String, Long> limited = new TreeMap<>();
        List<String> violations = new ArrayList<>();
        for (Limit limit : Limit.values()) {
            long max = limit.fixed + dataFiles * limit.perDataFile;
            limit.take(counted).forEach((name, used) -> {
                limited.put(name, used);
                if (used > max) {
                    violations.add(name + " is " + used + ", above the limit of " + max);
                }
            });
        }
        counted.replaceAll((_, sizeBytes) -> sizeBytes + BYTES_PER_FILE);
        return new FileUsage(counted, limited, violations);
    }

    private static Map<String, Long> sizes(Path home) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        Files.walkFileTree(home, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                sizes.put(home.relativize(directory).toString(), 0L);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sizes.put(home.relativize(file).toString(), attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return sizes;
    }
}
