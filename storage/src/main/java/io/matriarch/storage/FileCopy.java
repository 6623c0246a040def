package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Bytes;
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
        try (FileSystem.ReadableFile source = files.openForReading(from)) {
            prefix(files, source, source.size(), to);
        }
    }

    /** Copies the first {@code length} bytes of an open file to a new file, and fsyncs the copy. */
    static void prefix(FileSystem files, FileSystem.ReadableFile source, long length, String to) throws IOException {
        try (FileSystem.WritableFile target = files.openForWriting(to)) {
            long end = range(source, 0, length, target, 0);
            if (target.size() < end) {
                target.write(end - 1, ByteBuffer.allocate(1)); // a compressed snapshot can end with zeros
            }
            target.force();
        }
    }

    /** Copies the bytes from {@code from} up to {@code to} to offset {@code at} of {@code target}; returns the offset after them. */
    static long range(FileSystem files, String path, long from, long to, FileSystem.WritableFile target, long at)
            throws IOException {
        try (FileSystem.ReadableFile source = files.openForReading(path)) {
            return range(source, from, to, target, at);
        }
    }

    private static long range(
            FileSystem.ReadableFile source, long from, long to, FileSystem.WritableFile target, long at)
            throws IOException {
        ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
        long done = 0;
        while (from + done < to
                && source.read(from + done, piece.clear().limit((int) Math.min(PIECE_BYTES, to - from - done))) > 0) {
            int length = piece.position();
            if (!isZero(piece)) {
                target.write(at + done, piece.flip());
            }
            done += length;
        }
        return at + done;
    }

    /** Reads {@code length} bytes at {@code position}. The result is shorter if the file ends before that. */
    static Bytes read(FileSystem.ReadableFile file, long position, int length) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(length);
        while (bytes.hasRemaining() && file.read(position + bytes.position(), bytes) > 0) {
            // A read may return fewer bytes than requested.
        }
        return Bytes.wrap(bytes.array()).slice(0, bytes.position());
    }

    /** Keeps a copy of {@code file} under an unused name that starts with {@code aside.}, and returns its path. Durable on return. */
    static String keepAside(FileSystem files, NumberedFile file) throws IOException {
        String path = unusedAsidePath(files, file.path());
        whole(files, file.path(), path);
        files.forceDirectory(file.directory());
        return path;
    }

    /** Renames a file, if it exists, to an unused name that starts with {@code aside.}. The caller fsyncs the directory. */
    static void moveAside(FileSystem files, String path) throws IOException {
        if (files.exists(path)) {
            files.rename(path, unusedAsidePath(files, path));
        }
    }

    static String unusedAsidePath(FileSystem files, String original) throws IOException {
        String name = withPrefix(DataDirLayout.ASIDE_PREFIX, original);
        String path = name;
        for (int number = 2; files.exists(path); number++) {
            path = name + "." + number;
        }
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
