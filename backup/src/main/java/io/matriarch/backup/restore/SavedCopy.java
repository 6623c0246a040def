package io.matriarch.backup.restore;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.subtree.PlanPolicy;
import io.matriarch.backup.subtree.SavedZnode;
import io.matriarch.backup.subtree.SubtreeWriter;
import io.matriarch.storage.TextFiles;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The file with the znodes that a subtree restore overwrites or deletes. It is created only if there are any. */
final class SavedCopy implements PlanPolicy.Copy, Closeable {
    private final Path file;
    private final String root;
    private @Nullable SubtreeWriter writer;

    SavedCopy(Path directory, String root) {
        this.file = unusedName(directory, ".json");
        this.root = root;
    }

    @Override
    public void save(SavedZnode znode) throws RestoreException {
        try {
            if (writer == null) {
                Files.createDirectories(file.getParent());
                writer = SubtreeWriter.create(file, root);
            }
            writer.write(znode);
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Makes the file durable and returns it; null if nothing was saved. */
    @Nullable
    Path commit() throws RestoreException {
        if (writer == null) {
            return null;
        }
        try {
            writer.commit();
            return file;
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private RestoreException failure(IOException e) {
        return new RestoreException(
                "Nothing was changed, because " + file + " cannot be written: " + TextFiles.describeReadError(e)
                        + ". Choose a writable directory with free space as --save-dir.",
                e);
    }

    @Override
    public void close() throws IOException {
        if (writer != null) {
            writer.close();
        }
    }

    /** Returns a file name that does not exist in {@code directory} yet, for the copy of what a restore replaces. */
    static Path unusedName(Path directory, String suffix) {
        String stem = Archive.SAVED_PREFIX
                + DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT)
                        .withZone(ZoneOffset.UTC)
                        .format(Instant.now());
        Path path = directory.resolve(stem + suffix);
        for (int number = 2; Files.exists(path, LinkOption.NOFOLLOW_LINKS); number++) {
            path = directory.resolve(stem + "-" + number + suffix);
        }
        return path.toAbsolutePath().normalize();
    }
}
