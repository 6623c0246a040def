package io.matriarch.server;

import io.matriarch.server.config.MemberConfig;
import io.matriarch.wire.ServerId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.condition.OS;

/**
 * Ports of the loopback address that nobody else gets while a test runs: each has a socket that does not listen, so that a dial is
 * refused, and a server of the test can listen there all the same.
 */
final class ReservedPorts implements AutoCloseable {
    private final List<Socket> sockets = new ArrayList<>();

    int next() throws IOException {
        Socket socket = new Socket();
        socket.setReuseAddress(true);
        socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        sockets.add(socket);
        int port = socket.getLocalPort();
        if (!OS.LINUX.isCurrentOs()) {
            // Only Linux lets a server listen on a port that another socket has bound.
            socket.close();
        }
        return port;
    }

    /** A voter with two ports of its own. */
    MemberConfig voter(long sid) throws IOException {
        return MemberConfig.participant(sid, "127.0.0.1", next(), next());
    }

    /** The same without a vote. */
    MemberConfig observer(long sid) throws IOException {
        return new MemberConfig(new ServerId(sid), "127.0.0.1", next(), next(), false, null);
    }

    @Override
    public void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}
