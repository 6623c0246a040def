package io.matriarch.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.Acl;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Callers that close their sending side as soon as they have said all, as {@code nc -N} and Apache's tools do. */
@Timeout(60)
@VerifyTier
class HalfClosedConnectionTest {
    @TempDir
    Path dir;

    private MatriarchServer server;

    @BeforeEach
    void start() throws Exception {
        server = MatriarchServer.start(ServerConfig.builder()
                .dataDir(dir)
                .clientAddress("127.0.0.1", 0)
                .fourLetterWords(List.of("*"))
                .build());
        assertThat(server.awaitServing(Duration.ofSeconds(20))).isTrue();
    }

    @AfterEach
    void stop() throws Exception {
        server.close();
    }

    private Socket connect() throws IOException {
        return new Socket(InetAddress.getLoopbackAddress(), server.clientPort());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "conf", "cons", "crst", "dirs", "dump", "envi", "gtmk", "isro", "jrnl", "lead", "lead 1", "mntr",
                "peer", "ruok", "srst", "srvr", "stat", "wchc", "wchp", "wchs"
            })
    void everyWordIsAnswered(String word) throws Exception {
        // What is computed on another thread comes late only sometimes.
        for (int i = 0; i < 10; i++) {
            try (Socket socket = connect()) {
                socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
                socket.shutdownOutput();
                assertThat(socket.getInputStream().readAllBytes()).isNotEmpty();
            }
        }
    }

    @Test
    void everyRequestSentBeforeIsAnswered() throws Exception {
        try (Socket socket = connect()) {
            RawConnection connection = new RawConnection(socket);
            connection.send(new ConnectRequest(0, 0, 10_000, 0, null, true, false).encode());
            for (int i = 0; i < 20; i++) {
                connection.send(new Request.Create(OpCode.CREATE, "/n" + i, Bytes.EMPTY, Acl.OPEN, 0, 0));
            }
            socket.shutdownOutput();

            connection.read();
            for (int i = 0; i < 20; i++) {
                assertThat(ByteBuffer.wrap(connection.read()).getInt()).isEqualTo(i + 1);
            }
            assertThatThrownBy(connection::read).isInstanceOf(EOFException.class);
        }
    }
}
