package io.matriarch.admin.connection;

import io.matriarch.candidate.TlsSocket;
import io.matriarch.candidate.internal.client.TlsDiagnosis;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Opens connections to servers.
 *
 * @param bindAddress the local address to bind; null to let the operating system choose
 * @param timeoutMillis the time limit for connecting, for a TLS handshake, and for each whole response
 * @param access the TLS settings and credentials for client connections
 * @param local responds to four-letter words without a connection; null if all need one
 */
public record Network(
        @Nullable InetAddress bindAddress,
        int timeoutMillis,
        ClientAccess access,
        @Nullable LocalWords local) {
    /** The maximum size of a response or packet, larger than any realistic jute.maxbuffer. */
    public static final int MAX_LENGTH_BYTES = 64 << 20;

    /** The four-letter words of a server in this process. */
    @FunctionalInterface
    public interface LocalWords {
        /** Returns null if the word must be sent over the network. */
        @Nullable
        String answer(Address server, String word) throws IOException;
    }

    /** Reaches all servers over the network. */
    public Network(@Nullable InetAddress bindAddress, int timeoutMillis, ClientAccess access) {
        this(bindAddress, timeoutMillis, access, null);
    }

    /** Uses the default client settings and no credentials. */
    public Network(@Nullable InetAddress bindAddress, int timeoutMillis) {
        this(bindAddress, timeoutMillis, ClientAccess.plain());
    }

    /**
     * Connects to a client port, with TLS if it is configured.
     *
     * @throws TlsMismatchException if the TLS settings do not fit the server
     */
    public TimedConnection connect(Address address) throws IOException {
        TimedSocket plain = connected(new TimedSocket(timeoutMillis), address, timeoutMillis);
        try {
            return new TimedConnection(
                    plain, access.isSecure() ? TlsSocket.over(plain, address.host(), access.settings()) : plain);
        } catch (IOException e) {
            throw diagnosed(address, e);
        }
    }

    /**
     * Returns a {@link TlsMismatchException} if that explains why a new connection to a client port broke, and otherwise {@code failure}. A
     * server often closes the connection without a reason, so this method may connect again.
     */
    public IOException diagnosed(Address address, IOException failure) {
        IOException explained = explained(address.host(), failure);
        if (explained instanceof TlsMismatchException || failure instanceof SocketTimeoutException) {
            return explained;
        }
        try {
            requireMatchingTls(address, TimeLimit.after(timeoutMillis));
            return failure;
        } catch (TlsMismatchException e) {
            return e;
        }
    }

    /** Like {@link #diagnosed} for any port, without connecting again. It recognizes only explicit rejections. */
    public IOException explained(String host, IOException failure) {
        String problem = TlsDiagnosis.explain(failure, host, access.settings());
        return problem == null ? failure : new TlsMismatchException(TlsDiagnosis.PREFIX + problem);
    }

    void requireMatchingTls(Address address, TimeLimit limit) throws TlsMismatchException {
        String mismatch;
        try {
            mismatch = diagnosis(address, limit::leftMillis).mismatch(address.host());
        } catch (IOException unreachable) {
            return;
        }
        if (mismatch != null) {
            throw new TlsMismatchException(mismatch);
        }
    }

    /** Returns a diagnosis that gets the time limit for each of its connections from {@code millis}. */
    TlsDiagnosis diagnosis(Address address, LongSupplier millis) {
        return new TlsDiagnosis(
                () -> connected(new TimedSocket(millis.getAsLong()), address, millis.getAsLong()), access.settings());
    }

    /** Opens a plaintext connection for a stream of any length. The timeout limits how long the server may be silent. */
    public Socket connectPlaintext(Address address) throws IOException {
        return connected(new Socket(), address, timeoutMillis);
    }

    private <S extends Socket> S connected(S socket, Address address, long millis) throws IOException {
        TimeLimit limit = TimeLimit.after(millis);
        try {
            InetSocketAddress to = resolve(address, limit);
            if (bindAddress != null) {
                socket.bind(new InetSocketAddress(bindAddress, 0));
            }
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(timeoutMillis);
            socket.connect(to, limit.socketTimeoutMillis());
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private static InetSocketAddress resolve(Address address, TimeLimit limit) throws UnknownHostException {
        InetSocketAddress resolved;
        try {
            boolean isLiteral = address.host().matches("[0-9.]+|.*:.*");
            resolved = isLiteral ? address.resolve() : limit.call(address::resolve);
        } catch (IOException e) {
            throw new UnknownHostException("cannot resolve host " + address.host() + ": " + e.getMessage());
        }
        if (resolved.isUnresolved()) {
            throw new UnknownHostException("cannot resolve host " + address.host());
        }
        return resolved;
    }
}
