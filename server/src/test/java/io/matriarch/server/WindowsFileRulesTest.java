package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.ForwardingFileSystem;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the server neither renames, replaces nor deletes a file that it has open, which can fail on Windows. */
@Timeout(60)
@VerifyTier
class WindowsFileRulesTest {
    @TempDir
    Path dir;

    @Test
    void serverClosesFilesBeforeItRenamesOrDeletesThem() throws Exception {
        OpenFileTracker files = new OpenFileTracker();
        ServerConfig config = ServerConfig.builder()
                .dataDir(dir)
                .snapCount(4)
                .clientAddress("127.0.0.1", 0)
                .build();
        for (int start = 0; start < 2; start++) {
            try (MatriarchServer server = MatriarchServer.startOn(files, null, config)) {
                server.awaitServing(Duration.ofSeconds(30));
                try (RawSession client = RawSession.open(server.clientPort(), 30_000)) {
                    for (int i = 0; i < 20; i++) {
                        client.call(new Request.SetData("/", Bytes.utf8("v" + i), -1));
                    }
                }
            }
            assertThat(files.open)
                    .as("open files, which would keep a test from deleting the directory")
                    .isEmpty();
        }
        assertThat(files.renamed).anyMatch(path -> path.contains("snapshot."));
        assertThat(files.violations).isEmpty();
    }

    private static final class OpenFileTracker extends ForwardingFileSystem {
        final List<String> open = new CopyOnWriteArrayList<>();
        final List<String> renamed = new CopyOnWriteArrayList<>();
        final List<String> violations = new CopyOnWriteArrayList<>();

        OpenFileTracker() {
            super(new RealFileSystem());
        }

        @Override
        public ReadableFile openForReading(String path) throws IOException {
            ReadableFile file = super.openForReading(path);
            open.add(path);
            return new ReadableFile() {
                @Override
                public long size() throws IOException {
                    return file.size();
                }

                @Override
                public int read(long position, ByteBuffer target) throws IOException {
                    return file.read(position, target);
                }

                @Override
                public void close() throws IOException {
                    open.remove(path);
                    file.close();
                }
            };
        }

        @Override
        public WritableFile openForWriting(String path) throws IOException {
            WritableFile file = super.openForWriting(path);
            open.add(path);
            return new ForwardingFile(file) {
                @Override
                public void close() throws IOException {
                    open.remove(path);
                    super.close();
                }
            };
        }

        @Override
        public void rename(String from, String to) throws IOException {
            requireClosed(from);
            requireClosed(to);
            renamed.add(to);
            super.rename(from, to);
        }

        @Override
        public void delete(String path) throws IOException {
            requireClosed(path);
            super.delete(path);
        }

        private void requireClosed(String path) {
            if (open.contains(path)) {
                violations.add(path);
            }
        }
    }
}
