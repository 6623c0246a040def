package io.matriarch.storage;

import io.matriarch.storage.DataDirLayout.NumberedFile;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * A range of records that the log must hold and does not, and the bytes that they replace (DISK-12).
 *
 * @param after the last intact zxid before the hole
 * @param before the zxid that follows the last missing record
 * @param file the log that receives the records; null if they get a file of their own
 * @param from the offset in {@code file} at which the records belong
 * @param to the offset of the first intact byte after them; {@link #OVERWRITE} at the end of the log
 */
record LogHole(Zxid after, Zxid before, @Nullable NumberedFile file, long from, long to) {
    /** The records replace as many bytes as they have. Any bytes that remain are examined again. */
    static final long OVERWRITE = -1;

    /** Records that are missing before the log file that starts with {@code before}. */
    static LogHole betweenFiles(Zxid after, Zxid before) {
        return new LogHole(after, before, null, 0, 0);
    }
}
