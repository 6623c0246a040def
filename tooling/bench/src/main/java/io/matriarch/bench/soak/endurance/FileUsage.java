package io.matriarch.bench.soak.endurance;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The space of the files below a process's directory that ZooKeeper would not have. Snapshots, transaction logs and the process's log are
 * left out. Files with a documented bound count only with their excess over it. Any other file counts, so a new kind needs no entry here.
 *
 * @param counted the bytes for each file, and the excess for each kind with a bound
 * @param bounded the bytes for each kind with a bound
 */
record FileUsage(Map<String, Long> counted, Map<String, Long> bounded) {
    /** Added to each size, so that empty files count. */
    static final int BYTES_PER_FILE = 4096;

    private static final Pattern DATA = Pattern.compile("data/version-2/(log|snapshot)\\.\\p{XDigit}+(\\.tmp)?");

    /** A file is rotated after the write that fills it. */
    private static final long LAST_WRITE_BYTES = 256 << 10;

    private enum Bounded {
        JOURNAL("data/election-journal/.*", (8 << 20) + LAST_WRITE_BYTES, 0),
        SESSION_RECORD("data/session-record/.*", (16 << 20) + LAST_WRITE_BYTES, 0),
        /** A hundred copies of each routine kind, within three quarters of 4 GiB. A copy of a damaged history is not routine. */
        HISTORY_COPIES("data/version-2/former\\.(trunc|snap|lag)\\.\\d+", 300 * BYTES_PER_FILE, 0),
        HISTORY_COPY_CONTENT("data/version-2/former\\.(trunc|snap|lag)\\.\\d+/.*", 3L << 30, 0),
        /** The next two describe the backup's snapshots and logs, and expire with them. */
        BACKUP_MANIFEST("data/manifest\\.json", 2 * BYTES_PER_FILE, 512),
        BACKUP_MARKERS("data/version-2/complete\\.\\p{XDigit}+", 2 * BYTES_PER_FILE, 3 * BYTES_PER_FILE);

        private final Pattern paths;
        private final long bytes;
        private final long bytesPerDataFile;

        Bounded(String paths, long bytes, long bytesPerDataFile) {
            this.paths = Pattern.compile(paths);
            this.bytes = bytes;
            this.bytesPerDataFile = bytesPerDataFile;
        }
    }

    static FileUsage of(Path home) throws IOException {
        Map<String, Long> counted = new TreeMap<>();
        Map<Bounded, Long> used = new EnumMap<>(Bounded.class);
        int dataFiles = 0;
        for (Map.Entry<String, Long> file : sizes(home).entrySet()) {
            String name = file.getKey();
            Optional<Bounded> kind = Stream.of(Bounded.values())
                    .filter(one -> one.paths.matcher(name).matches())
                    .findFirst();
            if (DATA.matcher(name).matches()) {
                dataFiles++;
            } else if (kind.isPresent()) {
                used.merge(kind.get(), file.getValue(), Long::sum);
            } else if (!name.startsWith("logs/")) {
                counted.put(name, file.getValue());
            }
        }
        Map<String, Long> bounded = new TreeMap<>();
        for (Map.Entry<Bounded, Long> entry : used.entrySet()) {
            Bounded kind = entry.getKey();
            String name = kind.name().toLowerCase(Locale.ROOT);
            bounded.put(name, entry.getValue());
            counted.put(
                    name + " beyond its bound",
                    Math.max(0, entry.getValue() - kind.bytes - dataFiles * kind.bytesPerDataFile));
        }
        return new FileUsage(counted, bounded);
    }

    private static Map<String, Long> sizes(Path home) throws IOException {
        Map<String, Long> sizes = new HashMap<>();
        Files.walkFileTree(home, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                sizes.put(home.relativize(directory).toString(), (long) BYTES_PER_FILE);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                sizes.put(home.relativize(file).toString(), attributes.size() + BYTES_PER_FILE);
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
