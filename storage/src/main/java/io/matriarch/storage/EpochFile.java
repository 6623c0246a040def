package io.matriarch.storage;

import java.io.IOException;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The file {@code acceptedEpoch} or {@code currentEpoch}, which holds one epoch as decimal text (DISK-1.1). */
final class EpochFile {
    static final String ACCEPTED = "acceptedEpoch";
    static final String CURRENT = "currentEpoch";

    private final AtomicFile file;

    EpochFile(FileSystem files, DataDirLayout layout, String name) {
        this.file = new AtomicFile(files, layout.snapshotDirectory(), name);
    }

    String path() {
        return file.path();
    }

    /**
     * Returns the stored epoch, or empty if there is none. If the file does not contain a number, falls back to a leftover temporary file,
     * then to empty, and adds a notice. Deviation: ZooKeeper refuses to start.
     *
     * <p>This is safe for {@link #CURRENT}. Logged records restore the epoch (ZAB-R28), and nothing was committed in an epoch without
     * records.
     */
    OptionalLong read(Notices notices) throws IOException {
        String text = file.read();
        OptionalLong epoch = parse(text);
        if (text == null || epoch.isPresent()) {
            return epoch;
        }
        OptionalLong tmp = readTmp(notices);
        if (tmp.isEmpty()) {
            notices.add(path() + " does not contain a number; using the epoch from the transaction log");
        }
        return tmp;
    }

    /**
     * Like {@link #read}, but for {@link #ACCEPTED}, which cannot be derived from the log. If the server guessed too low a value, it could
     * accept the same epoch from two leaders.
     *
     * @throws StorageException if neither the file nor its temporary file contains a number
     */
    OptionalLong readStrict(Notices notices) throws IOException {
        String text = file.read();
        OptionalLong epoch = parse(text);
        if (text == null || epoch.isPresent()) {
            return epoch;
        }
        OptionalLong tmp = readTmp(notices);
        if (tmp.isEmpty()) {
            throw new StorageException(
                    path() + " does not contain a number, so the epoch that this server last accepted is unknown."
                            + " Write the highest acceptedEpoch of any server in the ensemble to this file,"
                            + " then restart the server");
        }
        return tmp;
    }

    /** Reads the temporary file that a crash may have left. It is never older than the file itself. */
    private OptionalLong readTmp(Notices notices) throws IOException {
        OptionalLong tmp = parse(file.readTmp());
        if (tmp.isPresent()) {
            notices.add(path() + " does not contain a number; using " + tmp.getAsLong() + " from " + file.tmpPath());
        }
        return tmp;
    }

    /** Replaces the epoch. Durable on return. */
    void write(long epoch) throws IOException {
        file.replaceInPlace(Long.toString(epoch));
    }

    /**
     * Ensures that the file durably contains {@code epoch}. Fsyncs even if the value matches, since it may not be durable yet (DISK-R6).
     */
    void ensureDurable(long epoch) throws IOException {
        OptionalLong stored = parse(file.read());
        if (stored.isEmpty() || stored.getAsLong() != epoch) {
            write(epoch);
        } else {
            file.force();
        }
    }

    private static OptionalLong parse(@Nullable String text) {
        if (text == null) {
            return OptionalLong.empty();
        }
        try {
            long epoch = Long.parseLong(text);
            // Compat: ZooKeeper stores -1 when it has no history.
            return epoch < -1 || epoch > Integer.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(Math.max(0, epoch));
        } catch (NumberFormatException notANumber) {
            return OptionalLong.empty();
        }
    }
}
