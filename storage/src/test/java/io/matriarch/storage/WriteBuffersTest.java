package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.disk.SnapshotPiece;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The buffers of the log and of snapshots are not in the heap ledger, so they must not grow with the data. */
class WriteBuffersTest {
    private static final int DATA_BYTES = 700_000;

    /** Half of a G1 region. A larger array takes whole regions. */
    private static final int MAX_BUFFER_BYTES = 512 << 10;

    private final LargestBuffer files = new LargestBuffer();
    private final StorageLane lane = Histories.open(files);

    /** Records the largest array that is written, except for those of the data itself. Fails after {@code writesLeft} writes. */
    private static final class LargestBuffer extends ForwardingFileSystem {
        private int bytes;
        private int writesLeft = Integer.MAX_VALUE;

        LargestBuffer() {
            super(new MemoryFileSystem());
        }

        @Override
        public WritableFile openForWriting(String path) throws IOException {
            return new ForwardingFile(super.openForWriting(path)) {
                @Override
                public void write(long position, ByteBuffer source) throws IOException {
                    if (writesLeft-- <= 0) {
                        throw new IOException("the process was killed");
                    }
                    boolean isData = Math.abs(source.capacity() - DATA_BYTES) < 1000;
                    bytes = Math.max(bytes, isData ? 0 : source.capacity());
                    super.write(position, source);
                }
            };
        }
    }

    @Test
    void theLogDoesNotCopyLargeRecords() {
        int[] sizes = {10, DATA_BYTES, DATA_BYTES, 100_000, 100_000, 100_000, 10, DATA_BYTES};
        for (int i = 1; i <= sizes.length; i++) {
            lane.perform(Histories.append(i, Histories.entry(new Zxid(i), 1, sizes[i - 1])));
        }
        lane.force();
        lane.close();

        assertThat(files.bytes).isBetween(1, MAX_BUFFER_BYTES - 1);
        assertThat(Histories.open(files).lastLogged()).isEqualTo(new Zxid(sizes.length));
    }

    /** A large record takes three writes: its prefix, its payload and its end mark. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aLargeRecordThatIsInterruptedIsDropped_andTheLogContinues(int completedWrites) {
        lane.perform(Histories.append(1, Histories.entry(new Zxid(1), 1, DATA_BYTES)));
        lane.force();
        files.writesLeft = completedWrites;
        Effect.Append second = Histories.append(2, Histories.entry(new Zxid(2), 1, DATA_BYTES / 4));
        assertThatThrownBy(() -> lane.perform(second)).isInstanceOf(StorageException.class);
        files.writesLeft = Integer.MAX_VALUE;

        StorageLane restarted = Histories.open(files);
        assertThat(restarted.lastLogged()).isEqualTo(new Zxid(1));
        restarted.perform(second);
        restarted.force();
        restarted.close();
        assertThat(Histories.open(files).lastLogged()).isEqualTo(new Zxid(2));
    }

    @Test
    void aSnapshotDoesNotCopyLargeZnodes() {
        Bytes data = Bytes.wrap(new byte[DATA_BYTES]);
        Zxid zxid = new Zxid(5);
        lane.writeSnapshot(new Effect.WriteSnapshot(1, zxid, new SnapshotPiece.Tables(Map.of(), Map.of())));
        for (String path : List.of("", "/a", "/b")) {
            SnapshotPiece piece = new SnapshotPiece.Nodes(List.of(Histories.node(path, data)));
            lane.writeSnapshot(new Effect.WriteSnapshot(1, zxid, piece));
        }
        lane.writeSnapshot(new Effect.WriteSnapshot(1, zxid, SnapshotPiece.End.BARE));
        lane.finishSnapshot(new Effect.FinishSnapshot(1, zxid));

        assertThat(files.bytes).isBetween(1, MAX_BUFFER_BYTES - 1);
    }
}
