package io.matriarch.supervisor.sidecar;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A service's end of one request to a sidecar. It sends heartbeats only while a test waits for a line. */
final class StreamClient implements AutoCloseable {
    private final Socket socket;
    private final BufferedReader lines;
    private final boolean hasHeartbeats;

    /** The status line of the response. */
    final String status;

    /** The highest {@code validUntil} so far. */
    long validUntil = Long.MIN_VALUE;

    StreamClient(SidecarServer server, String head) throws IOException {
        socket = new Socket(
                InetAddress.getLoopbackAddress(),
                Integer.parseInt(server.address().replaceAll(".*:", "")));
        socket.setSoTimeout(30_000);
        lines = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        hasHeartbeats = head.startsWith("POST");
        write(head + "\r\n\r\n");
        status = lines.readLine();
    }

    static StreamClient post(SidecarServer server, String target) throws IOException {
        return new StreamClient(
                server, "POST " + target + "&clock=" + clock() + " HTTP/1.1\r\nTransfer-Encoding: chunked");
    }

    static long clock() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    /** Returns the next line, or null at the end of the stream. Sends no heartbeat. */
    JsonNode next() throws IOException {
        String line = lines.readLine();
        while (line != null && !line.startsWith("{")) {
            line = lines.readLine();
        }
        JsonNode update = line == null ? null : new ObjectMapper().readTree(line);
        validUntil = update == null
                ? validUntil
                : Math.max(validUntil, update.path("validUntil").asLong(validUntil));
        return update;
    }

    JsonNode await(String state) throws IOException {
        for (JsonNode update = next(); update != null; update = next()) {
            if (update.get("state").asString().equals(state)) {
                return update;
            } else if (hasHeartbeats) {
                heartbeat(Long.toString(clock()));
            }
        }
        throw new AssertionError("the stream ended before the state " + state);
    }

    void heartbeat(String reading) throws IOException {
        write(Integer.toHexString(reading.length() + 1) + "\r\n" + reading + "\n\r\n");
    }

    private void write(String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
