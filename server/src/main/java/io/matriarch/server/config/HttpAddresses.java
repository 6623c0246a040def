package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import io.matriarch.wire.election.HostPort;

/**
 * The default address of the admin and metrics ports. Deviation: it is the address of the client port. ZooKeeper listens on all addresses,
 * and so exposes a server to networks that {@code clientPortAddress} excludes.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class HttpAddresses {
    public static final String LOOPBACK = "127.0.0.1";

    /** The parsed value of an address key that a configuration file does not set. No file can contain this value. */
    private static final String INHERITED = "";

    private HttpAddresses() {}

    /** Returns the value of {@code key}, or else the host of the plaintext client port, of the TLS client port, or loopback. */
    static String host(Settings settings, Key<String> key, LocalMember own) {
        String given = settings.get(key, INHERITED);
        if (!given.equals(INHERITED)) {
            return given;
        }
        HostPort clients = own.clientAddress() == null ? own.secureAddress() : own.clientAddress();
        return clients == null ? LOOPBACK : clients.host();
    }

    /** Whether the admin port has its address from the client port. */
    public static boolean isAdminInherited(ServerConfig config) {
        return config.get(AdminKeys.ADMIN_ADDRESS).equals(INHERITED);
    }

    /** Whether the metrics ports have their address from the client port. */
    public static boolean isMetricsInherited(ServerConfig config) {
        return config.get(MetricsKeys.METRICS_ADDRESS).equals(INHERITED);
    }
}
