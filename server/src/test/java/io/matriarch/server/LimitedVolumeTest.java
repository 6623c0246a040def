package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.storage.FileSystem;
import io.matriarch.storage.ForwardingFileSystem;
import io.matriarch.storage.RealFileSystem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Servers on volumes that lack optional operations, and in directories that have two names. */
@VerifyTier
class LimitedVolumeTest {
    @TempDir
    private Path home;

    @Test
    void unsupportedOperations_doNotStopTheServer() throws Exception {
        serveTwice(failing("Invalid argument", "No locks available"), home);
    }

    @ParameterizedTest
    @CsvSource({"Input/output error,No locks available", "Invalid argument,Input/output error"})
    void realErrors_stopTheServer(String ofFsync, String ofLock) {
        assertThatThrownBy(() -> serveTwice(failing(ofFsync, ofLock), home))
                .isInstanceOf(ServerStartException.class)
                .hasMessageContaining("Input/output error");
    }

    @ParameterizedTest
    @CsvSource({"log,data", "log/version-2,data/version-2", "data,log"})
    void linkedDirectories_areOneDirectory(String link, String target) throws Exception {
        Files.createDirectories(home.resolve(link).getParent());
        Files.createSymbolicLink(home.resolve(link), home.resolve(target));
        serveTwice(new RealFileSystem(), home.resolve("log"));
    }

    private void serveTwice(FileSystem disk, Path logDir) throws Exception {
        ServerConfig config = ServerConfig.builder()
                .dataDir(home.resolve("data"))
                .clientAddress("127.0.0.1", 0)
                .tickMillis(200)
                .preAllocBytes(0)
                .dataLogDir(logDir)
                .build();
        for (int run = 0; run < 2; run++) {
            try (MatriarchServer server = MatriarchServer.startOn(disk, null, config)) {
                assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
            }
            assertThat(DryStart.of(config).exitCode()).isZero();
        }
    }

    private static FileSystem failing(String ofFsync, String ofLock) {
        return new ForwardingFileSystem(new RealFileSystem()) {
            @Override
            public void forceDirectory(String directory) throws IOException {
                throw new IOException(ofFsync);
            }

            @Override
            public Closeable tryLock(String path) throws IOException {
                throw new IOException(ofLock);
            }
        };
    }
}
