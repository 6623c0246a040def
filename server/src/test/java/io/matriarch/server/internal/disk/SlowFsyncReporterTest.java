package io.matriarch.server.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.storage.FileSystem;
import io.matriarch.storage.RealFileSystem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SlowFsyncReporterTest {
    @TempDir
    Path dir;

    private int reportsAt(long fsyncNanos) throws IOException {
        AtomicLong clock = new AtomicLong();
        AtomicInteger reports = new AtomicInteger();
        SlowFsyncReporter files = new SlowFsyncReporter(new RealFileSystem(), () -> clock.addAndGet(fsyncNanos));
        files.reportTo(reports::incrementAndGet);
        try (FileSystem.WritableFile file = files.openForWriting(dir + "/file")) {
            file.force();
        }
        files.forceDirectory(dir.toString());
        return reports.get();
    }

    @Test
    void reportsSlowFsyncsOfFilesAndDirectories() throws IOException {
        assertThat(reportsAt(SlowFsyncReporter.SLOW_NANOS)).isEqualTo(2);
    }

    @Test
    void ignoresFastFsyncs() throws IOException {
        assertThat(reportsAt(SlowFsyncReporter.SLOW_NANOS - 1)).isZero();
    }
}
