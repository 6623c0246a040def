package io.matriarch.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.Effect;
import io.matriarch.wire.Zxid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Whichever write or force fails, the operator is told its file, and is not sent to the other disk. */
class PathReportingFileSystemTest {
    /** Fails once as the system does, without a word of where. */
    private static final class FailingDisk extends ForwardingFileSystem {
        private final List<String> touched = new ArrayList<>();
        private final int failing;

        FailingDisk(int failing) {
            super(Histories.directoryWith(0));
            this.failing = failing;
        }

        private void touch(String path) throws IOException {
            touched.add(path);
            if (touched.size() - 1 == failing) {
                throw new IOException("Input/output error");
            }
        }

        @Override
        public void forceDirectory(String directory) throws IOException {
            touch(directory);
            super.forceDirectory(directory);
        }

        @Override
        public WritableFile openForWriting(String path) throws IOException {
            return new ForwardingFile(super.openForWriting(path)) {
                @Override
                public void write(long position, ByteBuffer source) throws IOException {
                    touch(path);
                    super.write(position, source);
                }

                @Override
                public void force() throws IOException {
                    touch(path);
                    super.force();
                }
            };
        }
    }

    @Test
    void everyFailure_namesItsFile() {
        FailingDisk sound = new FailingDisk(-1);
        logAndSnapshot(sound);
        assertThat(sound.touched).contains(Histories.DIR + "/contiguous.tmp", Histories.LOG_DIR + "/log.100000001");

        for (int i = 0; i < sound.touched.size(); i++) {
            FailingDisk disk = new FailingDisk(i);
            String path = sound.touched.get(i);
            assertThatThrownBy(() -> logAndSnapshot(disk))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining(path + ": Input/output error")
                    .hasMessageNotContaining(path.startsWith(Histories.DIR) ? Histories.LOG_DIR : Histories.DIR);
        }
    }

    private static void logAndSnapshot(FileSystem files) {
        Zxid last = Zxid.of(1, 2);
        StorageLane lane = Histories.open(files);
        Histories.appendRange(lane, Zxid.of(1, 1).value(), last.value());
        Histories.writePieces(lane, 1, last, List.of());
        lane.finishSnapshot(new Effect.FinishSnapshot(1, last));
    }
}
