package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** What a log does so that few of its forces have to record new blocks of the file. */
class BlocksAheadTest {
    private static final int ENTRIES = 100;
    private static final int BODY_BYTES = 1024;

    /** Counts the forces before which some byte of a file was written for the first time; its last byte alone does not count. */
    private static final class Blocks extends ForwardingFileSystem {
        private int forces;
        private int costlyForces;
        private long writtenBytes;

        Blocks() {
            super(new MemoryFileSystem());
        }

        @Override
        public WritableFile openForWriting(String path) throws IOException {
            return new ForwardingFile(super.openForWriting(path)) {
                private long blocksEnd;
                private boolean isCostly;

                @Override
                public void write(long position, ByteBuffer source) throws IOException {
                    if (source.remaining() > 1 && position + source.remaining() > blocksEnd) {
                        blocksEnd = position + source.remaining();
                        isCostly = true;
                    }
                    writtenBytes += source.remaining();
                    super.write(position, source);
                }

                @Override
                public void force() throws IOException {
                    forces++;
                    costlyForces += isCostly ? 1 : 0;
                    isCostly = false;
                    super.force();
                }
            };
        }
    }

    @Test
    void smallGroups_seldomNeedNewBlocks() {
        Blocks blocks = new Blocks();
        StorageOptions options = Histories.options().withPreAllocBytes(1 << 20);
        StorageLane lane = StorageLane.open(blocks, options, new RecoveredHistory());
        for (int i = 1; i <= ENTRIES; i++) {
            lane.perform(Histories.append(i, Histories.entry(Zxid.of(1, i), 1, BODY_BYTES)));
            lane.force();
        }
        lane.close();
        assertThat(blocks.forces).isGreaterThanOrEqualTo(ENTRIES);
        assertThat(blocks.costlyForces).isLessThan(ENTRIES / 10);
    }

    @Test
    @VerifyTier
    void smallGroupsBetweenLargeOnes_writeNoZeros_untilTheLargeOnesEnd() {
        Blocks blocks = new Blocks();
        StorageLane lane =
                StorageLane.open(blocks, Histories.options().withPreAllocBytes(1 << 20), new RecoveredHistory());
        long bodiesBytes = 0;
        for (int i = 1; i <= ENTRIES; i++) {
            int bodyBytes = i % 2 == 1 ? 64 * BODY_BYTES : BODY_BYTES;
            bodiesBytes += bodyBytes;
            lane.perform(Histories.append(i, Histories.entry(Zxid.of(1, i), 1, bodyBytes)));
            lane.force();
        }
        assertThat(blocks.writtenBytes).isLessThan(bodiesBytes * 11 / 10);

        blocks.costlyForces = 0;
        for (int i = ENTRIES + 1; i <= 2 * ENTRIES; i++) {
            lane.perform(Histories.append(i, Histories.entry(Zxid.of(1, i), 1, BODY_BYTES)));
            lane.force();
        }
        lane.close();
        assertThat(blocks.costlyForces).isLessThan(ENTRIES / 5);
    }
}
