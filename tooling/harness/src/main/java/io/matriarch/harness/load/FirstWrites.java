package io.matriarch.harness.load;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the latency of sequential writes by a single client on freshly started servers. Most applications send few requests to a
 * coordination service, so its code is usually this cold when they need it.
 */
public final class FirstWrites {
    private static final int SESSION_MILLIS = 20_000;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final String PATH = "/first-writes";

    private FirstWrites() {}

    /** Returns the latencies in milliseconds for each batch of {@code writesEach} writes, in order. */
    public static List<double[]> measure(InetSocketAddress server, int groups, int writesEach, int payloadBytes)
            throws IOException {
        try (Socket socket = new Socket()) {
            socket.setTcpNoDelay(true);
            socket.connect(server, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            OutputStream out = socket.getOutputStream();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            out.write(Frames.connect(0, SESSION_MILLIS, Frames.Session.NONE));
            readResponse(in);
            out.write(Frames.create(PATH, new byte[0]));
            readResponse(in);
            byte[] write = Frames.setData(PATH, new byte[payloadBytes]);
            List<double[]> batches = new ArrayList<>();
            for (int group = 0; group < groups; group++) {
                double[] millis = new double[writesEach];
                for (int i = 0; i < writesEach; i++) {
                    ByteBuffer.wrap(write).putInt(Frames.XID_OFFSET, i + 1);
                    long sentNanos = System.nanoTime();
                    out.write(write);
                    readResponse(in);
                    millis[i] = (System.nanoTime() - sentNanos) / 1e6;
                }
                batches.add(millis);
            }
            return batches;
        }
    }

    private static void readResponse(DataInputStream in) throws IOException {
        int length = in.readInt();
        if (in.readNBytes(length).length < length) {
            throw new EOFException("closed by the server");
        }
    }
}
