package io.matriarch.candidate.internal.client;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.zookeeper.client.ConnectStringParser;
import org.apache.zookeeper.client.ZKClientConfig;

/** A parsed connect string: the server addresses and the chroot. */
public final class ConnectString {
    private static final int TIMEOUT_MILLIS = 1000;

    /** The maximum number of addresses to probe, which bounds the time of a diagnosis. */
    private static final int MAX_PROBED = 7;

    private final List<InetSocketAddress> addresses;
    private final String chroot;
    private final ZKClientConfig settings;

    private ConnectString(List<InetSocketAddress> addresses, String chroot, ZKClientConfig settings) {
        this.addresses = addresses;
        this.chroot = chroot;
        this.settings = settings;
    }

    /**
     * Parses a connect string as ZooKeeper's client does.
     *
     * @param settings the client's configuration
     * @throws IllegalArgumentException if the string is invalid
     */
    static ConnectString parse(String connectString, ZKClientConfig settings) {
        if (isSrv(connectString) && !ClientFeature.DNS_SRV.isAvailable()) {
            throw new IllegalArgumentException(
                    ClientFeature.DNS_SRV.missingFor("The connect string '" + connectString + "'"));
        }
        try {
            ConnectStringParser parsed = new ConnectStringParser(forClient(connectString));
            String chroot = parsed.getChrootPath();
            return new ConnectString(List.copyOf(parsed.getServerAddresses()), chroot == null ? "" : chroot, settings);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + connectString
                            + "' is not a valid connect string; expected host:port,host:port, or host:port,host:port/path: "
                            + e.getMessage(),
                    e);
        }
    }

    /** Whether the string names DNS SRV records instead of servers. */
    static boolean isSrv(String connectString) {
        return connectString.startsWith("dns-srv://");
    }

    /** Compat: since 3.10 the client rejects an empty string even if a provider chooses the servers. The root means the same. */
    static String forClient(String connectString) {
        return connectString.isBlank() ? "/" : connectString;
    }

    boolean isEmpty() {
        return addresses.isEmpty();
    }

    public List<InetSocketAddress> addresses() {
        return addresses;
    }

    /** The chroot, or an empty string. */
    public String chroot() {
        return chroot;
    }

    /** Connects to each address and describes the result. May block for some seconds. */
    String diagnose() {
        return String.join(
                "; ",
                addresses.stream().limit(MAX_PROBED).map(this::diagnoseName).toList());
    }

    private Socket connect(InetSocketAddress address) throws IOException {
        Socket socket = new Socket();
        try {
            socket.setSoTimeout(TlsHandshake.isWanted(settings) ? TlsDiagnosis.TIMEOUT_MILLIS : TIMEOUT_MILLIS);
            socket.connect(address, TIMEOUT_MILLIS);
            return socket;
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    private String diagnoseName(InetSocketAddress named) {
        List<InetSocketAddress> servers = HostAddresses.servers(named);
        if (servers.isEmpty()) {
            return "the host name " + named.getHostString() + " cannot be resolved";
        }
        String name = named.getHostString() + ":" + named.getPort();
        return servers.stream()
                .limit(Math.max(1, MAX_PROBED / addresses.size()))
                .map(server -> diagnoseAddress(
                        servers.size() == 1
                                ? name
                                : name + " at " + server.getAddress().getHostAddress(),
                        server))
                .collect(Collectors.joining("; "));
    }

    private String diagnoseAddress(String address, InetSocketAddress resolved) {
        try {
            connect(resolved).close();
            String mismatch =
                    new TlsDiagnosis(() -> connect(resolved), settings).sessionMismatch(resolved.getHostString());
            return mismatch != null
                    ? address + " has a " + mismatch
                    : address
                            + " accepts connections but opens no session (does its ensemble have a leader, or wait for old leases after a"
                            + " restore? Is this client's certificate revoked?)";
        } catch (ConnectException e) {
            return address + " refuses connections";
        } catch (SocketTimeoutException e) {
            return address + " does not respond";
        } catch (IOException e) {
            return address + ": " + e.getMessage();
        }
    }
}
