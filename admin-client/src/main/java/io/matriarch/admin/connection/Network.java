package io.matriarch.admin.connection;

import io.matriarch.candidate.TlsSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to servers.
 *
 * @param bindAddress the local address to bind; null to let the operating system choose
 * @param timeoutMillis the connect and read timeout
 * @param access the TLS settings and credentials for client connections
 */
public record Network(@Nullable InetAddress bindAddress, int timeoutMillis, ClientAccess access) {
    /** The maximum size of a response or packet, larger than any realistic jute.maxbuffer. */
    public static final int MAX_LENGTH_BYTES = 64 << 20;

    /** Uses the default client settings and no credentials. */
    public Network(@Nullable InetAddress bindAddress, int timeoutMillis) {
        this(bindAddress, timeoutMillis, ClientAccess.plain());
    }

    /** Connects to a client port, with TLS if it is configured. */
    public Socket connect(Address address) throws IOException {
        Socket socket = connectPlaintext(address);
        return access.isSecure() ? TlsSocket.over(socket, address.host(), access.settings()) : socket;
    }

    /**
     * Diagnoses a broken connection. A server that rejects the client's certificate may close the connection before the client reads the
     * TLS alert, so this method connects again to find the reason.
     */
    IOException broken(Address address, IOException failure) throws IOException {
        if (!access.isSecure()) {
            return failure;
        }
        String why = TlsSocket.whyNot(connectPlaintext(address), address.host(), access.settings());
        return why == null ? failure : new IOException(why, failure);
    }

    /** Opens a plaintext connection with the read timeout set. */
    public Socket connectPlaintext(Address address) throws IOException {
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
