package io.matriarch.harness.load;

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
 * A load of clients that connect with mutual TLS, send {@code ruok} and disconnect. The response proves that the server accepted the
 * handshake. TLS sessions are never resumed.
 */
public final class HandshakeLoad {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final byte[] QUESTION = "ruok".getBytes(StandardCharsets.US_ASCII);

    private final List<InetSocketAddress> servers;
    private final Supplier<SSLContext> contexts;

    /**
     * Creates the load.
     * @param contexts returns a new context on each call, so that no TLS session is resumed
     */
    public HandshakeLoad(List<InetSocketAddress> servers, Supplier<SSLContext> contexts) {
        this.servers = List.copyOf(servers);
        this.contexts = contexts;
    }

    /** Runs the load; see {@link LoadClient#run}. */
    public LoadResult run(Duration warmUp, Duration measured) throws IOException {
        return new CycleLoad(servers, this::shake).run(warmUp, measured);
    }

    private void shake(InetSocketAddress server, int number) throws IOException {
        SSLSocketFactory sockets = contexts.get().getSocketFactory();
        try (Socket socket = sockets.createSocket(server.getAddress(), server.getPort())) {
            socket.setTcpNoDelay(true); // like ZooKeeper's client
            socket.setSoTimeout(TIMEOUT_MILLIS);
            socket.getOutputStream().write(QUESTION);
            if (socket.getInputStream().readNBytes(QUESTION.length).length < QUESTION.length) {
                throw new IOException("no response from " + server);
            }
        }
    }
}
