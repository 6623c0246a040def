package io.matriarch.admin.http;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.VerifyTier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Slow requests to the probes of the tools. */
@Timeout(60)
@VerifyTier
class HttpEndpointTest {
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    private static Socket send(HttpEndpoint endpoint, String text) throws IOException {
        Socket socket = new Socket(HERE, endpoint.port());
        socket.getOutputStream().write(text.getBytes(US_ASCII));
        return socket;
    }

    private static String response(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), US_ASCII);
    }

    @Test
    void aProbeOvertakesIncompleteRequests() throws IOException {
        List<Socket> slow = new ArrayList<>();
        try (HttpEndpoint endpoint = HttpEndpoint.start(
                new InetSocketAddress(HERE, 0),
                "/",
                (exchange, isBodyWanted) -> exchange.sendResponseHeaders(204, -1))) {
            for (int i = 0; i < ExchangeThreads.MAX_REQUESTS + 10; i++) {
                slow.add(send(endpoint, "GET / HTTP/1.0\r\nX: "));
            }
            try (Socket probe = send(endpoint, "GET / HTTP/1.0\r\n\r\n")) {
                assertThat(response(probe)).startsWith("HTTP/1.1 204");
            }
            // The probe has not waited for the deadline of the others.
            Socket newest = slow.get(slow.size() - 1);
            newest.getOutputStream().write("a\r\n\r\n".getBytes(US_ASCII));
            assertThat(response(newest)).startsWith("HTTP/1.1 204");
        } finally {
            for (Socket socket : slow) {
                socket.close();
            }
        }
    }
}
