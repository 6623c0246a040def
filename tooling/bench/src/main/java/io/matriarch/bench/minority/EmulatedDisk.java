package io.matriarch.bench.minority;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Controls the fsync latency of a running process, through the control file of fixed-fsync.c. */
final class EmulatedDisk {
    private static final int DELAY_AT = 0;
    private static final int TOTAL_AT = Long.BYTES;

    private final List<String> wrapper;
    private final ByteBuffer control;

    EmulatedDisk(Path program, Path directory, Duration latency) throws IOException {
        Path file = directory.resolve("fsync-control").toAbsolutePath();
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            control = channel.map(FileChannel.MapMode.READ_WRITE, 0, 2L * Long.BYTES)
                    .order(ByteOrder.nativeOrder());
        }
        wrapper = List.of(program.toString(), "@" + file);
        setLatency(latency);
    }

    /** Returns the words to put before the process's command. */
    List<String> wrapper() {
        return wrapper;
    }

    void setLatency(Duration latency) {
        control.putLong(DELAY_AT, TimeUnit.MICROSECONDS.convert(latency));
    }

    /** Returns the total latency of the fsync calls that have started. */
    long busyNanos() {
        return TimeUnit.MICROSECONDS.toNanos(control.getLong(TOTAL_AT));
    }
}
