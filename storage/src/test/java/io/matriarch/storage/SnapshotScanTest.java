package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.putSnapshot;
import static io.matriarch.storage.DataFiles.zxid;
import static io.matriarch.storage.Histories.DIR;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotFormat;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The damage and the extent that a scan reports for a snapshot (DISK-5). */
class SnapshotScanTest {
    private static final int TRAILER_BYTES =
            2 * SnapshotFormat.SEAL_BYTES + SnapshotFormat.DIGEST_BYTES + SnapshotFormat.LAST_ZXID_BYTES;

    private final MemoryFileSystem files = new MemoryFileSystem();
    private final byte[] intact = files.bytes(putSnapshot(files, "1.5"));

    private SnapshotScan scan(String name, byte[] bytes) throws IOException {
        files.put(DIR + "/" + name, bytes);
        return SnapshotScan.read(files, StoredFile.at(DIR + "/" + name), piece -> {});
    }

    @Test
    void aWrongChecksumIsReportedWithItsOffsetEvenWithoutTrailers() throws IOException {
        byte[] bytes = Arrays.copyOf(intact, intact.length - TRAILER_BYTES);
        int seal = bytes.length - SnapshotFormat.SEAL_BYTES;
        bytes[seal] ^= 1;

        SnapshotScan scan = scan("snapshot.1", bytes);

        assertThat(scan.damage()).contains("checksum");
        assertThat(scan.goodBytes()).isEqualTo(seal);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, TRAILER_BYTES + 1})
    void anIncompleteSealIsDamage(int missingBytes) throws IOException {
        assertThat(scan("snapshot.1", Arrays.copyOf(intact, intact.length - missingBytes))
                        .damage())
                .contains("checksum");
    }

    /** The reader works in chunks, whose size is a power of two. */
    @Test
    void theTrailersMayCrossAChunkBoundary() throws IOException {
        String padding = "x".repeat((1 << 17) - intact.length + TRAILER_BYTES);
        String path = DIR + "/snapshot.100000006";
        SnapshotExport.write(
                files, path, zxid("1.6"), Histories.snapshotOf(List.of(padding)).iterator()::next);

        assertThat(SnapshotScan.read(files, StoredFile.at(path), piece -> {}).lastZxid())
                .isEqualTo(zxid("1.6"));
    }

    @Test
    void invalidCompressedDataIsReportedWithItsFormat() throws IOException {
        assertThat(scan("snapshot.1.gz", intact).damage()).contains("gzip");
    }

    @ParameterizedTest
    @CsvSource({", , 5", "0, 4, 5", "7, , 7", ", 7, 7", "7, 6, 7", "6, 7, 7"})
    void aFuzzySnapshotExtendsToTheHighestZxidInItsNameOrTrailers(Long digest, Long last, long end) {
        SnapshotScan scan = new SnapshotScan(
                digest == null ? null : new Zxid(digest), 0, last == null ? null : new Zxid(last), null, 0);

        assertThat(scan.endOf(new Zxid(5))).isEqualTo(new Zxid(end));
    }
}
