package io.matriarch.server.http;

import static io.matriarch.harness.await.Await.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.matriarch.harness.ensemble.Background;
import io.matriarch.junit.VerifyTier;
import io.matriarch.server.link.Gate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** Requests, good and bad, over real sockets (RFC 9112). */
@Timeout(30)
@VerifyTier
class HttpServerTest {
    private static final String HOST = "127.0.0.1";
    private static final InetAddress HERE = InetAddress.getLoopbackAddress();

    private final HttpServer server = new HttpServer("test-http");
    private final CompletableFuture<HttpAnswer> late = new CompletableFuture<>();
    private final int port = server.listen(new HttpPort("test port", HOST, 0), this::answer)
            .join()
            .getPort();

    private CompletableFuture<HttpAnswer> answer(HttpRequest request) {
        return switch (request.path()) {
            case "/late" -> late;
            case "/defect", "/defect\nFORGED" -> throw new IllegalStateException("planted");
            case "/echo" -> request.readBody(10).thenApply(body -> HttpAnswer.text(200, "got " + body.asUtf8()));
            case "/upload" -> request.readBody(9000).thenApply(body -> HttpAnswer.text(200, "uploaded"));
            case "/live" ->
                done(HttpAnswer.ofStream("text/plain", stream -> {
                    stream.send("one ");
                    stream.send("two");
                    stream.end();
                }));
            case "/large" -> done(HttpAnswer.text(200, "x".repeat(20_000_000)));
            default ->
                done(HttpAnswer.text(
                                200,
                                request.method() + " " + request.path() + " " + request.parameter("a") + " "
                                        + request.header("x-some"))
                        .with("X-More", "more"));
        };
    }

    private static CompletableFuture<HttpAnswer> done(HttpAnswer answer) {
        return CompletableFuture.completedFuture(answer);
    }

    @AfterEach
    void close() {
        server.close();
        server.awaitEnd();
    }

    /** Everything that comes back until the other side closes. */
    private String raw(String text) throws IOException {
        try (Socket socket = new Socket(HERE, port)) {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private HttpResponse<String> get(String target) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(
                        java.net.http.HttpRequest.newBuilder(URI.create("http://" + HOST + ":" + port + target))
                                .header("X-Some", "thing")
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
    }

    @Test
    void anAnswerHasItsStatusHeadersAndBody() throws Exception {
        HttpResponse<String> response = get("/some%20path?a=b%26c&a=d");
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("GET /some path b&c thing");
        assertThat(response.headers().firstValue("x-more")).contains("more");
    }

    @Test
    void requestsOfOneConnectionAreAnsweredInTheirOrder() throws Exception {
        CompletableFuture<String> all = Background.supply(() -> {
            try {
                return raw("GET /late HTTP/1.1\r\nHost: x\r\n\r\n" + "GET /next HTTP/1.1\r\nHost: x\r\n\r\n"
                        + "HEAD /head HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n");
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        });
        assertThat(get("/other").statusCode()).isEqualTo(200);
        late.complete(HttpAnswer.text(200, "the late one"));
        assertThat(all.join()).containsSubsequence("the late one", "GET /next", "content-length: 20", "\r\n\r\n");
        assertThat(all.join()).doesNotContain("HEAD /head");
    }

    @Test
    void badRequestsAreToldWhy() throws Exception {
        assertThat(raw("nonsense\r\n\r\n")).startsWith("HTTP/1.1 400 ");
        assertThat(raw("GET /" + "x".repeat(3900) + " HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 200 ");
        assertThat(raw("GET /" + "x".repeat(5000) + " HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 414 ");
        assertThat(raw("GET / HTTP/1.1\r\nX: " + "x".repeat(2_000_000) + "\r\n\r\n"))
                .startsWith("HTTP/1.1 431 ");
        assertThat(raw("GET /%zz HTTP/1.1\r\n\r\n")).startsWith("HTTP/1.1 400 ");
    }

    @Test
    void aDefectIsAnAnswerToo() throws Exception {
        assertThat(get("/defect").statusCode()).isEqualTo(500);
        assertThat(get("/after").statusCode()).isEqualTo(200);
    }

    @Test
    void aPathCannotInjectALogLine() throws Exception {
        Logger logger = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        List<String> messages = new CopyOnWriteArrayList<>();
        AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
            @Override
            protected void append(ILoggingEvent event) {
                messages.add(event.getFormattedMessage());
            }
        };
        appender.start();
        logger.addAppender(appender);
        try {
            assertThat(get("/defect%0AFORGED").statusCode()).isEqualTo(500);
        } finally {
            logger.detachAppender(appender);
        }
        assertThat(messages).anyMatch(message -> message.contains("/defect\\nFORGED"));
    }

    @Test
    void aBodyThatNobodyReadsDoesNotHideTheAnswer() throws Exception {
        assertThat(raw("POST / HTTP/1.1\r\nContent-Length: 3000000\r\n\r\n" + "x".repeat(3_000_000)))
                .startsWith("HTTP/1.1 200 ")
                .endsWith("POST / null null");
    }

    @Test
    void aThousandConnectionsAndSlowReadersKeepNobodyOut() throws Exception {
        List<Socket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < 1000; i++) {
                Socket socket = new Socket(HERE, port);
                sockets.add(socket);
                if (i % 100 == 0) {
                    socket.getOutputStream().write("GET /large HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                } else {
                    socket.getOutputStream().write("GET /la".getBytes(StandardCharsets.US_ASCII));
                }
            }
            assertThat(get("/health").statusCode()).isEqualTo(200);
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
        }
    }

    @Test
    void aSilentConnectionIsClosedAndOneThatWaitsForItsAnswerIsNot() throws Exception {
        InetSocketAddress impatient = server.listen(new HttpPort("test port", HOST, 0, 50, Gate.OPEN), this::answer)
                .join();
        try (Socket silent = new Socket(HERE, impatient.getPort());
                Socket waiting = new Socket(HERE, impatient.getPort())) {
            waiting.getOutputStream()
                    .write("GET /late HTTP/1.1\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            assertThat(silent.getInputStream().read()).isEqualTo(-1);
            late.complete(HttpAnswer.text(200, "late"));
            assertThat(new String(waiting.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .endsWith("late");
        }
    }

    /** Each byte resets the idle timeout, but not the deadline. */
    @ParameterizedTest
    @ValueSource(strings = {"GET / HTTP/1.1\r\nX: ", "POST /upload HTTP/1.1\r\nContent-Length: 9000\r\n\r\n"})
    void aRequestThatTricklesIsClosed(String start) throws Exception {
        int strict = server.listen(new HttpPort("test port", HOST, 0, 500, Gate.OPEN), this::answer)
                .join()
                .getPort();
        try (Socket socket = new Socket(HERE, strict)) {
            socket.setSoTimeout(20);
            socket.getOutputStream().write(start.getBytes(StandardCharsets.US_ASCII));
            await().atMost(Duration.ofSeconds(20)).until(() -> isClosedAfterAnotherByte(socket));
        }
    }

    private static boolean isClosedAfterAnotherByte(Socket socket) {
        try {
            socket.getOutputStream().write('a');
            return socket.getInputStream().read() < 0;
        } catch (SocketTimeoutException open) {
            return false;
        } catch (IOException reset) {
            return true;
        }
    }

    @Test
    void aPortThatIsTakenIsSaid() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            assertThatThrownBy(() -> server.listen(
                                    new HttpPort("test port", "0.0.0.0", taken.getLocalPort()), this::answer)
                            .join())
                    .hasCauseInstanceOf(HttpPortException.class)
                    .hasMessageContaining("cannot listen on test port 0.0.0.0:" + taken.getLocalPort() + ": ");
        }
        assertThatThrownBy(() -> server.listen(new HttpPort("test port", "no.such.host.invalid", 0), this::answer)
                        .join())
                .hasMessageContaining("no.such.host.invalid:0: the host is not known");
    }

    @Test
    void aBodyIsReadUpToItsBound() throws Exception {
        String head = "POST /echo HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: ";
        assertThat(raw(head + "10\r\n\r\n0123456789"))
                .startsWith("HTTP/1.1 200")
                .endsWith("got 0123456789");
        assertThat(raw(head + "11\r\n\r\n0123456789a")).startsWith("HTTP/1.1 500");
    }

    @Test
    void aRequestWithoutABodyCanBeAskedForIt_andAnotherFollowsOnTheConnection() throws Exception {
        String first = "POST /echo HTTP/1.1\r\nHost: x\r\n\r\n";
        assertThat(raw(first + "GET /next HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
                .contains("got ")
                .endsWith("GET /next null null");
    }

    @Test
    void anAnswerMayGoOnUntilItsSourceEndsIt() throws Exception {
        assertThat(get("/live").body()).isEqualTo("one two");
    }
}
