package io.matriarch.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** No test connects to a running server, because a connection in TIME_WAIT would also keep its port. */
@EnabledOnOs(OS.LINUX)
@VerifyTier
class PortReservationTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    private Path directory;

    @Test
    void portsOfAServerThatIsDown_stayReserved() throws IOException {
        try (TestEnsemble ensemble = prepare()) {
            TestServer server = ensemble.server(1);
            int port = server.clientPort();
            server.start();
            server.kill();
            assertThat(isFree(port)).isFalse();
            assertThatThrownBy(() -> new Socket(LOOPBACK, port).close()).isInstanceOf(ConnectException.class);
            server.start();
            ensemble.awaitServing(Duration.ofSeconds(30));
            server.stop();
            assertThat(isFree(port)).isFalse();
        }
    }

    /** Uses several ensembles, because another process can take a single port as soon as it is free. */
    @Test
    void closingAnEnsemble_releasesItsPorts() throws IOException {
        int released = 0;
        for (int i = 0; i < 5; i++) {
            int port;
            try (TestEnsemble ensemble = prepare()) {
                port = ensemble.server(1).clientPort();
            }
            released += isFree(port) ? 1 : 0;
        }
        assertThat(released).isPositive();
    }

    @Test
    void testCanListenInPlaceOfAServerThatIsDown() throws IOException {
        try (TestEnsemble ensemble = prepare()) {
            TestServer server = ensemble.server(1);
            server.start();
            server.kill();
            try (ServerSocket replacement = new ServerSocket(server.clientPort(), 1, LOOPBACK);
                    Socket client = new Socket(LOOPBACK, server.clientPort());
                    Socket accepted = replacement.accept()) {
                assertThat(accepted.getPort()).isEqualTo(client.getLocalPort());
            }
        }
    }

    private TestEnsemble prepare() {
        return TestEnsemble.prepare(directory, 1, UnaryOperator.identity(), (sid, event) -> {});
    }

    /** Binds without SO_REUSEADDR, which meets the same conflicts as the kernel's choice of a free port. */
    private static boolean isFree(int port) throws IOException {
        try (Socket probe = new Socket()) {
            probe.bind(new InetSocketAddress(LOOPBACK, port));
            return true;
        } catch (BindException taken) {
            return false;
        }
    }
}
