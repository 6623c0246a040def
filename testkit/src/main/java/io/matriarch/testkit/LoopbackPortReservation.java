package io.matriarch.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Reserves free loopback ports until a server needs them. The ports are bound, so that no other process takes them. They do not listen, so
 * that a server that has not started appears down to its peers.
 */
final class LoopbackPortReservation implements AutoCloseable {
    private final List<Socket> held = new ArrayList<>();

    /** Reserves {@code count} distinct ports. */
    static LoopbackPortReservation hold(int count) {
        LoopbackPortReservation ports = new LoopbackPortReservation();
        try {
            for (int i = 0; i < count; i++) {
                Socket socket = new Socket();
                ports.held.add(socket);
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            }
        } catch (IOException e) {
            ports.close();
            throw new UncheckedIOException("no free loopback port", e);
        }
        return ports;
    }

    int port(int index) {
        return held.get(index).getLocalPort();
    }

    /** Releases the ports, so that a server can bind them. */
    @Override
    public void close() {
        try {
            for (Socket socket : held) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
