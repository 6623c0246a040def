package io.matriarch.backup.agent;

import static io.matriarch.backup.agent.ScriptedHistory.MINUTE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.backup.archive.Archive;
import io.matriarch.backup.archive.BackupManifest;
import io.matriarch.backup.archive.RestorableRange;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The files of a backup under crashes, concurrent copies and retention. {@code -Dmatriarch.seeds=N} runs more seeds. */
class BackupWriterTest {
    @TempDir
    private Path directory;

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("matriarch.seeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void crashAtAnyFileOperation_leavesAValidBackupThatContinues(int seed) throws Exception {
        Random random = new Random(seed);
        ScriptedHistory history = new ScriptedHistory(4, 30);
        Path root = directory.resolve("backup");
        Zxid published = history.stream(root, TestDisk.healthy(), 2, () -> {}).lastZxid();
        for (int round = 0; round < 15; round++) {
            AtomicInteger left = new AtomicInteger(random.nextInt(60));
            TestDisk dying = new TestDisk(needsSpace -> {
                if (left.decrementAndGet() < 0) {
                    throw new IOException("killed");
                }
            });
            assertThatThrownBy(() -> history.stream(root, dying, 100, () -> {})).hasMessageContaining("killed");

            Zxid last = verify(root, history);
            assertThat(last).isGreaterThanOrEqualTo(published);
            published = last;
        }
        history.stream(root, TestDisk.healthy(), 2, () -> {});
        assertThat(verify(root, history)).isEqualTo(history.last());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void copyInAnyOrderAtAnyMoment_isValidAndRecent(int seed) throws Exception {
        Random random = new Random(seed);
        ScriptedHistory history = new ScriptedHistory(12, 20);
        Path root = directory.resolve("backup");
        history.stream(root, TestDisk.healthy(), 2, () -> {});
        List<Copier> copiers = new ArrayList<>();
        TestDisk copied = new TestDisk(needsSpace -> {
            synchronized (copiers) {
                if (random.nextInt(60) == 0) {
                    copiers.add(new Copier(root, directory.resolve("copy" + copiers.size()), random));
                }
                for (Copier copier : copiers) {
                    copier.maybeStep();
                }
            }
        });
        for (int leaders = 0; leaders < 8; leaders++) {
            history.stream(root, copied, 15, () -> {});
            if (random.nextInt(3) == 0) {
                history.next();
            }
        }

        assertThat(copiers).hasSizeGreaterThan(4);
        for (Copier copier : copiers) {
            while (!copier.left.isEmpty()) {
                copier.maybeStep();
            }
            assertThat(verify(copier.to, history)).isGreaterThanOrEqualTo(copier.lastAtStart);
        }
    }

    /** Copies as rsync does: lists a directory when it gets there, and then reads its files, here in random order. */
    private static final class Copier {
        private final Path from;
        private final Path to;
        private final Random random;
        private final Zxid lastAtStart;
        private final List<Path> left = new ArrayList<>();

        Copier(Path from, Path to, Random random) throws IOException {
            this.from = from;
            this.to = to;
            this.random = random;
            lastAtStart = BackupManifest.read(from).lastZxid();
            left.add(from);
        }

        void maybeStep() throws IOException {
            if (left.isEmpty() || random.nextInt(3) > 0) {
                return;
            }
            Path next = left.remove(0);
            Path target = to.resolve(from.relativize(next));
            if (Files.isDirectory(next)) {
                Files.createDirectories(target);
                try (Stream<Path> entries = Files.list(next)) {
                    left.addAll(entries.sorted().toList());
                }
                Collections.shuffle(left, random);
                return;
            }
            try {
                Files.write(target, Files.readAllBytes(next));
            } catch (NoSuchFileException vanished) {
                // rsync reports the file and continues.
            }
        }
    }

    @Test
    void retention_keepsEveryStateOfThePeriodAndBoundsTheFiles() throws Exception {
        ScriptedHistory history = new ScriptedHistory(10, 25);
        Path root = directory.resolve("backup");
        long startMillis = history.nowMillis + MINUTE;
        BackupManifest manifest = history.stream(root, TestDisk.healthy(), 150, () -> {
            try {
                if (!BackupManifest.read(root).snapshots().isEmpty()) {
                    assertThat(Archive.open(root).ranges())
                            .singleElement()
                            .satisfies(range -> assertThat(range.firstMillis())
                                    .isLessThanOrEqualTo(Math.max(startMillis, history.nowMillis - 25 * MINUTE)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });

        assertThat(manifest.snapshots()).hasSizeBetween(3, 4);
        assertThat(root.resolve("version-2").toFile().list((parent, name) -> name.startsWith("snapshot")))
                .hasSizeBetween(9, 11);
        assertThat(root.resolve("version-2").toFile().list((parent, name) -> name.startsWith("complete")))
                .hasSizeLessThan(25);
        long aYearLater = history.nowMillis + 365 * 24 * 60 * MINUTE;
        assertThat(Retention.apply(manifest, aYearLater).snapshots()).isEqualTo(manifest.snapshots());
    }

    /** Without transactions, each run takes the leader's tree, as after a gap. */
    @ParameterizedTest
    @CsvSource({"525600, 3", "-525600, 3", "525600, 0", "-525600, 0"})
    void aWrongClockOnTheBackupHost_expiresNothingEarly_andExpiryResumes(long skewMinutes, int transactions)
            throws Exception {
        ScriptedHistory history = new ScriptedHistory(2, 40);
        Path root = directory.resolve("backup");
        Zxid first = history.stream(root, TestDisk.healthy(), transactions, () -> {})
                .snapshots()
                .get(0)
                .zxid();
        for (int run = 0; run < 30; run++) {
            history.skewMillis = run == 2 || run == 3 ? skewMinutes * MINUTE : 0;
            history.next();
            BackupManifest manifest = history.stream(root, TestDisk.healthy(), transactions, () -> {});
            if (run < 6) {
                assertThat(manifest.snapshots().get(0).zxid()).as("run %d", run).isEqualTo(first);
            }
        }
        assertThat(BackupManifest.read(root).snapshots().get(0).timeMillis())
                .isBetween(history.nowMillis - 50 * MINUTE, history.nowMillis - 40 * MINUTE);
    }

    @Test
    void oneJumpOfAClockThatTheLeaderShares_expiresNothing() throws Exception {
        ScriptedHistory history = new ScriptedHistory(2, 90 * 24 * 60);
        Path root = directory.resolve("backup");
        Zxid first = history.stream(root, TestDisk.healthy(), 10, () -> {})
                .snapshots()
                .get(0)
                .zxid();
        history.nowMillis += 400 * 24 * 60 * MINUTE;

        assertThat(history.stream(root, TestDisk.healthy(), 10, () -> {})
                        .snapshots()
                        .get(0)
                        .zxid())
                .isEqualTo(first);
    }

    @Test
    void transactionsOfALeaderThatWasNeverEstablished_areDiscarded() throws Exception {
        ScriptedHistory history = new ScriptedHistory(100, 100);
        Path root = directory.resolve("backup");
        history.stream(root, TestDisk.healthy(), 2, () -> {});
        var before = TestDisk.contentOf(root);
        try (BackupDirectory opened = BackupDirectory.open(root, TestDisk.healthy(), warning -> {})) {
            BackupCatalog catalog = new BackupCatalog(opened, history.settings, history.listener);
            try (BackupWriter writer = new BackupWriter(opened, catalog, history.settings, history.listener)) {
                writer.append(history.next(), history.nowMillis);
            }
        }
        assertThat(TestDisk.contentOf(root)).isEqualTo(before);
    }

    /** Verifies a backup, compares its newest state with the history, and returns that state's zxid. */
    private static Zxid verify(Path root, ScriptedHistory history) throws Exception {
        Archive archive = Archive.open(root);
        RestorableRange newest = archive.ranges().getLast();
        BackupInspection inspection = new BackupInspection(root, null, history.listener);
        if (BackupManifest.read(root).lastZxid().isAfter(newest.last())) {
            // A copy that read the manifest last can still be restored.
            assertThatThrownBy(inspection::verify)
                    .hasMessageContainingAll("incomplete", newest.last().toString());
        } else {
            inspection.verify();
        }
        assertThat(archive.load(newest.last()).digest()).isEqualTo(history.digests.get(newest.last()));
        return newest.last();
    }
}
