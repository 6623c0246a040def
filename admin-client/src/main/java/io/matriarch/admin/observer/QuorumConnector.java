package io.matriarch.admin.observer;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.admin.discovery.CannotVerifyException;
import io.matriarch.admin.discovery.EnsembleReport;
import io.matriarch.admin.discovery.ServerReport;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Opens connections to quorum ports as a learner does, with the TLS and SASL settings of a context or a zoo.cfg. */
public final class QuorumConnector {
    private static final int DIAGNOSIS_TIMEOUT_MILLIS = 2_000;

    private final Network network;
    private final List<Address> clientAddresses;
    private final @Nullable BlockingPeerTls tls;
    private final @Nullable BlockingPeerSasl sasl;

    private QuorumConnector(
            Network network,
            List<Address> clientAddresses,
            @Nullable BlockingPeerTls tls,
            @Nullable BlockingPeerSasl sasl) {
        this.network = network;
        this.clientAddresses = clientAddresses;
        this.tls = tls;
        this.sasl = sasl;
    }

    /**
     * Loads the stores and credentials that {@code settings} require.
     *
     * @param settings null to connect in plaintext, without authentication
     * @throws CannotVerifyException if the TLS or SASL settings cannot be used
     */
    public static QuorumConnector of(ToolConfig.@Nullable Observer settings, Network network)
            throws CannotVerifyException {
        if (settings == null) {
            return new QuorumConnector(network, List.of(), null, null);
        }
        try {
            return new QuorumConnector(
                    network,
                    List.of(),
                    tlsOf(settings),
                    settings.sasl().map(BlockingPeerSasl::new).orElse(null));
        } catch (ConfigException | TlsException e) {
            throw new CannotVerifyException(e.getMessage() + "\nThis command connects as a server does. "
                    + (settings.values() == null
                            ? "It needs a server's stores and JAAS file, and their -D options in JVMFLAGS."
                            : "Check ssl.quorum.* and " + ToolConfig.QUORUM_JAAS + " in the context."));
        }
    }

    private static @Nullable BlockingPeerTls tlsOf(ToolConfig.Observer settings) {
        return settings.tls().map(BlockingPeerTls::new).orElse(null);
    }

    /** Returns a connector with the current key and certificates, or this one while a renewal has left them unusable. */
    public QuorumConnector withRenewedKeys(ToolConfig.@Nullable Observer settings) {
        try {
            BlockingPeerTls renewed = settings == null || tls == null ? null : tlsOf(settings);
            return renewed == null ? this : new QuorumConnector(network, clientAddresses, renewed, sasl);
        } catch (ConfigException | TlsException e) {
            return this;
        }
    }

    /** Returns a connector that uses these client ports to tell a refusal from an election. On a quorum port, both look the same. */
    public QuorumConnector diagnosing(List<Address> clientPorts) {
        return new QuorumConnector(network, clientPorts, tls, sasl);
    }

    /** Returns the id of the leader according to the client ports; null if there is none or they do not tell. */
    @Nullable
    Long servingLeader() {
        Map<Address, @Nullable Long> addresses = new LinkedHashMap<>();
        clientAddresses.forEach(address -> addresses.put(address, null));
        Network quick = new Network(
                network.bindAddress(), Math.min(timeoutMillis(), DIAGNOSIS_TIMEOUT_MILLIS), network.access());
        ServerReport leader =
                addresses.isEmpty() ? null : EnsembleReport.of(quick, addresses).leader();
        return leader != null && leader.isServing() ? leader.sid() : null;
    }

    /** Returns the timeout for connecting and for each read. */
    public int timeoutMillis() {
        return network.timeoutMillis();
    }

    /**
     * Runs the handshakes on {@code plain}, and returns a connection that is ready for the learner's first packet.
     *
     * @throws IOException if a handshake fails; the message gives the cause
     */
    QuorumSocket start(Socket plain, Address address) throws IOException {
        try {
            Socket socket = tls == null ? plain : tls.start(plain, new HostPort(address.host(), address.port()));
            authenticate(socket, address);
            return new QuorumSocket(socket, plain);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    List<Address> serversAt(List<Address> named) {
        return network.serversAt(named);
    }

    Socket connect(Address address) throws IOException {
        return network.connectPlaintext(address);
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

    /** Describes why a serving leader closes an established connection. */
    String explainRefusal() {
        return "it closed the connection. It is busy sending snapshots, " + securityMismatch();
    }

    private String securityMismatch() {
        return (tls == null ? "requires TLS" : "rejects this certificate (see matriarch.quorum.backupSubjects)")
                + ", or "
                + (sasl == null ? "requires SASL" : "has SASL disabled")
                + "; check its log, and give its sslQuorum and quorum.auth settings in the context, or in a zoo.cfg as --config";
    }
}
