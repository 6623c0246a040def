package io.matriarch.testkit.network;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How the two ends of a connection through a relay part. */
@Timeout(30)
@VerifyTier
class RelayedConnectionTest {
    /** Less than the time after which nobody is waited for any more. */
    private static final int MOST_MILLIS = 1_000;

    private static final int MOST_WRITES = 2_000;
    private static final long PAUSE_NANOS = 1_000_000;

    @Test
    @SuppressWarnings("try") // that it closes early is what this is about
    void aSideThatIsGoneAfterItEndedItsOutputLeavesNothingOpen() throws IOException {
        try (Network network = new Network();
                ServerSocket target = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Link link = network.link("link");
            Relay relay = network.relay(link, 0, target::getLocalPort);
            try (Socket near = new Socket(InetAddress.getLoopbackAddress(), relay.port());
                    Socket far = target.accept()) {
                near.shutdownOutput();
                assertThat(far.getInputStream().read()).isEqualTo(-1);

                near.setSoLinger(true, 0);
                near.close();

                // What the far side still writes shows the relay that nobody is there.
                assertThat(isResetWhileWriting(far)).isTrue();
                await().until(() -> link.connections() == 0);
            }
        }
    }

    @Test
    void aCutBreaksConnectionsForWhichNobodyHasComeYet() throws IOException {
        try (Network network = new Network();
                ServerSocket target = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Link link = network.link("link");
            Relay relay = network.relay(link, 0, target::getLocalPort);
            relay.prepare(MOST_MILLIS).toCompletableFuture().join();
            try (Socket far = target.accept()) {
                link.cut();
                far.setSoTimeout(MOST_MILLIS);
                assertThatThrownBy(far.getInputStream()::read)
                        .isInstanceOf(SocketException.class)
                        .hasMessageContaining("reset");
            }
        }
    }

    @Test
    void anAbandonedDialDoesNotPassItsConnectionToTheNextClient() throws IOException {
        try (Network network = new Network();
                ServerSocket target = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Relay relay = network.relay(network.link("link"), 0, target::getLocalPort);
            relay.prepare(MOST_MILLIS).toCompletableFuture().join();
            target.accept().close(); // as a server does when no handshake arrives

            relay.prepare(MOST_MILLIS).toCompletableFuture().join();
            try (Socket far = target.accept();
                    Socket near = new Socket(InetAddress.getLoopbackAddress(), relay.port())) {
                near.getOutputStream().write(7);
                assertThat(far.getInputStream().read()).isEqualTo(7);
            }
        }
    }

    private static boolean isResetWhileWriting(Socket socket) {
        try {
            for (int i = 0; i < MOST_WRITES; i++) {
                socket.getOutputStream().write(i);
                LockSupport.parkNanos(PAUSE_NANOS);
            }
            return false;
        } catch (IOException reset) {
            return true;
        }
    }
}
