package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.putText;
import static io.matriarch.storage.DataFiles.text;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.Histories.DIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.EnsembleId;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Parsing and writing of the epoch files and the ensemble ID (DISK-1.1, ZAB-20). */
class MetadataFilesTest {
    private static final String CURRENT = DIR + "/currentEpoch";

    private final MemoryFileSystem files = new MemoryFileSystem();
    private final DataDirLayout layout = new DataDirLayout(files, MEMBER);
    private final Notices notices = new Notices();

    /** ZooKeeper stores -1 when it has no history. */
    @ParameterizedTest
    @CsvSource({"-2,", "-1, 0", "2147483647, 2147483647", "2147483648,", "x,"})
    void anEpochMustFitIntoAZxid(String stored, Long expected) throws IOException {
        putText(files, CURRENT, stored);

        assertThat(new EpochFile(files, layout, EpochFile.CURRENT).read(notices))
                .isEqualTo(expected == null ? OptionalLong.empty() : OptionalLong.of(expected));
        assertThat(notices.lines()).hasSize(expected == null ? 1 : 0).allMatch(notice -> notice.contains(CURRENT));
    }

    @Test
    void anUnreadableCurrentEpochIsTakenFromItsTemporaryFile() throws IOException {
        putText(files, CURRENT, "");
        putText(files, CURRENT + ".tmp", "7");

        assertThat(new EpochFile(files, layout, EpochFile.CURRENT).read(notices))
                .hasValue(7);
        assertThat(notices.lines()).singleElement().asString().contains(CURRENT + ".tmp");
    }

    @Test
    void aNewDirectoryHasBothEpochFilesBeforeAServerStarts() throws IOException {
        NewDataDirectory.write(
                files,
                "/d",
                zxid("5.0"),
                EnsembleId.NONE,
                Histories.snapshotOf(List.of()).iterator()::next);

        assertThat(text(afterPowerLoss(files), DIR + "/acceptedEpoch")).isEqualTo("5");
        assertThat(text(afterPowerLoss(files), CURRENT)).isEqualTo("5");
    }

    @Test
    void aDamagedEnsembleIdIsReported() throws IOException {
        putText(files, DIR + "/ensembleId", "x");

        assertThat(new EnsembleIdFile(files, layout).read(notices)).isEqualTo(EnsembleId.NONE);
        assertThat(notices.lines()).singleElement().asString().contains(DIR + "/ensembleId");
    }

    @Test
    void storingNoEnsembleIdRemovesThePreviousOne() throws IOException {
        EnsembleIdFile file = new EnsembleIdFile(files, layout);
        file.write(new EnsembleId(7));

        file.write(EnsembleId.NONE);

        assertThat(afterPowerLoss(files).list(DIR)).isEmpty();
    }
}
