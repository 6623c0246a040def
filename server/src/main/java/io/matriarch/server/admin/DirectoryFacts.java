package io.matriarch.server.admin;

import io.matriarch.server.internal.inspection.DataDirectories;
import java.nio.file.Path;

/**
 * Reports the size of a data directory.
 *
 * @deprecated use the admin command {@code dirs}
 */
@Deprecated
public final class DirectoryFacts {
    private DirectoryFacts() {}

    /** Returns the total size in bytes of the files in the {@code version-2} subdirectory of {@code dir}. */
    public static long sizeOf(Path dir) {
        return DataDirectories.sizeOf(dir);
    }
}
