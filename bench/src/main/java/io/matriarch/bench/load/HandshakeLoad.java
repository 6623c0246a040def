package io.matriarch.bench.load;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;

/**
 * Clients that connect, shake hands with certificates on both sides, ask {@code ruok}, which shows that the server is content too, and
 * go. No handshake makes use of an earlier one.
 */
public final class HandshakeLoad {
    private static final int PATIENCE_MILLIS = 30_000;
    private static final byte[] QUESTION = "ruok".getBytes(StandardCharsets.US_ASCII);

    private final List<InetSocketAddress> servers;
    private final Supplier<SSLContext> contexts;

    /** @param contexts makes a new one each time, which knows of no session before */
    public HandshakeLoad(List<InetSocketAddress> servers, Supplier<SSLContext> contexts) {
        this.servers = List.copyOf(servers);
        this.contexts = contexts;
    }

    /** As {@link LoadClient#run}. */
    public LoadResult run(Duration warmUp, Duration measured) throws IOException {
        return new CycleLoad(servers, this::shake).run(warmUp, measured);
    }

    private void shake(InetSocketAddress server, int number) throws IOException {
        SSLSocketFactory sockets = contexts.get().getSocketFactory();
        try (Socket socket = sockets.createSocket(server.getAddress(), server.getPort())) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            socket.getOutputStream().write(QUESTION);
            if (socket.getInputStream().readNBytes(QUESTION.length).length < QUESTION.length) {
                throw new IOException("no response from " + server);
            }
        }
    }
}
