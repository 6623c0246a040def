package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.await.Await;
import io.matriarch.harness.client.RawSession;
import io.matriarch.harness.process.ProcessCommand;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.client.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A server whose files are removed or replaced while it runs (DISK-15). */
@Timeout(120)
@VerifyTier
class RemovedFilesTest {
    @TempDir
    Path home;

    private ServerConfig config;

    @BeforeEach
    void configure() throws IOException {
        Files.createDirectory(
                home.resolve("data"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Files.createSymbolicLink(
                Files.createDirectory(home.resolve("log")).resolve("version-2"),
                Files.createDirectory(home.resolve("volume")));
        config = ServerConfig.builder()
                .dataDir(home.resolve("data"))
                .dataLogDir(home.resolve("log"))
                .clientAddress("127.0.0.1", 0)
                .build();
    }

    private static Reply ask(MatriarchServer server, Request request) throws Exception {
        assertThat(server.awaitServing(Duration.ofSeconds(60))).isTrue();
        try (RawSession client = RawSession.open(server.clientPort(), 30_000)) {
            return client.call(request);
        }
    }

    private static void write(MatriarchServer server, String value) throws Exception {
        ask(server, new Request.SetData("/", Bytes.utf8(value), -1));
    }

    private void run(String script) {
        ProcessCommand.shell(script).in(home).run().checked();
    }

    private void assertServes(String value) throws Exception {
        try (MatriarchServer server = MatriarchServer.start(config)) {
            assertThat(ask(server, new Request.GetData("/", false)).body())
                    .isInstanceOfSatisfying(
                            Response.Data.class,
                            reply -> assertThat(reply.data()).isEqualTo(Bytes.utf8(value)));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rm volume/log.*",
                "rm data/version-2/snapshot.*",
                "mv data gone",
                "mv log gone",
                "mv volume gone",
                "for file in volume/log.*; do : > $file; done",
                ": > data/version-2/snapshot.0"
            })
    void aShutdownMakesTheDataDurableAgain(String script) throws Exception {
        try (MatriarchServer server = MatriarchServer.start(config)) {
            write(server, "before");
            run(script);
            write(server, "after");
        }

        assertServes("after");
        assertThat(home.resolve("log/version-2")).isSymbolicLink();
        assertThat(Files.getPosixFilePermissions(home.resolve("data"))).hasSize(3);
    }

    @Test
    void anIdleServerRepairsAndLocksItsDirectoryAgain() throws Exception {
        try (MatriarchServer server = MatriarchServer.start(config)) {
            write(server, "before");
            run("for file in volume/log.*; do : > $file; done; mv data gone");

            String snapshot =
                    "snapshot." + Long.toHexString(server.status().lastLogged().value());
            Await.await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> Files.exists(home.resolve("data/version-2").resolve(snapshot)));
            assertThatThrownBy(() -> DirectoryLocks.take(config.dataDir(), config.dataDir())
                            .close())
                    .hasMessageContaining("another server");
            server.kill();
        }

        assertServes("before");
    }
}
