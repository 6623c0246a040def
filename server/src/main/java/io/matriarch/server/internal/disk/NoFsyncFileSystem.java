package io.matriarch.server.internal.disk;

import io.matriarch.storage.FileSystem;
import io.matriarch.storage.ForwardingFileSystem;
import java.io.IOException;

/** A file system that skips fsync, for {@code forceSync=no}. A power failure loses data that the operating system has not yet written. */
public final class NoFsyncFileSystem extends ForwardingFileSystem {
    public NoFsyncFileSystem(FileSystem files) {
        super(files);
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        return new ForwardingFile(super.openForWriting(path)) {
            @Override
            public void force() {
                // Skipped on purpose.
            }
        };
    }

    @Override
    public void forceDirectory(String directory) {
        // Skipped on purpose.
    }
}
