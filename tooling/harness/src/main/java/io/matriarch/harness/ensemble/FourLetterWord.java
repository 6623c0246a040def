package io.matriarch.harness.ensemble;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Sends a four-letter word to a server (SURFACE-3). */
public final class FourLetterWord {
    private FourLetterWord() {}

    /**
     * Sends the command and returns the complete response.
     * @param bound the timeout for connecting and for each read
     * @throws IOException if the connection fails or times out
     */
    public static String send(InetSocketAddress server, String word, Duration bound) throws IOException {
        int boundMillis = Math.toIntExact(bound.toMillis());
        try (Socket socket = new Socket()) {
            socket.setSoTimeout(boundMillis);
            socket.connect(server, boundMillis);
            socket.getOutputStream().write(word.getBytes(StandardCharsets.US_ASCII));
            socket.getOutputStream().flush();
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
