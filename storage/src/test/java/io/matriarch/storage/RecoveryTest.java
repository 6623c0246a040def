package io.matriarch.storage;

import static io.matriarch.storage.DataFiles.MEMBER;
import static io.matriarch.storage.DataFiles.afterPowerLoss;
import static io.matriarch.storage.DataFiles.directory;
import static io.matriarch.storage.DataFiles.flip;
import static io.matriarch.storage.DataFiles.logPath;
import static io.matriarch.storage.DataFiles.putLogs;
import static io.matriarch.storage.DataFiles.putSnapshot;
import static io.matriarch.storage.DataFiles.putText;
import static io.matriarch.storage.Histories.DIR;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Startup from a directory with volatile, missing or damaged files (DISK-1, DISK-3). */
class RecoveryTest {
    private final MemoryFileSystem files = directory("1.1 1.2");

    /** DISK-R6. */
    @Test
    void filesThatWereOnlyInThePageCacheBecomeDurable() throws IOException {
        putText(files, DIR + "/acceptedEpoch", "5");
        putText(files, DIR + "/currentEpoch", "4");
        List<String> paths =
                List.of(DIR + "/snapshot.0", logPath("1.1"), DIR + "/acceptedEpoch", DIR + "/currentEpoch");
        MemoryFileSystem cached = new MemoryFileSystem();
        for (String path : paths) {
            try (FileSystem.WritableFile file = cached.openForWriting(path)) {
                file.write(0, ByteBuffer.wrap(files.bytes(path)));
            }
        }

        Histories.recover(cached);

        for (String path : paths) {
            assertThat(afterPowerLoss(cached).bytes(path)).as(path).isEqualTo(files.bytes(path));
        }
    }

    @Test
    void theInitializeMarkerDoesNotReturnAfterAPowerLoss() {
        putText(files, "/d/initialize", "");

        Histories.recover(files);

        assertThat(afterPowerLoss(files).exists("/d/initialize")).isFalse();
    }

    @Test
    void theNamesOfDamagedLogsRaiseTheAcceptedEpoch() {
        assertThat(Histories.recover(directory("1.1! 1.2 | 4.1"), MEMBER).acceptedEpoch)
                .isEqualTo(4);
    }

    /** Without the file {@code durable}, the log may be all that a ZooKeeper 3.4 server ever wrote. */
    @ParameterizedTest
    @ValueSource(strings = {"1.1", "1.1!"})
    void aMemberRefusesAZooKeeperLogWithoutASnapshot(String log) {
        putLogs(files, log);
        files.remove(DIR + "/snapshot.0");

        assertThatThrownBy(() -> Histories.recover(files, MEMBER)).hasMessageContaining("snapshot.trust.empty");
    }

    @Test
    void aTrustedLogWithoutASnapshotIsReplayedOntoTheEmptyDatabase() {
        files.remove(DIR + "/snapshot.0");

        assertThat(Histories.recover(files, MEMBER.withTrustInLogWithoutSnapshot(true)).base)
                .isEqualTo(Zxid.ZERO);
    }

    @Test
    void aSkippedSnapshotIsReported() {
        String snapshot = putSnapshot(files, "1.2");
        flip(files, snapshot, 0);

        assertThat(Histories.open(files).notices()).singleElement().asString().contains(snapshot, "magic");
    }

    @Test
    void withoutAnIntactSnapshotTheNewestIsNamedAndTheOthersAreCounted() {
        flip(files, DIR + "/snapshot.0", 0);
        assertThat(Histories.recover(files, MEMBER).damage.description())
                .contains("snapshot.0")
                .doesNotContain("older");

        flip(files, putSnapshot(files, "1.1"), 0);
        flip(files, putSnapshot(files, "1.2"), 0);
        assertThat(Histories.recover(files, MEMBER).damage.description()).contains("snapshot.100000002", "2 older");
    }
}
