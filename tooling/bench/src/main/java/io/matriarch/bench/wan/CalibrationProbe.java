package io.matriarch.bench.wan;

import io.matriarch.bench.summary.Statistics;
import io.matriarch.harness.ensemble.FsyncProbe;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Arrays;

/** Measures the emulation from inside a host. It is started through the same wrapper as the servers. */
final class CalibrationProbe {
    private static final int CONNECTS = 5;
    private static final int SAMPLES = 200;
    private static final int MIN_SAMPLES = 9;
    private static final long SAMPLING_NANOS = 1_000_000_000;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int CHUNK_BYTES = 64 * 1024;
    private static final int PING = 1;
    private static final int STREAM = 2;

    private CalibrationProbe() {}

    /**
     * With no arguments, prints a port and serves the other side on it. With the arguments HOST PORT DIRECTORY, prints the components of a
     * {@link Calibration}.
     */
    public static void main(String[] arguments) throws IOException {
        if (arguments.length == 0) {
            serve();
        } else {
            measure(new InetSocketAddress(arguments[0], Integer.parseInt(arguments[1])), Path.of(arguments[2]));
        }
    }

    private static void serve() throws IOException {
        try (ServerSocket listener = new ServerSocket(0)) {
            System.out.println(listener.getLocalPort());
            while (true) {
                try (Socket socket = listener.accept()) {
                    socket.setTcpNoDelay(true);
                    while (socket.getInputStream().read() == PING) {
                        socket.getOutputStream().write(PING);
                    }
                    socket.getInputStream().transferTo(OutputStream.nullOutputStream());
                }
            }
        }
    }

    private static void measure(InetSocketAddress peer, Path directory) throws IOException {
        Statistics connects = sample(CONNECTS, () -> connect(peer).close());
        Statistics trips;
        try (Socket socket = connect(peer)) {
            trips = sample(SAMPLES, () -> {
                socket.getOutputStream().write(PING);
                if (socket.getInputStream().read() != PING) {
                    throw new IOException(peer + " closed the connection");
                }
            });
        }
        double megabytesPerSecond;
        try (Socket socket = connect(peer)) {
            megabytesPerSecond = stream(socket);
        }
        Statistics fsyncs;
        try (FsyncProbe file = FsyncProbe.in(directory)) {
            fsyncs = sample(SAMPLES, file::appendNanos);
        }
        System.out.println(trips.median() + " " + trips.min() + " " + trips.max() + " " + connects.median() + " "
                + megabytesPerSecond + " " + fsyncs.median());
    }

    private static Socket connect(InetSocketAddress peer) throws IOException {
        Socket socket = new Socket(Proxy.NO_PROXY);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
        socket.connect(peer, TIMEOUT_MILLIS);
        return socket;
    }

    /** Returns the rate of a one-second transfer, including slow start and the wait for the receiver to close. */
    private static double stream(Socket socket) throws IOException {
        byte[] chunk = new byte[CHUNK_BYTES];
        chunk[0] = STREAM;
        long startNanos = System.nanoTime();
        long bytes = 0;
        for (; System.nanoTime() - startNanos < SAMPLING_NANOS; bytes += chunk.length) {
            socket.getOutputStream().write(chunk);
        }
        socket.shutdownOutput();
        socket.getInputStream().readAllBytes();
        return bytes * 1e3 / (System.nanoTime() - startNanos);
    }

    /** Returns the durations of an action in milliseconds. */
    private static Statistics sample(int atMost, Action action) throws IOException {
        double[] millis = new double[atMost];
        long endNanos = System.nanoTime() + SAMPLING_NANOS;
        int count = 0;
        while (count < atMost && (count < MIN_SAMPLES || System.nanoTime() - endNanos < 0)) {
            long startNanos = System.nanoTime();
            action.run();
            millis[count++] = (System.nanoTime() - startNanos) / 1e6;
        }
        return Statistics.of(Arrays.copyOf(millis, count));
    }

    private interface Action {
        void run() throws IOException;
    }
}
