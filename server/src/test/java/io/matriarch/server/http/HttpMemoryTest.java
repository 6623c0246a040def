package io.matriarch.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.harness.ensemble.Background;
import io.matriarch.junit.VerifyTier;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks the limits on the memory of all requests and responses together, over real sockets. */
@Timeout(60)
@VerifyTier
class HttpMemoryTest {
    private static final int MAX_BODY_BYTES = 100_000;
    private static final int LARGE_BYTES = 20_000_000;

    private final HttpServer server = new HttpServer("test-http", 3 * MAX_BODY_BYTES, LARGE_BYTES / 10);
    private final int port = server.listen(new HttpPort("test port", "127.0.0.1", 0), this::answer)
            .join()
            .getPort();
    private final List<Socket> sockets = new ArrayList<>();
    private final BlockingQueue<HttpStream> streams = new LinkedBlockingQueue<>();
    private final BlockingQueue<Throwable> failedBodies = new LinkedBlockingQueue<>();

    private CompletableFuture<HttpAnswer> answer(HttpRequest request) {
        return switch (request.path()) {
            case "/body" ->
                request.readBody(MAX_BODY_BYTES, 2).handle((body, failure) -> {
                    if (failure == null) {
                        return HttpAnswer.text(200, "");
                    }
                    Throwable cause = failure.getCause() == null ? failure : failure.getCause();
                    failedBodies.add(cause);
                    return HttpAnswer.text(cause instanceof OverloadedException ? 503 : 413, "");
                });
            case "/large" -> CompletableFuture.completedFuture(HttpAnswer.text(200, "x".repeat(LARGE_BYTES)));
            case "/stream" -> CompletableFuture.completedFuture(HttpAnswer.ofStream("text/plain", streams::add));
            default -> Background.supply(() -> HttpAnswer.text(200, ""));
        };
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        server.close();
        server.awaitEnd();
    }

    private Socket send(String text) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4096);
        socket.setSoTimeout(20_000);
        socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private Socket announce(long bodyBytes) throws IOException {
        return send("PUT /body HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: " + bodyBytes + "\r\n\r\n");
    }

    /** Reads the head of the next response. */
    private static int status(Socket socket) throws IOException {
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            int next = socket.getInputStream().read();
            if (next < 0) {
                return -1;
            }
            head.append((char) next);
        }
        return Integer.parseInt(head.substring(9, 12));
    }

    @Test
    void anOversizedBodyIsRejectedBeforeItIsSent() throws IOException {
        assertThat(status(announce(MAX_BODY_BYTES + 1))).isEqualTo(413);
        assertThat(status(announce(1L << 40))).isEqualTo(413);
    }

    @Test
    void bodiesShareOneBudget_whichAResponseFrees() throws IOException {
        Socket first = announce(MAX_BODY_BYTES);
        assertThat(status(first)).isEqualTo(100);
        assertThat(status(announce(MAX_BODY_BYTES))).isEqualTo(503);
        assertThat(status(announce(1000))).as("a small body").isEqualTo(100);
        String chunks = ("3e8\r\n" + "x".repeat(1000) + "\r\n").repeat(90) + "0\r\n\r\n";
        String chunked = "PUT /body HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n" + chunks;
        assertThat(status(send(chunked))).isEqualTo(503);
        first.getOutputStream().write(new byte[MAX_BODY_BYTES]);
        assertThat(status(first)).isEqualTo(200);
        assertThat(status(send(chunked))).isEqualTo(200);
    }

    @Test
    void anInterruptedUploadFreesItsShare() throws Exception {
        for (int i = 0; i < 10; i++) {
            Socket socket = announce(MAX_BODY_BYTES);
            assertThat(status(socket)).isEqualTo(100);
            socket.close();
            assertThat(failedBodies.take()).isInstanceOf(IOException.class);
        }
    }

    @Test
    void aClientThatDoesNotReadIsDisconnectedWhenOthersNeedTheMemory() throws IOException {
        Socket stalled = send("POST /large HTTP/1.1\r\nConnection: close\r\n\r\n");
        assertThat(status(stalled)).isEqualTo(200);
        Socket next = send("POST /large HTTP/1.1\r\nConnection: close\r\n\r\n");
        assertThat(status(next)).isEqualTo(200);
        assertThat(status(send("GET /probe HTTP/1.1\r\n\r\n"))).isEqualTo(200);
        assertThat(stalled.getInputStream().transferTo(OutputStream.nullOutputStream()))
                .isLessThan(LARGE_BYTES);
        assertThat(next.getInputStream().transferTo(OutputStream.nullOutputStream()))
                .isEqualTo(LARGE_BYTES);
    }

    @Test
    void streamsShareTheBudgetOfResponses() throws Exception {
        Socket stalled = send("GET /stream HTTP/1.1\r\n\r\n");
        HttpStream first = streams.take();
        send("GET /stream HTTP/1.1\r\n\r\n");
        assertThat(first.send("x".repeat(LARGE_BYTES))).isTrue();
        assertThat(streams.take().send("x".repeat(LARGE_BYTES))).isTrue();
        assertThat(stalled.getInputStream().transferTo(OutputStream.nullOutputStream()))
                .isLessThan(LARGE_BYTES);
    }

    @Test
    void theNumberOfHeadersIsLimited() throws IOException {
        assertThat(status(send("GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(128) + "\r\n")))
                .isEqualTo(200);
        assertThat(status(send("GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(129) + "\r\n")))
                .isEqualTo(431);
    }

    @Test
    void aHundredPipelinedRequestsAreServed() throws IOException {
        Socket socket = send("GET / HTTP/1.1\r\nHost: x\r\n\r\n".repeat(100));
        for (int i = 0; i < 100; i++) {
            assertThat(status(socket)).isEqualTo(200);
        }
    }

    @Test
    void theQueueOfPipelinedRequestsIsBounded() {
        InboundQueue queue = new InboundQueue();
        for (int i = 0; i < 10_000; i++) {
            queue.add(new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/"));
        }
        int kept = 0;
        for (; !queue.isEmpty(); kept++) {
            queue.remove();
        }
        assertThat(kept).isBetween(100, 200);
        assertThat(queue.hasOverflowed()).isTrue();
    }
}
