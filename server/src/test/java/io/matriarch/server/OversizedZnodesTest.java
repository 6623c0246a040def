package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.client.RawSession;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.Request;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@VerifyTier
class OversizedZnodesTest {
    @TempDir
    Path dir;

    @Test
    void aZnodeAboveALoweredLimitIsNamedUntilItShrinks() throws Exception {
        write(50_000);
        assertThat(warnings(50_000)).isEmpty();
        assertThat(warnings(40_000))
                .singleElement()
                .asString()
                .contains(" /, ", "50000 bytes", "jute.maxbuffer=40000", "on this server");

        write(10);
        assertThat(warnings(40_000)).isEmpty();
    }

    private void write(int sizeBytes) throws Exception {
        try (MatriarchServer server = MatriarchServer.start(config(100_000))) {
            assertThat(server.awaitServing(Duration.ofSeconds(30))).isTrue();
            try (RawSession client = RawSession.open(server.clientPort(), 30_000)) {
                client.call(new Request.SetData("/", Bytes.wrap(new byte[sizeBytes]), -1));
            }
        }
    }

    private List<String> warnings(int limitBytes) {
        DryStart start = DryStart.of(config(limitBytes));
        assertThat(start.refusal()).isNull();
        return start.notices().stream()
                .filter(notice -> notice.contains("jute.maxbuffer"))
                .toList();
    }

    private ServerConfig config(int limitBytes) {
        return ServerConfig.builder()
                .dataDir(dir)
                .clientAddress("127.0.0.1", 0)
                .juteMaxBuffer(limitBytes)
                .build();
    }
}
