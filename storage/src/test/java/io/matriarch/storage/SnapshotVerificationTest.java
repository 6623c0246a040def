package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** ZAB-R16: a received snapshot replaces the history only if a restart can read it. */
class SnapshotVerificationTest {
    private static final Zxid LABEL = Zxid.of(1, 9);
    private static final Effect.InstallSnapshot INSTALL = new Effect.InstallSnapshot(2, 1, LABEL);

    /** Damages one byte of a temporary snapshot before it is read back. */
    private static final class DamagingFileSystem extends ForwardingFileSystem {
        private final MemoryFileSystem files;
        private final int at;
        private int sizeBytes;

        DamagingFileSystem(MemoryFileSystem files, int at) {
            super(files);
            this.files = files;
            this.at = at;
        }

        @Override
        public ReadableFile openForReading(String path) throws IOException {
            if (sizeBytes == 0 && path.contains(DataDirLayout.INCOMING_PREFIX)) {
                byte[] content = files.bytes(path);
                sizeBytes = content.length;
                content[at] ^= 0x10;
                files.put(path, content);
            }
            return super.openForReading(path);
        }
    }

    @Test
    void aDamagedByteLeavesTheOldHistory() {
        // Compat: no checksum covers the path "/" of the last seal.
        for (int at = 0, end = 1; at < end; at++) {
            MemoryFileSystem files = Histories.directoryWith(3);
            DamagingFileSystem damaging = new DamagingFileSystem(files, at);
            StorageLane lane = Histories.open(damaging);
            Histories.writePieces(lane, 1, LABEL, List.of("a"));

            assertRefused(lane, files);
            end = damaging.sizeBytes - 5;
        }
    }

    @Test
    void aZnodeThatIsTooLargeToLoadLeavesTheOldHistory() {
        MemoryFileSystem files = Histories.directoryWith(3);
        StorageLane lane = Histories.open(files);
        Bytes data = Bytes.wrap(new byte[SnapshotReader.MAX_FIELD_BYTES + 1]);
        for (SnapshotPiece piece : List.of(
                new SnapshotPiece.Tables(Map.of(), Map.of()),
                new SnapshotPiece.Nodes(List.of(Histories.node("", data))),
                SnapshotPiece.End.BARE)) {
            lane.writeSnapshot(new Effect.WriteSnapshot(1, LABEL, piece, true));
        }

        assertRefused(lane, files);
    }

    private static void assertRefused(StorageLane lane, MemoryFileSystem files) {
        assertThatThrownBy(() -> lane.perform(INSTALL)).hasStackTraceContaining("failed verification");
        assertThat(Histories.recover(files).zxids()).hasSize(3);
    }
}
