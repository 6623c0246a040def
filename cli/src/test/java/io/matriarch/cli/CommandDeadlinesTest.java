package io.matriarch.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.FourLetterWord;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.ReadingSession;
import io.matriarch.admin.http.AdminClient;
import io.matriarch.harness.await.Await;
import io.matriarch.junit.VerifyTier;
import io.matriarch.testkit.TestEnsemble;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each of these waits would outlast the test if it counted only sleeps, or only the time between two bytes. */
@VerifyTier
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CommandDeadlinesTest {
    private final Network network = new Network(null, 300);

    @Test
    void fourLetterWord() throws IOException {
        try (ServerSocket server = trickling("Zookeeper version: ")) {
            assertThatThrownBy(() -> FourLetterWord.send(network, addressOf(server), "srvr"))
                    .isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void session() throws IOException {
        try (ServerSocket server = trickling("\0\1\0\0")) {
            assertThatThrownBy(() -> ReadingSession.open(addressOf(server), network))
                    .hasMessageContaining("timed out");
        }
    }

    @Test
    void adminCommand() throws IOException {
        try (ServerSocket server = trickling("HTTP/1.1 200 OK\r\n\r\n")) {
            AdminClient admin = new AdminClient(URI.create("http://" + addressOf(server)), network);
            assertThatThrownBy(() -> admin.get("leader")).isInstanceOf(SocketTimeoutException.class);
        }
    }

    @Test
    void rollingRestart_countsTheTimeOfItsQueries() throws Exception {
        try (TestEnsemble ensemble = TestEnsemble.start(3)) {
            StringWriter output = new StringWriter() {
                @Override
                public void write(String text, int offset, int length) {
                    super.write(text, offset, length);
                    if (text.startsWith("restarting server")) {
                        ensemble.leader().pause();
                    }
                }
            };
            String command = "ensemble rolling-restart --restart-command true --wait 300ms --timeout 10m --servers ";
            int exitCode = Main.commandLine()
                    .setOut(new PrintWriter(output))
                    .execute((command + ensemble.connectString()).split(" "));
            assertThat(exitCode).isEqualTo(1);
            assertThat(output.toString()).contains("did not rejoin", "does not respond", "aborted");
        }
    }

    private static Address addressOf(ServerSocket server) {
        return new Address("127.0.0.1", server.getLocalPort());
    }

    /** Sends {@code start} to the first client, and then single bytes until the server is closed. */
    private static ServerSocket trickling(String start) throws IOException {
        ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        Thread sender = new Thread(() -> {
            try (Socket client = server.accept()) {
                if (sends(client, start)) {
                    Await.isTrueWithin(
                            Duration.ofMinutes(2),
                            Duration.ofMillis(20),
                            () -> server.isClosed() || !sends(client, "x"));
                }
            } catch (IOException e) {
                // The test has ended.
            }
        });
        sender.setDaemon(true);
        sender.start();
        return server;
    }

    private static boolean sends(Socket client, String text) {
        try {
            client.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
