package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The directories of one copy of discarded history (DISK-14). Each is inside the {@code version-2} that its files come from, which is
 * the only place that is certain to be writable and on the same volume.
 */
final class HistoryCopy {
    /** The description for the operator. It is written after the data. */
    static final String ABOUT = "about.txt";

    /** Marks a copy that is never deleted automatically. */
    static final String PINNED = "keep";

    /** Marks a {@link Kind#CONFLICTING} copy as subject to the limit. The copies of earlier releases have the same names, but no mark. */
    private static final String ROTATED = "rotated";

    /** The kinds are numbered and rotated separately, so that frequent or large copies do not displace rare or small ones. */
    enum Kind {
        /** A whole history that is known to differ from its replacement. */
        CONFLICTING("former.", 3),
        /** The end of a log. It usually holds proposals that were never committed. */
        TAIL("former.trunc.", 1),
        /** A whole history. Its replacement, from another leader, usually contains it. */
        SUPERSEDED("former.snap.", 1),
        /** A whole history that a later snapshot of the same epoch has replaced. A slow follower can leave many of these. */
        LAGGING("former.lag.", 1);

        private final String prefix;

        /** The number of newest copies that stay regardless of their size. */
        final int alwaysKept;

        Kind(String prefix, int alwaysKept) {
            this.prefix = prefix;
            this.alwaysKept = alwaysKept;
        }
    }

    private final FileSystem files;
    private final Kind kind;
    private final long number;
    private final List<String> directories = new ArrayList<>();

    HistoryCopy(FileSystem files, DataDirLayout layout, Kind kind, long number) {
        this.files = files;
        this.kind = kind;
        this.number = number;
        for (String parent : kind == Kind.TAIL ? List.of(layout.logDirectory()) : layout.directories()) {
            directories.add(directoryIn(parent));
        }
    }

    /** Returns the existing copies of a kind, newest first. */
    static List<HistoryCopy> list(FileSystem files, DataDirLayout layout, Kind kind) throws IOException {
        NavigableSet<Long> numbers = new TreeSet<>();
        for (String parent : layout.directories()) {
            for (String name : files.listDirectories(parent, kind.prefix)) {
                String suffix = name.substring(kind.prefix.length());
                if (suffix.matches("[1-9][0-9]{0,17}")) {
                    numbers.add(Long.parseLong(suffix));
                }
            }
        }
        return numbers.descendingSet().stream()
                .map(number -> new HistoryCopy(files, layout, kind, number))
                .toList();
    }

    /** Returns the next copy of a kind, without creating it. */
    static HistoryCopy next(FileSystem files, DataDirLayout layout, Kind kind) throws IOException {
        List<HistoryCopy> existing = list(files, layout, kind);
        return new HistoryCopy(files, layout, kind, existing.isEmpty() ? 1 : existing.get(0).number + 1);
    }

    long number() {
        return number;
    }

    /** Returns the directory for the files from {@code parent}. */
    String directoryIn(String parent) {
        return parent + "/" + kind.prefix + number;
    }

    /** Names the directories. Tools find the logs of a copy by this text, which must end a line of {@link #ABOUT}. */
    String places() {
        return String.join(" and ", directories);
    }

    String aboutPath() {
        return pathOf(ABOUT);
    }

    /** Creates the directories. Durable on return. */
    void create(boolean isPinned) throws IOException {
        for (String directory : directories) {
            files.createDirectories(directory);
        }
        if (isPinned || kind == Kind.CONFLICTING) {
            files.openForWriting(pathOf(isPinned ? PINNED : ROTATED)).close();
            files.forceDirectory(directories.get(0));
        }
    }

    /** Adds a file, as a hard link if possible. A file that {@code willChange} in place is always copied. */
    void add(NumberedFile file, boolean willChange) throws IOException {
        String target = directoryIn(file.directory()) + "/" + file.name();
        if (willChange || !files.link(file.path(), target)) {
            FileCopy.whole(files, file.path(), target);
        }
    }

    /** Writes the description, and makes the copy durable. */
    void finish(String about) throws IOException {
        try (FileSystem.WritableFile file = files.openForWriting(aboutPath())) {
            file.truncate(0);
            file.write(0, ByteBuffer.wrap(Bytes.utf8(about).toByteArray()));
            file.force();
        }
        for (String directory : directories) {
            files.forceDirectory(directory);
        }
    }

    /** Returns the first line of the description; null if the copy was interrupted. */
    @Nullable
    String summary() throws IOException {
        return new AtomicFile(files, directories.get(0), ABOUT).read();
    }

    /** Whether the copy counts toward the limit and may be deleted. */
    boolean isRotated() throws IOException {
        for (String directory : directories) {
            if (files.exists(directory + "/" + PINNED)) {
                return false;
            }
        }
        return kind != Kind.CONFLICTING || files.exists(pathOf(ROTATED));
    }

    long sizeBytes() throws IOException {
        long total = 0;
        for (String path : paths()) {
            try (FileSystem.ReadableFile file = files.openForReading(path)) {
                total += file.size();
            }
        }
        return total;
    }

    /** Deletes the copy. The mark goes last, so that the next rotation completes an interrupted deletion. */
    void delete() throws IOException {
        files.delete(aboutPath());
        for (String path : paths()) {
            if (!path.equals(pathOf(ROTATED))) {
                files.delete(path);
            }
        }
        files.delete(pathOf(ROTATED));
        for (String directory : directories) {
            files.delete(directory);
        }
    }

    private List<String> paths() throws IOException {
        List<String> paths = new ArrayList<>();
        for (String directory : directories) {
            files.list(directory).forEach(name -> paths.add(directory + "/" + name));
        }
        return paths;
    }

    private String pathOf(String name) {
        return directories.get(0) + "/" + name;
    }
}
