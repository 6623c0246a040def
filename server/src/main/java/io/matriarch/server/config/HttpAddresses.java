package io.matriarch.server.config;

import io.matriarch.server.internal.Internal;
import io.matriarch.wire.election.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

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

    private static final Pattern WILDCARD = Pattern.compile("[0.:\\[\\]]+");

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

    /** Returns a sentence for each port that the client port's address restricts, with the setting that lifts the restriction. */
    public static List<String> narrowed(ServerConfig config) {
        List<String> sentences = new ArrayList<>();
        if (config.admin().isEnabled() && isAdminInherited(config)) {
            describe("admin", config.admin().host(), AdminKeys.ADMIN_ADDRESS, sentences);
        }
        if (!config.metricsPorts().isEmpty() && isMetricsInherited(config)) {
            describe("metrics", config.metricsPorts().get(0).address().host(), MetricsKeys.METRICS_ADDRESS, sentences);
        }
        return sentences;
    }

    private static void describe(String port, String host, Key<String> key, List<String> sentences) {
        if (!WILDCARD.matcher(host).matches()) {
            sentences.add(
                    "the " + port + " port listens only on " + host + " and loopback, unlike ZooKeeper's; if probes or"
                            + " monitoring use another address, set " + key.name() + "=0.0.0.0");
        }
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
