package io.matriarch.harness.ensemble;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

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

    /** Returns the values that {@code mntr} reports, by key. The map is empty if the server is not serving. */
    public static Map<String, String> monitor(InetSocketAddress server, Duration bound) throws IOException {
        return send(server, "mntr", bound)
                .lines()
                .map(line -> line.split("\t", 2))
                .filter(parts -> parts.length == 2)
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1], (first, second) -> first));
    }
}
