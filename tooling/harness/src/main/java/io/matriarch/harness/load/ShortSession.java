package io.matriarch.harness.load;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;

/** A short-lived client, like a command-line tool. It opens a session, creates an ephemeral znode and closes the session. */
public final class ShortSession {
    private static final int SESSION_MILLIS = 20_000;
    private static final int TIMEOUT_MILLIS = 30_000;

    private ShortSession() {}

    /** Runs one session. Returns when the server has confirmed that it is closed. */
    public static void use(InetSocketAddress server, int number) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setTcpNoDelay(true);
            socket.connect(server, TIMEOUT_MILLIS);
            socket.setSoTimeout(TIMEOUT_MILLIS);
            OutputStream out = socket.getOutputStream();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            out.write(Frames.connect(0, SESSION_MILLIS, Frames.Session.NONE));
            if (Frames.session(answer(in)).timeoutMillis() <= 0) {
                throw new IOException("the server refused a new session");
            }
            out.write(Frames.createEphemeral("/short-" + server.getPort() + "-" + number));
            demandSuccess(answer(in));
            out.write(Frames.closeSession());
            demandSuccess(answer(in));
        }
    }

    private static void demandSuccess(ByteBuffer answer) throws IOException {
        answer.getInt();
        answer.getLong();
        int error = answer.getInt();
        if (error != 0) {
            throw new IOException("refused with error " + error);
        }
    }

    private static ByteBuffer answer(DataInputStream in) throws IOException {
        byte[] content = new byte[in.readInt()];
        if (in.readNBytes(content, 0, content.length) < content.length) {
            throw new EOFException("closed by the server");
        }
        return ByteBuffer.wrap(content);
    }
}
