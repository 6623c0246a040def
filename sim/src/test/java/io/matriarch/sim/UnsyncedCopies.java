package io.matriarch.sim;

import io.matriarch.storage.FileSystem;
import io.matriarch.storage.ForwardingFileSystem;
import java.io.IOException;

/** A file system that does not fsync the directory of a copy of discarded history. */
final class UnsyncedCopies extends ForwardingFileSystem {
    UnsyncedCopies(FileSystem correct) {
        super(correct);
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        if (!directory.contains("/former.")) {
            super.forceDirectory(directory);
        }
    }
}
