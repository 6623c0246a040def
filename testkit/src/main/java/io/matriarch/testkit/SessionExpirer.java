package io.matriarch.testkit;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.ClientRequest;
import io.matriarch.wire.client.ConnectRequest;
import io.matriarch.wire.client.ConnectResponse;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.SessionPassword;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;

/**
 * Simulates the expiry of a client's session by connecting with its id and password and closing it. This produces the same transaction as
 * an expiry (CLIENT-3.4). The client receives the expiry when it reconnects.
 */
final class SessionExpirer {
    private static final int TIMEOUT_MILLIS = 10_000;

    private SessionExpirer() {}

    /**
     * Closes the session and waits for the response. Returns false if the server does not know the session.
     *
     * @param port the client port of a server that is serving
     */
    static boolean close(int port, long sessionId) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(TIMEOUT_MILLIS);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            DataInputStream in = new DataInputStream(socket.getInputStream());
            write(
                    out,
                    new ConnectRequest(0, 0, TIMEOUT_MILLIS, sessionId, SessionPassword.of(sessionId), true, false)
                            .encode());
            if (ConnectResponse.decode(readFrame(in)).timeoutMillis() <= 0) {
                return false;
            }
            write(out, new ClientRequest(1, OpCode.CLOSE_SESSION, Bytes.EMPTY).encode());
            readFrame(in);
            return true;
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot close session 0x" + Long.toHexString(sessionId) + " through port " + port, e);
        }
    }

    private static void write(DataOutputStream out, Bytes frame) throws IOException {
        out.writeInt(frame.length());
        out.write(frame.array(), frame.offset(), frame.length());
    }

    private static Bytes readFrame(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] frame = in.readNBytes(length);
        if (frame.length < length) {
            throw new EOFException();
        }
        return Bytes.wrap(frame);
    }
}
