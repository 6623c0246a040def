package io.matriarch.storage;

import java.io.IOException;

/**
 * The file operations that Matriarch uses and ZooKeeper does not need, with the rule that tells "not supported" from an I/O error.
 *
 * <p>Two cases cause no warning. Without hard links, the files in {@code former.*} are copied. If a volume reports a size of 0, free space
 * is not checked. Real errors, such as {@code EIO}, {@code ENOSPC}, {@code EROFS} and {@code ESTALE}, are always fatal. Matriarch
 * recognizes an error by its English text.
 */
public enum OptionalOperation {
    DIRECTORY_FSYNC("fsync of a directory", "a power failure can undo the recent creation or renaming of a file"),
    LOCK("file locks", "nothing keeps a second process from writing to the same directory"),
    PERMISSIONS(
            "changing permissions", "other users may be able to read the files unless the mount options prevent it"),
    REPLACING_RENAME(
            "renaming over an existing file", "a crash while a file is replaced can leave it named replaced.NAME"),
    DIRECTORY_RENAME("renaming a directory", "an interrupted restore can leave an incomplete version-2"),
    TRUNCATE("truncating a file", "the unused end of a log is filled with zeros and keeps its disk space");

    private final String description;
    private final String consequence;

    OptionalOperation(String description, String consequence) {
        this.description = description;
        this.consequence = consequence;
    }

    /** Whether {@code failure} of this operation means that the volume lacks it. An unknown error counts as a real one. */
    boolean isUnsupported(IOException failure) {
        return switch (Errno.of(failure)) {
            case ENOTSUP, ENOSYS, EINVAL, EPERM -> true;
            case EACCES -> this != LOCK && this != TRUNCATE;
            case EBADF, EISDIR -> this == DIRECTORY_FSYNC;
            case ENOLCK -> this == LOCK;
            case EEXIST -> this == REPLACING_RENAME;
            case EXDEV -> this == DIRECTORY_RENAME;
            case OTHER -> false;
        };
    }

    /** Returns the warning that says what is weaker without this operation. */
    String warning(String path) {
        return "the volume of " + path + " does not support " + description + "; Matriarch continues without it, so "
                + consequence;
    }
}
