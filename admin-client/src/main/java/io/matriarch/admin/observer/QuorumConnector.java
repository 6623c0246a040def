package io.matriarch.admin.observer;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.server.config.ConfigException;
import io.matriarch.server.config.ToolConfig;
import io.matriarch.server.sasl.BlockingPeerSasl;
import io.matriarch.server.tls.BlockingPeerTls;
import io.matriarch.server.tls.TlsException;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.election.HostPort;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Opens connections to quorum ports as a learner does, with the TLS and SASL settings of a server's zoo.cfg. */
public final class QuorumConnector {
    private final Network network;
    private final @Nullable BlockingPeerTls tls;
    private final @Nullable BlockingPeerSasl sasl;

    private QuorumConnector(Network network, @Nullable BlockingPeerTls tls, @Nullable BlockingPeerSasl sasl) {
        this.network = network;
        this.tls = tls;
        this.sasl = sasl;
    }

    /**
     * Loads the stores and credentials that {@code zooCfg} requires.
     *
     * @param zooCfg null to connect in plaintext, without authentication
     * @throws CannotVerifyException if the TLS or SASL settings cannot be used
     */
    public static QuorumConnector of(@Nullable Path zooCfg, Network network) throws CannotVerifyException {
        if (zooCfg == null) {
            return new QuorumConnector(network, null, null);
        }
        try {
            return new QuorumConnector(
                    network,
                    ToolConfig.outgoingTls(zooCfg).map(BlockingPeerTls::new).orElse(null),
                    ToolConfig.outgoingSasl(zooCfg).map(BlockingPeerSasl::new).orElse(null));
        } catch (ConfigException | TlsException e) {
            throw new CannotVerifyException(
                    e.getMessage()
                            + "\nThis command connects as a server does. It needs a server's stores and JAAS file, and their -D options in JVMFLAGS.");
        }
    }

    /** Returns the timeout for connecting and for each read. */
    public int timeoutMillis() {
        return network.timeoutMillis();
    }

    /**
     * Returns a connection that is ready for the learner's first packet.
     *
     * @throws IOException if connecting or a handshake fails; the message gives the cause
     */
    QuorumSocket connect(Address address) throws IOException {
        Socket plain = network.connectPlaintext(address);
        try {
            Socket socket = tls == null ? plain : tls.start(plain, new HostPort(address.host(), address.port()));
            authenticate(socket, address);
            return new QuorumSocket(socket, plain);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    private void authenticate(Socket socket, Address address) throws IOException {
        try {
            if (sasl != null) {
                sasl.authenticate(socket, address.host());
            }
        } catch (IOException | MalformedException e) {
            throw new IOException("SASL authentication failed: " + explain(e), e);
        }
    }

    /** Describes a failure on an established connection. A server closes the connection without a reason, so this lists the causes. */
    public String explain(Exception failure) {
        if (failure instanceof SocketTimeoutException) {
            return "accepted the connection but did not respond. It may be waiting for a quorum, or it "
                    + securityMismatch();
        }
        boolean isClosed = failure instanceof EOFException
                || failure instanceof SocketException
                || failure instanceof SSLException;
        if (isClosed || failure.getMessage() == null) {
            return "closed the connection" + (failure.getMessage() == null ? "" : " (" + failure.getMessage() + ")")
                    + ". It is not the leader, is busy sending snapshots, " + securityMismatch();
        }
        return failure.getMessage();
    }

    private String securityMismatch() {
        return (tls == null ? "requires TLS" : "rejects this certificate") + ", or "
                + (sasl == null ? "requires SASL" : "has SASL disabled")
                + "; check its log, and pass a zoo.cfg with its sslQuorum and quorum.auth settings as --config";
    }
}
