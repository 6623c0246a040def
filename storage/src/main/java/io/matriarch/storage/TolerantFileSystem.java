package io.matriarch.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileSystemException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file system that works around each {@link OptionalOperation} that the volume lacks, and warns once per operation. Every call tries the
 * operation again, because paths can be on different volumes. Real I/O errors are passed on. Thread-safe if the delegate is.
 */
public final class TolerantFileSystem extends ForwardingFileSystem {
    private static final int PIECE_BYTES = 1 << 16;

    private final FileSystem strict;
    private final Consumer<String> warnings;
    private final Set<OptionalOperation> reported = ConcurrentHashMap.newKeySet();

    /** Creates a file system that delegates to {@code strict}. */
    public TolerantFileSystem(FileSystem strict, Consumer<String> warnings) {
        super(strict);
        this.strict = strict;
        this.warnings = warnings;
    }

    /** Warns if {@code failure} means that the operation is not supported, and otherwise throws it. */
    public void tolerate(OptionalOperation operation, String path, IOException failure) throws IOException {
        if (!operation.isUnsupported(failure)) {
            throw failure;
        }
        if (reported.add(operation)) {
            warnings.accept(operation.warning(path));
        }
    }

    private boolean attempt(OptionalOperation operation, String path, DiskWork work) throws IOException {
        try {
            work.run();
            return true;
        } catch (IOException e) {
            tolerate(operation, path, e);
            return false;
        }
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        attempt(OptionalOperation.DIRECTORY_FSYNC, directory, () -> strict.forceDirectory(directory));
    }

    @Override
    public void copyPermissions(String from, String to) throws IOException {
        attempt(OptionalOperation.PERMISSIONS, from, () -> strict.copyPermissions(from, to));
    }

    @Override
    public void restrictToOwner(String path) throws IOException {
        attempt(OptionalOperation.PERMISSIONS, path, () -> strict.restrictToOwner(path));
    }

    @Override
    public @Nullable Closeable tryLock(String path) throws IOException {
        try {
            return strict.tryLock(path);
        } catch (FileSystemException cannotOpen) {
            throw cannotOpen;
        } catch (IOException e) {
            tolerate(OptionalOperation.LOCK, path, e);
            return () -> {};
        }
    }

    @Override
    public void rename(String from, String to) throws IOException {
        try {
            strict.rename(from, to);
        } catch (IOException e) {
            if (!OptionalOperation.REPLACING_RENAME.isUnsupported(e) || !exists(to)) {
                throw UnsupportedVolumeException.classifyRename(from, e);
            }
            replaceInTwoSteps(from, to);
            tolerate(OptionalOperation.REPLACING_RENAME, to, e);
        }
    }

    /** Keeps the old file until the new one is in place, because the volume may reject every rename. */
    private void replaceInTwoSteps(String from, String to) throws IOException {
        String old = FileCopy.withPrefix(DataDirLayout.REPLACED_PREFIX, to);
        strict.delete(old);
        try {
            strict.rename(to, old);
        } catch (IOException e) {
            throw UnsupportedVolumeException.classifyRename(to, e);
        }
        try {
            strict.rename(from, to);
        } catch (IOException e) {
            strict.rename(old, to);
            throw e;
        }
        strict.delete(old);
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        return new TolerantFile(path, strict.openForWriting(path));
    }

    private final class TolerantFile implements WritableFile {
        private final String path;
        private WritableFile file;

        TolerantFile(String path, WritableFile file) {
            this.path = path;
            this.file = file;
        }

        /** Only temporary files are emptied, and only logs are shortened. Zeros are a valid end of a log (DISK-2.2). */
        @Override
        public void truncate(long size) throws IOException {
            if (attempt(OptionalOperation.TRUNCATE, path, () -> file.truncate(size))) {
                return;
            }
            if (size == 0) {
                file.close();
                strict.delete(path);
                file = strict.openForWriting(path);
                return;
            }
            try (ReadableFile content = strict.openForReading(path)) {
                ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
                for (long at = size; content.read(at, piece.clear()) > 0; at += piece.position()) {
                    if (!FileCopy.isZero(piece)) {
                        file.write(at, ByteBuffer.allocate(piece.position()));
                    }
                }
            }
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void write(long position, ByteBuffer source) throws IOException {
            file.write(position, source);
        }

        @Override
        public void force() throws IOException {
            try {
                file.force();
            } catch (IOException e) {
                throw UnsupportedVolumeException.classifyFsync(path, e);
            }
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
