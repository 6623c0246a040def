package io.matriarch.backup.archive;

import io.matriarch.storage.ForwardingFileSystem;
import io.matriarch.storage.RealFileSystem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The real file system, on which locks, permissions, directory operations and renames of open or onto existing files fail. */
public final class LimitedVolume extends ForwardingFileSystem {
    public static final String UNSUPPORTED = "Operation not supported";
    public static final String BROKEN = "Input/output error";

    private final Set<String> open = ConcurrentHashMap.newKeySet();
    private final String error;

    public LimitedVolume(String error) {
        super(new RealFileSystem());
        this.error = error;
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        throw new IOException(error);
    }

    @Override
    public Closeable tryLock(String path) throws IOException {
        throw new IOException(error);
    }

    @Override
    public void restrictToOwner(String path) throws IOException {
        throw new IOException(error);
    }

    @Override
    public void copyPermissions(String from, String to) throws IOException {
        throw new IOException(error);
    }

    @Override
    public void rename(String from, String to) throws IOException {
        if (exists(to) || open.contains(from) || Files.isDirectory(Path.of(from))) {
            throw new FileSystemException(from, to, error);
        }
        super.rename(from, to);
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        open.add(path);
        return new ForwardingFile(super.openForWriting(path)) {
            @Override
            public void close() throws IOException {
                open.remove(path);
                super.close();
            }
        };
    }
}
