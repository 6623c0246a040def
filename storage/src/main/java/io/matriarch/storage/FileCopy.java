package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Copies files and parts of files. Runs of zeros, such as the preallocated end of a log, stay sparse. */
final class FileCopy {
    private static final int PIECE_BYTES = 1 << 16;

    private FileCopy() {}

    /** Copies a file and fsyncs the copy. */
    static void whole(FileSystem files, String from, String to) throws IOException {
        if (files.cloneFile(from, to)) {
            return;
        }
        try (FileSystem.WritableFile target = files.openForWriting(to)) {
            range(files, from, 0, Long.MAX_VALUE, target, 0);
            target.force();
        }
    }

    /** Copies the bytes from {@code from} up to {@code to} to offset {@code at} of {@code target}; returns the offset after them. */
    static long range(FileSystem files, String path, long from, long to, FileSystem.WritableFile target, long at)
            throws IOException {
        try (FileSystem.ReadableFile source = files.openForReading(path)) {
            ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
            long done = 0;
            while (from + done < to
                    && source.read(from + done, piece.clear().limit((int) Math.min(PIECE_BYTES, to - from - done)))
                            > 0) {
                int length = piece.position();
                if (!isZero(piece)) {
                    target.write(at + done, piece.flip());
                }
                done += length;
            }
            return at + done;
        }
    }

    /** Keeps a copy of {@code file} under an unused name that starts with {@code aside.}, and returns its path. Durable on return. */
    static String keepAside(FileSystem files, NumberedFile file) throws IOException {
        String name = file.directory() + "/" + DataDirLayout.ASIDE_PREFIX + file.name();
        String path = name;
        for (int number = 2; files.exists(path); number++) {
            path = name + "." + number;
        }
        whole(files, file.path(), path);
        files.forceDirectory(file.directory());
        return path;
    }

    /**
     * Replaces a file with a copy if it must not be changed in place. Files from a backup are often read-only or hard links, which works
     * with ZooKeeper because it writes only new files. Durable on return.
     */
    static void makeWritable(FileSystem files, String directory, String name) throws IOException {
        String path = directory + "/" + name;
        if (!files.isReadOnlyOrShared(path)) {
            return;
        }
        String copy = withPrefix(DataDirLayout.INCOMING_PREFIX, path);
        files.delete(copy);
        files.openForWriting(copy).close();
        files.copyPermissions(path, copy);
        if (files.isReadOnlyOrShared(copy)) {
            files.restrictToOwner(copy);
        }
        whole(files, path, copy);
        files.rename(copy, path);
        files.forceDirectory(directory);
    }

    /** Returns {@code path} with {@code prefix} before its file name. */
    static String withPrefix(String prefix, String path) {
        int name = Math.max(path.lastIndexOf('/'), path.lastIndexOf(File.separatorChar)) + 1;
        return path.substring(0, name) + prefix + path.substring(name);
    }

    /** Whether all bytes before the position of {@code piece} are zero. */
    static boolean isZero(ByteBuffer piece) {
        for (int i = 0; i < piece.position(); i++) {
            if (piece.get(i) != 0) {
                return false;
            }
        }
        return true;
    }
}
