package io.matriarch.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.tree.RestoredTree;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Arrays;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ArchiveTest {
    @TempDir
    private Path directory;

    private WrittenHistory history;

    @BeforeEach
    void start() throws IOException {
        history = new WrittenHistory(directory);
        history.snapshot();
    }

    private static Moment second(long second) {
        return new Moment.AtTime(Instant.ofEpochMilli(WrittenHistory.START_MILLIS + second * 1000)
                .atZone(ZoneOffset.UTC));
    }

    private RestorePoint resolve(Moment moment, boolean isIncluded) throws IOException {
        return Archive.open(directory).resolve(moment, isIncluded);
    }

    @Test
    void atIncludesAndBeforeExcludes_alsoAcrossEpochs() throws IOException {
        Zxid first = history.atSecond(10).create("/a", "");
        Zxid second = history.epoch(3).atSecond(20).create("/b", "");
        history.atSecond(100).create("/c", "");
        history.roll();

        assertThat(resolve(second(20), true).zxid()).isEqualTo(second);
        assertThat(resolve(second(20), false).zxid()).isEqualTo(first);
        assertThat(resolve(new Moment.AtZxid(second), false).zxid()).isEqualTo(first);
        assertThat(resolve(new Moment.AtZxid(Zxid.of(3, 0)), true).zxid()).isEqualTo(first);
        assertThat(resolve(second(20), true).warnings()).isEmpty();
        assertThat(resolve(second(20), true).mayBeUncommitted()).isFalse();
        assertThat(resolve(new Moment.Latest(), true).mayBeUncommitted()).isTrue();
        assertThatThrownBy(() -> resolve(new Moment.AtZxid(Zxid.of(1, 7)), true))
                .hasMessageContainingAll("0x100000007", first.toString(), second.toString());
        assertThatThrownBy(() -> resolve(new Moment.AtZxid(Zxid.of(1, 2)), false))
                .hasMessageContaining("0x100000002");
        assertThatThrownBy(() -> resolve(second(5), true)).isInstanceOf(ArchiveException.class);
    }

    @Test
    void clockThatGoesBackward_resolvesToTheEarlierStateWithAWarning() throws IOException {
        Zxid earlier = history.atSecond(10).create("/a", "");
        history.atSecond(30).delete("/a");
        Zxid later = history.epoch(2).atSecond(15).create("/b", "");
        history.roll();

        RestorePoint point = resolve(second(20), true);
        assertThat(point.zxid()).isEqualTo(earlier);
        assertThat(point.warnings()).singleElement().asString().contains(later.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"inside an epoch", "at the end of an epoch", "before an epoch's label", "restore"})
    void missingLog_splitsTheRanges(String where) throws IOException {
        Zxid kept = history.atSecond(10).create("/a", "");
        history.roll();
        history.atSecond(20).create("/b", "");
        Files.delete(history.roll());
        switch (where) {
            case "before an epoch's label" -> history.epoch(2);
            case "restore" -> RestoredTree.mark(history.tree, Zxid.ofRestored(1), 0);
            default -> {}
        }
        history.snapshot();
        if (!where.equals("inside an epoch")) {
            history.epoch(2);
        }
        Zxid after = history.atSecond(30).create("/c", "");
        history.roll();

        Archive archive = Archive.open(directory);
        assertThat(archive.ranges()).extracting(RestorableRange::last).containsExactly(kept, after);
        assertThat(archive.load(after).digest()).isEqualTo(history.tree.digest());
        assertThatThrownBy(() -> archive.resolve(second(25), true))
                .hasMessageContainingAll(kept.toString(), after.toString());
    }

    @Test
    void snapshotAtTheStartOfAnEpoch_doesNotSplitACompleteLog() throws IOException {
        history.create("/a", "");
        history.roll();
        history.epoch(2).snapshot();
        Zxid last = history.create("/b", "");
        history.roll();

        assertThat(Archive.open(directory).ranges())
                .extracting(RestorableRange::last)
                .containsExactly(last);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void damagedOrForeignSnapshot_fallsBackToAnOlderOne(boolean isForeign, @TempDir Path elsewhere) throws IOException {
        Zxid zxid = history.create("/a", "local");
        history.roll();
        Path snapshot = history.snapshot();
        WrittenHistory other = new WrittenHistory(elsewhere);
        other.create("/a", "foreign");
        Files.write(
                snapshot,
                isForeign ? Files.readAllBytes(other.snapshot()) : Arrays.copyOf(Files.readAllBytes(snapshot), 100));

        assertThat(Archive.open(directory).load(zxid).find("/a").data().asUtf8())
                .isEqualTo("local");
        Files.delete(directory.resolve("version-2/snapshot.0"));
        assertThatThrownBy(() -> Archive.open(directory).load(zxid))
                .isInstanceOf(ArchiveException.class)
                .hasMessageContaining(snapshot.toString());
    }

    @Test
    void damagedRecord_endsTheRange_andLatestIsRejected() throws IOException {
        Zxid intact = history.create("/a", "");
        history.create("/b", "x".repeat(300));
        history.create("/c", "");
        Path log = history.roll();
        byte[] bytes = Files.readAllBytes(log);
        bytes[bytes.length / 2] ^= 1;
        Files.write(log, bytes);

        assertThat(resolve(new Moment.AtZxid(intact), true).zxid()).isEqualTo(intact);
        assertThatThrownBy(() -> resolve(new Moment.Latest(), true))
                .hasMessageContainingAll(log.toString(), intact.toString());
    }

    @Test
    void fuzzySnapshot_isRestorableOnlyFromItsEnd() throws IOException {
        Zxid label = history.create("/a", "");
        Zxid end = history.create("/b", "");
        Zxid last = history.create("/c", "");
        history.roll();
        WrittenHistory partial = new WrittenHistory(directory);
        partial.create("/a", "");
        partial.create("/b", "");
        Files.move(partial.snapshot(), directory.resolve("version-2/snapshot.100000001"));

        assertThat(Archive.open(directory).load(label).find("/b")).isNull();
        Files.delete(directory.resolve("version-2/snapshot.0"));
        assertThat(Archive.open(directory).ranges())
                .extracting(RestorableRange::first)
                .containsExactly(end);
        assertThat(Archive.open(directory).load(last).digest()).isEqualTo(history.tree.digest());
    }

    @Test
    void wrongDigestsAfterAMatch_areAHint() throws IOException {
        history.create("/a", "");
        history.create("/b", "");
        Zxid last = history.withDigestError(1).create("/c", "");
        history.roll();

        assertThat(Archive.open(directory).load(last).digest()).isEqualTo(history.tree.digest());
    }

    @Test
    void wrongDigestsAroundTheOnlySnapshot_needALaterMatch() throws IOException {
        Zxid first = history.withDigestError(1).create("/a", "");
        history.snapshot();
        history.create("/b", "");
        Zxid wrong = history.create("/c", "");
        history.roll();
        Files.delete(directory.resolve("version-2/snapshot.0"));
        assertThatThrownBy(() -> Archive.open(directory).load(wrong)).hasMessageContaining("digest");

        history.withDigestError(0).create("/d", "");
        history.roll();
        assertThat(Archive.open(directory).load(wrong).find("/d")).isNull();
        assertThat(Archive.open(directory).load(first).find("/b")).isNull();
    }

    @Test
    void separateLogDirectory_isFoundThroughTheOptionOrTheConfiguration(@TempDir Path logs) throws IOException {
        Zxid last = history.create("/a", "");
        Path log = history.roll();
        Files.move(log, Files.createDirectory(logs.resolve("version-2")).resolve(log.getFileName()));
        Path zooCfg = Files.writeString(
                logs.resolve("zoo.cfg"), "dataDir=" + directory + "\ndataLogDir=" + logs + "\nclientPort=2181\n");

        assertThat(Archive.open(directory, logs).load(last).find("/a")).isNotNull();
        assertThat(Archive.open(zooCfg).load(last).find("/a")).isNotNull();
        assertThatThrownBy(() -> Archive.open(logs)).hasMessageContainingAll(logs.toString(), "zoo.cfg");
        assertThatThrownBy(() -> resolve(new Moment.AtZxid(last), true)).hasMessageContaining("dataLogDir");
        assertThat(resolve(new Moment.Latest(), true).warnings())
                .singleElement()
                .asString()
                .contains("dataLogDir");
    }
}
