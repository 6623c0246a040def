package io.matriarch.storage;

import io.matriarch.wire.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** A small text file whose content is replaced atomically (DISK-1.1). */
final class AtomicFile {
    /** Matriarch never writes a longer file. */
    private static final int MAX_BYTES = 4096;

    private final FileSystem files;
    private final String directory;
    private final String path;

    /** Whether the directory entry is known to be durable, so that fsynced content can be found under this name after a crash. */
    private boolean isNameDurable;

    AtomicFile(FileSystem files, String directory, String name) {
        this.files = files;
        this.directory = directory;
        this.path = directory + "/" + name;
    }

    String path() {
        return path;
    }

    /** Returns the path of the temporary file that {@link #replace} uses. */
    String tmpPath() {
        return path + DataDirLayout.TMP_SUFFIX;
    }

    /** Returns the first line, or null if the file does not exist. */
    @Nullable
    String read() throws IOException {
        return files.exists(path) ? firstLine(path) : null;
    }

    /** Returns the first line of a leftover temporary file, or null if there is none. */
    @Nullable
    String readTmp() throws IOException {
        return files.exists(tmpPath()) ? firstLine(tmpPath()) : null;
    }

    /** Replaces the content with {@code line}. Durable on return. */
    void replace(String line) throws IOException {
        replace(content(line));
    }

    void replace(ByteBuffer content) throws IOException {
        try (FileSystem.WritableFile tmp = files.openForWriting(tmpPath())) {
            tmp.truncate(0);
            tmp.write(0, content);
            tmp.force();
        }
        files.rename(tmpPath(), path);
        files.forceDirectory(directory);
        isNameDurable = true;
    }

    /**
     * Like {@link #replace}, but overwrites the file in place when that is equally safe. This takes a fifth of the time, because it avoids
     * the rename.
     *
     * <p>It is safe if this object has made the directory entry durable and the new text has the same length as the old. A disk writes a
     * sector atomically ({@link FileSystem}), but writes length and content separately. Code that reads the file after a crash must call
     * {@link #force}.
     */
    void replaceInPlace(String line) throws IOException {
        ByteBuffer content = content(line);
        if (isNameDurable && content.remaining() <= FileSystem.SECTOR_BYTES) {
            try (FileSystem.WritableFile file = files.openForWriting(path)) {
                if (file.size() == content.remaining()) {
                    file.write(0, content);
                    file.force();
                    return;
                }
            }
        }
        replace(line);
    }

    /** Makes the current content durable. A previous process may have written it without an fsync. */
    void force() throws IOException {
        try (FileSystem.WritableFile file = files.openForWriting(path)) {
            file.force();
        }
        files.forceDirectory(directory);
        isNameDurable = true;
    }

    /** Deletes the file. Durable on return. */
    void delete() throws IOException {
        isNameDurable = false;
        files.delete(path);
        files.forceDirectory(directory);
    }

    private static ByteBuffer content(String line) {
        Bytes text = Bytes.utf8(line + "\n");
        return ByteBuffer.wrap(text.array(), text.offset(), text.length());
    }

    private String firstLine(String from) throws IOException {
        try (FileSystem.ReadableFile file = files.openForReading(from)) {
            ByteBuffer bytes = ByteBuffer.allocate(MAX_BYTES);
            while (bytes.hasRemaining() && file.read(bytes.position(), bytes) > 0) {
                // Read until the end of the file or until the buffer is full.
            }
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            for (int i = 0; i < bytes.position() && bytes.get(i) != '\n'; i++) {
                line.write(bytes.get(i));
            }
            return Bytes.wrap(line.toByteArray()).asUtf8().strip();
        }
    }
}
