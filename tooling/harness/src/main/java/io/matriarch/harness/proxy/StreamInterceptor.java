package io.matriarch.harness.proxy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/**
 * Copies the bytes of one connection through a {@link ClientProxy#raw raw proxy}. Each direction runs on its own thread. When either method returns or
 * throws, the proxy closes the connection on both sides.
 */
public interface StreamInterceptor {
    /** Sets options of the socket to the server before it connects. */
    default void configure(Socket server) throws IOException {}

    /** Copies from the side that opened the connection to the server. */
    default void copyToServer(InputStream client, OutputStream server) throws IOException {
        client.transferTo(server);
    }

    /** Copies from the server to the side that opened the connection. */
    default void copyToClient(InputStream server, OutputStream client) throws IOException, InterruptedException {
        server.transferTo(client);
    }
}
