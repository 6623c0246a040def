package io.matriarch.server.link;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides whether a client may use another file descriptor. Some descriptors are reserved for the log, snapshots and other servers, because
 * a server that cannot open its next log file stops. Core thread only.
 */
public final class Descriptors {
    private static final int MOST_KEPT = 64;
    private static final int LEAST_KEPT = 16;
    /** The minimum interval between counts during a shortage. Counting takes linear time, and rejected clients reconnect immediately. */
    private static final long RECOUNT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final long limit;
    private final LongSupplier open;
    private final LongSupplier clock;
    private long room;
    private boolean isShort;
    private long shortSinceNanos;

    /** Returns the tracker for this process. It imposes no limit if the operating system reports none. */
    public static Descriptors ofThisProcess() {
        OpenFiles files = OpenFiles.ofThisProcess();
        return files == null
                ? new Descriptors(Long.MAX_VALUE, () -> 0, System::nanoTime)
                : new Descriptors(files.most().getAsLong(), files.open(), System::nanoTime);
    }

    /**
     * Creates a tracker.
     *
     * @param limit the descriptor limit of the process
     * @param open counts the open descriptors
     * @param clock monotonic, in nanoseconds
     */
    Descriptors(long limit, LongSupplier open, LongSupplier clock) {
        this.limit = limit;
        this.open = open;
        this.clock = clock;
    }

    /** Returns whether the connection that was just accepted may stay open. */
    public boolean hasRoom() {
        long now = clock.getAsLong();
        if (room <= 0 && (!isShort || now - shortSinceNanos >= RECOUNT_NANOS)) {
            // Use only half of the free descriptors before recounting, because other code opens files too.
            room = (limit - kept() - open.getAsLong() + 1) / 2;
            isShort = room <= 0;
            shortSinceNanos = now;
        }
        return room-- > 0;
    }

    /** Returns the limit, as {@code ulimit -n} shows it. */
    public long limit() {
        return limit;
    }

    /** Returns the number of reserved descriptors. */
    public long kept() {
        return Math.max(LEAST_KEPT, Math.min(MOST_KEPT, limit / 8));
    }
}
