package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.RealFileSystem;
import io.matriarch.storage.StorageException;
import io.matriarch.storage.StorageLane;
import io.matriarch.storage.StorageOptions;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.disk.LogFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Spoiled logs and snapshots: a server reads them, or says which file is damaged and does not start. */
@VerifyTier
class GeneratedFilesTest {
    private static final int LOG_BYTES = 1 << 16;

    @TempDir
    Path dir;

    private Path files;

    @BeforeEach
    void writeGoodFiles() throws Exception {
        Path data = dir.resolve("good");
        ServerConfig config = ServerConfig.builder()
                .dataDir(data)
                .clientAddress("127.0.0.1", 0)
                .snapCount(20)
                .preAllocBytes(0)
                .build();
        try (MatriarchServer server = MatriarchServer.start(config)) {
            assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
            try (RawSession client = RawSession.open(server.clientPort(), 10_000)) {
                for (int i = 0; i < 60; i++) {
                    client.call(new Request.Create(
                            OpCode.CREATE, "/" + i, Bytes.utf8("data " + i), Acl.OPEN, i % 2, Request.Create.NO_TTL));
                    client.call(new Request.SetData("/" + i, Bytes.utf8("more " + i), -1));
                }
            }
        }
        files = data.resolve("version-2");
    }

    @Test
    void filesWithChangedBytes() throws Exception {
        InputMutator.tryAll(spoiler -> {
            Path copy = copy();
            Path victim = spoiler.any(list(copy, ""));
            Files.write(victim, spoiler.spoiled(List.of(Files.readAllBytes(victim))));
            open(copy);
        });
    }

    /** Their checksums are right: what is in them is not. */
    @Test
    void logsWithStrangeTransactions() throws Exception {
        InputMutator.tryAll(spoiler -> {
            Path copy = copy();
            Path victim = spoiler.any(list(copy, "log."));
            byte[] log = Files.readAllBytes(victim);
            JuteWriter out = new JuteWriter();
            out.writeRaw(Bytes.wrap(Arrays.copyOf(log, LogFormat.HEADER_BYTES)));
            int at = LogFormat.HEADER_BYTES;
            while (at + LogFormat.RECORD_OVERHEAD_BYTES < log.length && out.length() < LOG_BYTES) {
                int length = java.nio.ByteBuffer.wrap(log).getInt(at + 8);
                if (length <= 0) {
                    break;
                }
                byte[] payload = Arrays.copyOfRange(
                        log, at + LogFormat.RECORD_PREFIX_BYTES, at + LogFormat.RECORD_PREFIX_BYTES + length);
                LogFormat.encodeRecord(
                        out, Bytes.wrap(spoiler.hits(0.1) ? spoiler.spoiled(List.of(payload)) : payload));
                at += LogFormat.RECORD_OVERHEAD_BYTES + length;
            }
            Files.write(victim, out.toBytes().toByteArray());
            open(copy);
        });
    }

    private void open(Path copy) {
        StorageOptions options = StorageOptions.in(copy.getParent().toString()).withPreAllocBytes(0);
        try {
            StorageLane.open(new RealFileSystem(), options, new DatabaseLoader())
                    .close();
        } catch (StorageException refused) {
            assertThat(refused).hasMessageContaining(copy.toString());
        }
    }

    private Path copy() throws IOException {
        Path copy = dir.resolve("copy").resolve("version-2");
        Files.createDirectories(copy);
        for (Path old : list(copy, "")) {
            Files.delete(old);
        }
        for (Path file : list(files, "")) {
            Files.copy(file, copy.resolve(file.getFileName()));
        }
        return copy;
    }

    private static List<Path> list(Path directory, String prefix) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            return all.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .filter(Files::isRegularFile)
                    .sorted()
                    .toList();
        }
    }
}
