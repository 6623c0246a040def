package io.matriarch.console;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.http.LocalUsers;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.http.HttpAnswer;
import io.matriarch.server.http.HttpPort;
import io.matriarch.server.http.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.Set;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only the console's own user needs no password, and not on behalf of a web page. */
@EnabledOnOs(OS.LINUX)
@Timeout(30)
@VerifyTier
class RequestFilterTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | localhost       | Accept: */*                    | 200
            true  | rebound.example | Accept: */*                    | 401
            true  | localhost       | Origin: http://other.example   | 403
            false | localhost       | Accept: */*                    | 401
            false | localhost       | Authorization: Basic OnNlY3JldA== | 200
            """)
    void identifiesTheCaller(boolean isOwner, String host, String header, int status) throws IOException {
        RequestFilter filter =
                new RequestFilter(false, "secret", LocalUsers.only(isOwner ? LocalUsers.owners() : Set.of()));
        HttpServer http = new HttpServer("test-http");
        int port = http.listen(
                        new HttpPort("test port", "127.0.0.1", 0),
                        request -> filter.check(request).thenApply(refusal -> refusal.orElse(HttpAnswer.text(200, ""))))
                .join()
                .getPort();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String head = "GET / HTTP/1.0\r\nHost: " + host + "\r\n" + header + "\r\n\r\n";
            socket.getOutputStream().write(head.getBytes(US_ASCII));
            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .startsWith("HTTP/1.1 " + status);
        } finally {
            http.close();
            http.awaitEnd();
        }
    }
}
