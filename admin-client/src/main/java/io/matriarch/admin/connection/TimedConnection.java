package io.matriarch.admin.connection;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;

/** A connection to a client port, with or without TLS, on which each response has a deadline. Not thread-safe. */
public final class TimedConnection implements Closeable {
    private final TimedSocket plain;
    private final Socket socket;

    TimedConnection(TimedSocket plain, Socket socket) {
        this.plain = plain;
        this.socket = socket;
    }

    /** Sets the deadline for all further reads. Call it before each response. */
    public void readWithin(TimeLimit limit) {
        plain.readWithin(limit);
    }

    public InputStream input() throws IOException {
        return socket.getInputStream();
    }

    public OutputStream output() throws IOException {
        return socket.getOutputStream();
    }

    @Override
    public void close() throws IOException {
        // A TLS socket would wait for the server's last bytes.
        plain.readWithin(TimeLimit.after(0));
        socket.close();
    }
}
