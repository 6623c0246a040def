package io.matriarch.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/**
 * Reserves free loopback ports for a server. The ports are bound, so that the kernel gives them to no other socket. They do not listen, so
 * that a server that is not running appears down to its peers.
 */
final class LoopbackPortReservation implements AutoCloseable {
    /** Linux lets a socket listen on a port that another has only bound, if both set SO_REUSEADDR. macOS and Windows do not. */
    private static final boolean CAN_SHARE = canShare();

    private final List<Socket> held = new ArrayList<>();

    /** Reserves {@code count} distinct ports. */
    static LoopbackPortReservation hold(int count) {
        LoopbackPortReservation ports = new LoopbackPortReservation();
        try {
            for (int i = 0; i < count; i++) {
                Socket socket = new Socket();
                ports.held.add(socket);
                socket.setReuseAddress(true);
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

    /** Lets a server listen on the ports. They stay reserved if the operating system allows both. */
    void admitServer() {
        if (!CAN_SHARE) {
            close();
        }
    }

    private static boolean canShare() {
        try (LoopbackPortReservation reserved = hold(1);
                ServerSocket listener = new ServerSocket()) {
            listener.setReuseAddress(true);
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), reserved.port(0)));
            return true;
        } catch (IOException | UncheckedIOException refused) {
            return false;
        }
    }

    /** Releases the ports. */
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
