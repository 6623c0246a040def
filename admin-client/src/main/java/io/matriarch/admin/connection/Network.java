package io.matriarch.admin.connection;

import io.matriarch.candidate.TlsSocket;
import io.matriarch.candidate.internal.client.HostAddresses;
import io.matriarch.candidate.internal.client.TlsDiagnosis;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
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
        TimedSocket plain = connected(() -> new TimedSocket(timeoutMillis), address, timeoutMillis);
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
                () -> connected(() -> new TimedSocket(millis.getAsLong()), address, millis.getAsLong()),
                access.settings());
    }

    /** Opens a plaintext connection for a stream of any length. The timeout limits how long the server may be silent. */
    public Socket connectPlaintext(Address address) throws IOException {
        return connected(Socket::new, address, timeoutMillis);
    }

    /**
     * Replaces each name that stands for several servers with one entry for each of its addresses. Every loop over the user's servers
     * starts here. A name that cannot be resolved stays, so that the connection reports it.
     */
    public List<Address> serversAt(Collection<Address> named) {
        TimeLimit limit = TimeLimit.after(timeoutMillis);
        Set<Address> servers = new LinkedHashSet<>();
        for (Address address : named) {
            List<InetAddress> found;
            try {
                found = resolve(address, limit);
            } catch (UnknownHostException e) {
                found = List.of();
            }
            if (HostAddresses.areSeveralServers(found)) {
                found.forEach(one -> servers.add(new Address(address.host(), address.port(), one)));
            } else {
                servers.add(address);
            }
        }
        return List.copyOf(servers);
    }

    /** Tries the addresses in turn. Each gets an equal share of the remaining time, so that a silent one cannot use all of it. */
    private <S extends Socket> S connected(Supplier<S> sockets, Address address, long millis) throws IOException {
        TimeLimit limit = TimeLimit.after(millis);
        List<InetAddress> found = resolve(address, limit);
        IOException first = null;
        for (int i = 0; i < found.size(); i++) {
            S socket = sockets.get();
            try {
                if (bindAddress != null) {
                    socket.bind(new InetSocketAddress(bindAddress, 0));
                }
                socket.setTcpNoDelay(true);
                socket.setSoTimeout(timeoutMillis);
                socket.connect(
                        new InetSocketAddress(found.get(i), address.port()),
                        Math.max(1, limit.socketTimeoutMillis() / (found.size() - i)));
                return socket;
            } catch (IOException e) {
                socket.close();
                first = first == null ? e : first;
            }
        }
        throw Objects.requireNonNull(first);
    }

    /** Returns the selected address, or else all addresses of the host. */
    public static List<InetAddress> resolve(Address address, TimeLimit limit) throws UnknownHostException {
        InetAddress selected = address.selected();
        if (selected != null) {
            return List.of(selected);
        }
        String host = address.host();
        try {
            boolean isLiteral = host.matches("[0-9.]+|.*:.*");
            return Stream.of(
                            isLiteral
                                    ? InetAddress.getAllByName(host)
                                    : limit.call(() -> InetAddress.getAllByName(host)))
                    .distinct()
                    .toList();
        } catch (UnknownHostException e) {
            throw new UnknownHostException("cannot resolve host " + host);
        } catch (IOException e) {
            throw new UnknownHostException("cannot resolve host " + host + ": " + e.getMessage());
        }
    }
}
