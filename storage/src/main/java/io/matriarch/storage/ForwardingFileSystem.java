package io.matriarch.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A file system that delegates every call. Subclasses override the operations that they change. */
public class ForwardingFileSystem implements FileSystem {
    private final FileSystem files;

    /** Creates a file system that delegates to {@code files}. */
    protected ForwardingFileSystem(FileSystem files) {
        this.files = files;
    }

    @Override
    public void createDirectories(String directory) throws IOException {
        files.createDirectories(directory);
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return files.list(directory);
    }

    @Override
    public List<String> listDirectories(String directory, String prefix) throws IOException {
        return files.listDirectories(directory, prefix);
    }

    @Override
    public boolean isDirectory(String path) {
        return files.isDirectory(path);
    }

    @Override
    public boolean exists(String path) throws IOException {
        return files.exists(path);
    }

    @Override
    public ReadableFile openForReading(String path) throws IOException {
        return files.openForReading(path);
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        return files.openForWriting(path);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        files.rename(from, to);
    }

    @Override
    public void copyPermissions(String from, String to) throws IOException {
        files.copyPermissions(from, to);
    }

    @Override
    public boolean link(String from, String to) throws IOException {
        return files.link(from, to);
    }

    @Override
    public boolean cloneFile(String from, String to) throws IOException {
        return files.cloneFile(from, to);
    }

    @Override
    public void restrictToOwner(String path) throws IOException {
        files.restrictToOwner(path);
    }

    @Override
    public @Nullable Closeable tryLock(String path) throws IOException {
        return files.tryLock(path);
    }

    @Override
    public boolean isSameDirectory(String first, String second) {
        return files.isSameDirectory(first, second);
    }

    @Override
    public boolean isReadOnlyOrShared(String path) throws IOException {
        return files.isReadOnlyOrShared(path);
    }

    @Override
    public void delete(String path) throws IOException {
        files.delete(path);
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        files.forceDirectory(directory);
    }

    /** A file that delegates every call. */
    public static class ForwardingFile implements WritableFile {
        private final WritableFile file;

        /** Creates a file that delegates to {@code file}. */
        public ForwardingFile(WritableFile file) {
            this.file = file;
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
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public void force() throws IOException {
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
