package io.matriarch.storage;

import io.matriarch.wire.Zxid;
import java.io.IOException;

/**
 * Reads the last zxid that a server is known to have fsynced, for read-only tools (DISK-13).
 *
 * <p>Damage that leaves only zeros, or shortens the newest log, looks like a torn write. The high-water mark in {@code version-2/durable}
 * tells them apart. That file is not fsynced with each write, so after a power loss it may not cover the last seconds. It does not exist
 * with {@code forceSync=no}, and it is ignored if {@code currentEpoch} is missing or has another epoch.
 */
public final class HighWaterMark {
    private HighWaterMark() {}

    /** Returns the mark in {@code dataDir}; {@link Zxid#NONE} if there is none, or if ZooKeeper has used the directory since. */
    public static Zxid in(FileSystem files, String dataDir) throws IOException {
        DataDirLayout layout = new DataDirLayout(files, StorageOptions.in(dataDir));
        DurableMarks marks = new DurableMarks(files, layout, false);
        marks.load(new EpochFile(files, layout, EpochFile.CURRENT).read(new Notices()));
        return marks.highWater();
    }
}
