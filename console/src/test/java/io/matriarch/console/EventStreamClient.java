package io.matriarch.console;

import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A test client for server-sent events. */
final class EventStreamClient implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader in;

    EventStreamClient(int port, String target, @Nullable String lastId) throws IOException {
        this("/api/v1/" + target, lastId == null ? "" : "Last-Event-ID: " + lastId + "\r\n", port);
    }

    /** @param headers each with its end of line */
    EventStreamClient(String path, String headers, int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(20_000);
        String head = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n";
        socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
        in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    /** The next event with all its lines; comments and what belongs to HTTP are left out. */
    String next() throws IOException {
        StringBuilder event = new StringBuilder();
        // Keep-alive comments would otherwise let a test wait forever for an event that does not come.
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(socket.getSoTimeout());
        while (System.nanoTime() - deadlineNanos < 0) {
            String line = in.readLine();
            if (line != null && line.isEmpty()) {
                event.setLength(0); // one that only has an id, or the end of a chunk
            } else if (line == null) {
                throw new EOFException("the stream has ended");
            } else if (line.startsWith("id: ") || line.startsWith("event: ")) {
                event.append(line).append('\n');
            } else if (line.startsWith("data: ")) {
                return event.append(line).toString();
            }
        }
        throw new SocketTimeoutException("no event came");
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
