package io.matriarch.cli.dev;

import java.io.Closeable;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Chooses distinct free loopback ports, and holds them until it is closed. */
final class DevPorts implements Closeable {
    static final String HOST = "127.0.0.1";

    /** Below the ephemeral range, from which the system could assign the port of a stopped server to another program. */
    private static final int FIRST_PORT = 10_000;

    private static final int PORTS = 2_000;

    private final List<ServerSocket> held = new ArrayList<>();
    private final List<Integer> busy = new ArrayList<>();

    /** Returns any free port. */
    int any() throws IOException {
        int start = ThreadLocalRandom.current().nextInt(PORTS);
        for (int i = 0; i < PORTS; i++) {
            try {
                return hold(FIRST_PORT + (start + i) % PORTS);
            } catch (BindException e) {
                held.removeLast().close();
            }
        }
        throw new BindException("no port from " + FIRST_PORT + " to " + (FIRST_PORT + PORTS - 1) + " is free");
    }

    /** Returns the port that the user has chosen with {@code option}. 0 is any free port. */
    int exactly(int port, String option) throws IOException {
        try {
            return port == 0 ? any() : hold(port);
        } catch (BindException e) {
            throw new IOException(
                    "cannot listen on port " + port + ": " + e.getMessage() + ". Change " + option + ", or omit it.",
                    e);
        }
    }

    /** Returns {@code port}, or any free port if that one is in use. */
    int preferably(int port) throws IOException {
        try {
            return hold(port);
        } catch (BindException e) {
            busy.add(port);
            return any();
        }
    }

    /** The preferred ports that were in use. */
    List<Integer> busy() {
        return busy;
    }

    @SuppressWarnings("AddressSelection") // the host is an IP address
    private int hold(int port) throws IOException {
        ServerSocket socket = new ServerSocket();
        held.add(socket);
        socket.bind(new InetSocketAddress(HOST, port));
        return socket.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket socket : held) {
            socket.close();
        }
    }
}
