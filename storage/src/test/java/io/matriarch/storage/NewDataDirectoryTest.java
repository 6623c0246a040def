package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A directory that a tool has written is a complete, durable database (DISK-1). */
class NewDataDirectoryTest {
    @Test
    void aServerRecoversTheSnapshotTheEpochsAndTheIdAfterAPowerLoss() throws IOException {
        MemoryFileSystem files = new MemoryFileSystem();
        EnsembleId id = new EnsembleId(7);

        String snapshot = NewDataDirectory.write(
                files,
                "/new",
                Zxid.of(5, 0),
                id,
                Histories.snapshotOf(List.of("a", "b")).iterator()::next);

        RecoveredHistory found = Histories.recover(
                files.afterPowerLoss(MemoryFileSystem.Loss.ALL, new Random(0)), StorageOptions.in("/new"));
        assertThat(snapshot).isEqualTo("/new/version-2/snapshot.500000000");
        assertThat(found.history()).containsExactly("a", "b");
        assertThat(List.of(found.acceptedEpoch, found.currentEpoch)).containsExactly(5L, 5L);
        assertThat(found.ensemble).isEqualTo(id);
        assertThat(found.isTrusted).isTrue();
    }

    @Test
    void missingDirectoriesAreCreated(@TempDir Path parent) throws IOException {
        String snapshot = NewDataDirectory.write(
                new RealFileSystem(),
                parent.resolve("a/b").toString(),
                Zxid.of(5, 0),
                new EnsembleId(7),
                Histories.snapshotOf(List.of()).iterator()::next);

        assertThat(Path.of(snapshot)).isRegularFile();
    }
}
