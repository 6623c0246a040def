package io.matriarch.server.internal.disk;

import io.matriarch.storage.FileSystem;
import io.matriarch.storage.ForwardingFileSystem;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * A file system that reports the end of each slow fsync. Creating a log file or finishing a snapshot takes about five fsyncs; the
 * reports let heartbeats continue between them.
 */
public final class SlowFsyncReporter extends ForwardingFileSystem {
    /** Faster fsyncs do not add up to a heartbeat timeout, and reporting them would cost write throughput. */
    static final long SLOW_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final LongSupplier nanoClock;
    private volatile Runnable listener = () -> {};

    public SlowFsyncReporter(FileSystem files, LongSupplier nanoClock) {
        super(files);
        this.nanoClock = nanoClock;
    }

    /** Runs {@code listener} on the calling thread after each later fsync that is slow and succeeds. */
    public void reportTo(Runnable listener) {
        this.listener = listener;
    }

    @Override
    public WritableFile openForWriting(String path) throws IOException {
        return new ForwardingFile(super.openForWriting(path)) {
            @Override
            public void force() throws IOException {
                long startNanos = nanoClock.getAsLong();
                super.force();
                reportIfSlow(startNanos);
            }
        };
    }

    @Override
    public void forceDirectory(String directory) throws IOException {
        long startNanos = nanoClock.getAsLong();
        super.forceDirectory(directory);
        reportIfSlow(startNanos);
    }

    private void reportIfSlow(long startNanos) {
        if (nanoClock.getAsLong() - startNanos >= SLOW_NANOS) {
            listener.run();
        }
    }
}
