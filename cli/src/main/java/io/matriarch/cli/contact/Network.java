package io.matriarch.cli.contact;

import io.matriarch.candidate.TlsSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * How connections are made.
 *
 * @param bindAddress whence; null leaves it to the system
 * @param timeoutMillis for a connection, and for each answer
 * @param access of clients: whether they speak TLS, and who they are
 */
public record Network(@Nullable InetAddress bindAddress, int timeoutMillis, ClientAccess access) {
    /** No answer and no packet is longer: above any jute.maxbuffer in use. */
    public static final int MAX_LENGTH_BYTES = 64 << 20;

    /** In clear text, as nobody in particular. */
    public Network(@Nullable InetAddress bindAddress, int timeoutMillis) {
        this(bindAddress, timeoutMillis, ClientAccess.plain());
    }

    /** A connection to a port for clients, with TLS if it was asked for; reads end after the timeout. */
    public Socket connect(Address address) throws IOException {
        Socket socket = connectInClearText(address);
        return access.isSecure() ? TlsSocket.over(socket, address.host(), access.settings()) : socket;
    }

    /**
     * What a connection meant that broke. A server hangs up on a client whose certificate it refuses, perhaps before the client has
     * read so: then it is asked once more.
     */
    IOException broken(Address address, IOException failure) throws IOException {
        if (!access.isSecure()) {
            return failure;
        }
        String why = TlsSocket.whyNot(connectInClearText(address), address.host(), access.settings());
        return why == null ? failure : new IOException(why, failure);
    }

    /** A connected socket whose reads end after the timeout. */
    public Socket connectInClearText(Address address) throws IOException {
        InetSocketAddress to = address.resolve();
        if (to.isUnresolved()) {
            throw new IOException("cannot resolve host " + address.host());
        }
        Socket socket = new Socket();
        try {
            if (bindAddress != null) {
                socket.bind(new InetSocketAddress(bindAddress, 0));
            }
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMillis);
            socket.connect(to, timeoutMillis);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }
}
