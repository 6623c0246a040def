package io.matriarch.storage;

import java.io.IOException;
import java.nio.file.FileSystemException;

/** Signals that a volume rejects even a rename to an unused name. A copy is no substitute, because readers and crashes see it half done. */
final class RenameUnsupportedException extends FileSystemException {
    private static final long serialVersionUID = 1;

    private RenameUnsupportedException(String path, IOException cause) {
        super(path, null, cause instanceof FileSystemException named ? named.getReason() : cause.getMessage());
        initCause(cause);
    }

    /** Returns the exception to throw for a failed rename of {@code path}. A real I/O error stays as it is. */
    static IOException classify(String path, IOException failure) {
        return switch (Errno.of(failure)) {
            case ENOTSUP, ENOSYS, EINVAL, EPERM, EXDEV -> new RenameUnsupportedException(path, failure);
            default -> failure;
        };
    }

    @Override
    public String getMessage() {
        return "the volume of " + getFile() + " does not support renaming this file (" + getReason()
                + "). Matriarch renames files so that a crash cannot leave them incomplete."
                + " Move the directory to a volume that supports rename, or allow it in the mount options";
    }
}
