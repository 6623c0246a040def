package io.matriarch.server;

import io.matriarch.harness.client.RawConnection;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;

/** A session on a {@link RawConnection} that throws if a request fails or the connection is closed. */
final class BlockingClient implements AutoCloseable {
    private static final int XID_PING = -2;

    private final int port;
    private final RawConnection connection;
    private final ConnectResponse granted;

    BlockingClient(int port, int timeoutMillis) throws IOException {
        this(port, new ConnectRequest(0, 0, timeoutMillis, 0, null, true, false));
    }

    /** Over a connection that is there. */
    BlockingClient(Socket socket, int timeoutMillis) throws IOException {
        this(socket, new ConnectRequest(0, 0, timeoutMillis, 0, null, true, false));
    }

    private BlockingClient(int port, ConnectRequest asked) throws IOException {
        this(new Socket(InetAddress.getLoopbackAddress(), port), asked);
    }

    private BlockingClient(Socket socket, ConnectRequest asked) throws IOException {
        this.port = socket.getPort();
        connection = new RawConnection(socket);
        connection.send(asked.encode());
        granted = ConnectResponse.decode(Bytes.wrap(connection.read()));
    }

    /** Goes on with its session over another connection. */
    BlockingClient reconnect() throws IOException {
        return reconnect(port);
    }

    /** The same at the server that listens there. Throws IllegalStateException if the session has ended. */
    BlockingClient reconnect(int to) throws IOException {
        ConnectRequest asked =
                new ConnectRequest(0, 0, granted.timeoutMillis(), granted.sessionId(), granted.passwd(), true, false);
        BlockingClient next = new BlockingClient(to, asked);
        if (next.sessionId() != sessionId()) {
            throw new IllegalStateException("session 0x" + Long.toHexString(sessionId()) + " has ended");
        }
        return next;
    }

    /** Of its session. */
    long sessionId() {
        return granted.sessionId();
    }

    /** Sends without waiting. */
    void send(Request request) throws IOException {
        connection.enqueue(request);
    }

    void flush() throws IOException {
        connection.flush();
    }

    /** What follows the header of the next reply, which must be a good one. */
    Bytes receive() throws IOException {
        connection.flush();
        JuteReader reply = new JuteReader(Bytes.wrap(connection.read()));
        int xid = reply.readInt();
        reply.readLong();
        int err = reply.readInt();
        if (err != ErrorCode.OK) {
            throw new IOException("request " + xid + " failed: " + ErrorCode.name(err));
        }
        return reply.readRest();
    }

    Bytes ask(Request request) throws IOException {
        send(request);
        return receive();
    }

    void ping() throws IOException {
        connection.send(new ClientRequest(XID_PING, OpCode.PING, Bytes.EMPTY).encode());
        receive();
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
