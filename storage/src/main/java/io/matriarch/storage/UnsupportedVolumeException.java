package io.matriarch.storage;

import java.io.IOException;
import java.nio.file.FileSystemException;

/** Signals that a volume lacks an operation that has no safe substitute. */
final class UnsupportedVolumeException extends FileSystemException {
    private static final long serialVersionUID = 1;

    private final String operation;
    private final String advice;

    private UnsupportedVolumeException(String path, IOException cause, String operation, String advice) {
        super(path, null, cause instanceof FileSystemException named ? named.getReason() : cause.getMessage());
        this.operation = operation;
        this.advice = advice;
        initCause(cause);
    }

    /** Returns the exception to throw for a failed rename of {@code path} to an unused name. A real I/O error stays as it is. */
    static IOException classifyRename(String path, IOException failure) {
        return switch (Errno.of(failure)) {
            case ENOTSUP, ENOSYS, EINVAL, EPERM, EXDEV ->
                new UnsupportedVolumeException(
                        path,
                        failure,
                        "renaming this file",
                        "Matriarch renames files so that a crash cannot leave them incomplete."
                                + " Move the directory to a volume that supports rename, or allow it in the mount options");
            default -> failure;
        };
    }

    /** Returns the exception to throw for a failed fsync of the file {@code path}. A real I/O error stays as it is. */
    static IOException classifyFsync(String path, IOException failure) {
        return switch (Errno.of(failure)) {
            case ENOTSUP, ENOSYS, EINVAL ->
                new UnsupportedVolumeException(
                        path,
                        failure,
                        "fsync of a file",
                        "Move the directory to a volume that supports fsync. A server also runs with forceSync=no,"
                                + " but a power failure can then lose acknowledged writes");
            default -> failure;
        };
    }

    @Override
    public String getMessage() {
        return "the volume of " + getFile() + " does not support " + operation + " (" + getReason() + "). " + advice;
    }
}
