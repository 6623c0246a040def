package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.Event.LogRead.Progress;
import io.matriarch.core.port.LogEntry;
import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server does not serve while it synchronizes, so that work must not grow with the history that the disks retain. */
class SynchronizationCostTest {
    /** One interval of the index, plus one buffer of the log, in steps of 256 KB. */
    private static final int MAX_SEARCH_STEPS = 6;

    @ParameterizedTest
    @ValueSource(strings = {"truncate", "install", "reload", "read"})
    void oldFilesAreNotRead(String operation) {
        assertThat(filesRead(operation, 30)).isPositive().isEqualTo(filesRead(operation, 3));
    }

    private static int filesRead(String operation, int snapshots) {
        List<String> opened = new ArrayList<>();
        StorageLane lane = Histories.open(new ForwardingFileSystem(new MemoryFileSystem()) {
            @Override
            public ReadableFile openForReading(String path) throws IOException {
                opened.add(path);
                return super.openForReading(path);
            }
        });
        long last = Zxid.of(1, 0).value();
        for (int id = 1; id <= snapshots; id++) {
            Histories.appendRange(lane, last + 1, last + 5);
            last += 5;
            lane.perform(new Effect.RollLog(id));
            Histories.writePieces(lane, id, new Zxid(last), List.of());
            lane.finishSnapshot(new Effect.FinishSnapshot(id, new Zxid(last)));
        }
        Histories.appendRange(lane, last + 1, last + 5);
        Zxid position = new Zxid(last + 3);
        opened.clear();
        switch (operation) {
            case "truncate" -> lane.perform(new Effect.Truncate(1, position));
            case "install" -> {
                Histories.writePieces(lane, 100, position, List.of());
                lane.perform(new Effect.InstallSnapshot(1, 100, position));
            }
            case "reload" -> lane.reload(new RecoveredHistory());
            default -> lane.readLog(new Effect.ReadLog(1, position, position.next(), 0));
        }
        return opened.size();
    }

    @Test
    @VerifyTier
    void aTruncationReadsALongLogOnce() {
        AtomicLong readBytes = new AtomicLong();
        FileSystem counting = new ForwardingFileSystem(new MemoryFileSystem()) {
            @Override
            public ReadableFile openForReading(String path) throws IOException {
                return new CountingFile(super.openForReading(path), readBytes);
            }
        };
        StorageLane lane =
                StorageLane.open(counting, Histories.options().withPreAllocBytes(16 << 20), new RecoveredHistory());
        for (int counter = 1; counter <= 1_200; counter++) {
            lane.perform(Histories.append(counter, Histories.entry(Zxid.of(1, counter), 1, 10_000)));
        }

        lane.perform(new Effect.Truncate(1, Zxid.of(1, 1_180)));

        assertThat(readBytes.get()).isBetween(11_800_000L, 18_000_000L);
        assertThat(Histories.recover(counting).zxids()).hasSize(1_180);
    }

    @Test
    void aTruncationChecksTwoSnapshotsOnce_andDecodesNoZnodes() {
        AtomicLong readBytes = new AtomicLong();
        MemoryFileSystem files = Histories.directoryWith(5);
        StorageLane lane = Histories.open(new ForwardingFileSystem(files) {
            @Override
            public ReadableFile openForReading(String path) throws IOException {
                ReadableFile file = super.openForReading(path);
                return path.contains("/snapshot.") ? new CountingFile(file, readBytes) : file;
            }
        });
        List<String> marks =
                IntStream.range(0, 200_000).mapToObj(Integer::toString).toList();
        for (long counter : List.of(1L, 2L)) {
            Histories.writePieces(lane, counter, Zxid.of(1, counter), marks);
            lane.finishSnapshot(new Effect.FinishSnapshot(counter, Zxid.of(1, counter)));
        }
        long snapshotBytes = files.bytes(Histories.DIR + "/snapshot.100000002").length;
        lane.perform(new Effect.Truncate(1, Zxid.of(1, 4))); // loads the classes
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long allocatedBefore = threads.getCurrentThreadAllocatedBytes();
        readBytes.set(0);

        lane.perform(new Effect.Truncate(2, Zxid.of(1, 3)));

        assertThat(threads.getCurrentThreadAllocatedBytes() - allocatedBefore).isLessThan(snapshotBytes);
        assertThat(readBytes.get()).isEqualTo(2 * snapshotBytes);
        assertThat(lane.lastLogged()).isEqualTo(Zxid.of(1, 3));
    }

    private record CountingFile(FileSystem.ReadableFile file, AtomicLong readBytes) implements FileSystem.ReadableFile {
        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public int read(long position, ByteBuffer target) throws IOException {
            int count = file.read(position, target);
            readBytes.addAndGet(count);
            return count;
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    /** ZooKeeper leaves these files if it truncates to 3 after a fuzzy snapshot of 2 to 5, and then logs 4 and 5 again. */
    @Test
    void aTruncationStillFindsAFuzzySnapshotBeforeItsBase() {
        MemoryFileSystem files = Histories.directoryWith(5);
        StorageLane lane = Histories.open(files);
        for (long counter : List.of(3L, 5L)) {
            Histories.writePieces(lane, counter, Zxid.of(1, counter), List.of());
            lane.finishSnapshot(new Effect.FinishSnapshot(counter, Zxid.of(1, counter)));
        }
        files.put(Histories.DIR + "/snapshot.100000002", files.bytes(Histories.DIR + "/snapshot.100000005"));
        files.remove(Histories.DIR + "/snapshot.100000005");

        lane.perform(new Effect.Truncate(1, Zxid.of(1, 4)));

        assertThat(files.list(Histories.DIR)).contains("snapshot.100000003").doesNotContain("snapshot.100000002");
    }

    /** A truncated zxid is written again with another size, so that an outdated offset would be wrong. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4})
    @VerifyTier
    void anyPositionIsFoundInAFewSteps_afterRollsTruncationsAndRestarts(long seed) {
        Random random = new Random(seed);
        MemoryFileSystem files = new MemoryFileSystem();
        StorageOptions options = Histories.options().withPreAllocBytes(8 << 20);
        StorageLane lane = StorageLane.open(files, options, new RecoveredHistory());
        List<LogEntry> log = new ArrayList<>();
        for (int round = 0; round < 6; round++) {
            for (int i = 0; i < 50; i++) {
                LogEntry entry = Histories.entry(Zxid.of(1, log.size() + 1), round, random.nextInt(140_000));
                log.add(entry);
                lane.perform(Histories.append(log.size(), entry));
            }
            lane.force();
            switch (random.nextInt(3)) {
                case 0 -> lane.perform(new Effect.RollLog(1));
                case 1 -> {
                    log.subList(log.size() - 1 - random.nextInt(40), log.size()).clear();
                    lane.perform(new Effect.Truncate(1, Zxid.of(1, log.size())));
                }
                default -> {
                    lane.close();
                    lane = StorageLane.open(files, options, new RecoveredHistory());
                }
            }
            for (int i = 1; i < log.size(); i += 1 + random.nextInt(8)) {
                requireFound(lane, log.get(i - 1).zxid(), log.get(i));
            }
        }
    }

    private static void requireFound(StorageLane lane, Zxid after, LogEntry next) {
        Effect.ReadLog request = new Effect.ReadLog(1, after, next.zxid(), 0);
        Event.LogRead read = lane.readLog(request);
        for (int step = 0; step < MAX_SEARCH_STEPS && read.progress() == Progress.MORE; step++) {
            read = lane.readLog(request);
        }
        assertThat(read.progress()).as("after %s", after).isEqualTo(Progress.DONE);
        assertThat(read.entries()).map(Histories::markOf).containsExactly(Histories.markOf(next));
    }
}
