package io.matriarch.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file operations that storage needs, and their guarantees after a crash. Paths are strings separated by {@code /}.
 *
 * <p>While the process runs, every operation sees the effects of all earlier operations. After a <em>machine</em> crash:
 *
 * <ul>
 *   <li>Bytes written before a completed {@link WritableFile#force()} (fsync) of that file are present.
 *   <li>Of the bytes written later, any subset of the {@value #SECTOR_BYTES}-byte sectors (counted from the start of the file) may be
 *       present. Each sector has either its old or its new content. The old content of an unwritten sector is zeros. A write that extended the
 *       file may instead be cut off at any byte.
 *   <li>A change of length is also durable after {@code force}. Until then, the file may have the old length, the new length or any length
 *       in between.
 *   <li>A rename is atomic: the target is never missing or partial. Renames, creations and deletions are durable only after {@link
 *       #forceDirectory(String)}. Until then, any subset of them may survive, regardless of their order.
 *   <li>An fsync of a file does not make its name durable, and an fsync of a directory does not make file content durable.
 * </ul>
 *
 * <p>After a <em>process</em> crash, all writes and renames are visible, but they may not be durable yet (DISK-R6).
 *
 * <p>Every method may throw {@link IOException}, in which case the operation may have partially completed.
 */
public interface FileSystem {
    /** The unit that a disk writes atomically. */
    int SECTOR_BYTES = 512;

    /** Creates {@code directory} and any missing parents, and makes their names durable. */
    void createDirectories(String directory) throws IOException;

    /** Returns the sorted names of the regular files in {@code directory}, or an empty list if it does not exist. */
    List<String> list(String directory) throws IOException;

    /** Returns the sorted names of the subdirectories of {@code directory} that start with {@code prefix}. */
    default List<String> listDirectories(String directory, String prefix) throws IOException {
        throw new IOException("this file system cannot list the subdirectories of " + directory);
    }

    /** Whether there is a directory at {@code path}. By default, directories exist implicitly. */
    default boolean isDirectory(String path) {
        return true;
    }

    /** Whether there is a file at {@code path}. */
    boolean exists(String path) throws IOException;

    /** Opens an existing file. */
    ReadableFile openForReading(String path) throws IOException;

    /** Opens a file without truncating it. Creates the file if it does not exist. */
    WritableFile openForWriting(String path) throws IOException;

    /** Renames {@code from} to {@code to} within one directory or into a subdirectory, replacing any existing file. */
    void rename(String from, String to) throws IOException;

    /**
     * Copies the owner and permissions of {@code from} to {@code to}, as far as the file system supports them. Does nothing if either file
     * is missing.
     */
    default void copyPermissions(String from, String to) throws IOException {
        // By default, a file system has no permissions.
    }

    /** Creates {@code to} as a hard link to {@code from}. Returns false if the link could not be created. */
    default boolean link(String from, String to) throws IOException {
        return false;
    }

    /** Creates {@code to} as a copy-on-write copy of {@code from}, with durable content. Returns false if the caller must copy the bytes. */
    default boolean cloneFile(String from, String to) throws IOException {
        return false;
    }

    /** Makes a file or directory accessible only to its owner. */
    default void restrictToOwner(String path) throws IOException {
        // By default, a file system has no permissions.
    }

    /** Locks a file until the result is closed or the process exits, and creates it if necessary. Returns null if it is already locked. */
    default @Nullable Closeable tryLock(String path) throws IOException {
        return () -> {};
    }

    /** Whether two paths lead to one directory, for example through a symbolic link or a bind mount. */
    default boolean isSameDirectory(String first, String second) {
        return first.equals(second);
    }

    /** Whether a file exists and must not be changed in place, because it is read-only or another directory links to its content. */
    default boolean isReadOnlyOrShared(String path) throws IOException {
        return false;
    }

    /** Deletes a file or an empty directory if it exists. */
    void delete(String path) throws IOException;

    /** Fsyncs {@code directory}, which makes its current entries durable. */
    void forceDirectory(String directory) throws IOException;

    /** A file opened for random-access reads. */
    interface ReadableFile extends Closeable {
        /** Returns the length in bytes. */
        long size() throws IOException;

        /**
         * Reads from {@code position} into {@code target} and returns the number of bytes read. Reads at least one byte, unless {@code
         * target} is full or {@code position} is at or past the end of the file.
         */
        int read(long position, ByteBuffer target) throws IOException;
    }

    /** A file opened for random-access writes. Closing it does not fsync. */
    interface WritableFile extends Closeable {
        /** Returns the length in bytes. */
        long size() throws IOException;

        /** Writes all remaining bytes of {@code source} at {@code position}. Any gap after the previous end of the file reads as zeros. */
        void write(long position, ByteBuffer source) throws IOException;

        /** Truncates the file to {@code size} bytes. Does nothing if the file is not longer than that. */
        void truncate(long size) throws IOException;

        /** Fsyncs the content and the length, but not necessarily other metadata. */
        void force() throws IOException;
    }
}
