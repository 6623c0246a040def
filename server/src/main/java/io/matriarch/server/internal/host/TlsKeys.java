package io.matriarch.server.internal.host;

import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.QuorumTls;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.tls.TlsContext;
import io.matriarch.server.tls.TlsException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The TLS keys and certificates that a server starts with.
 *
 * @param servers for connections between servers, or null if they use plaintext
 * @param clients for client connections, or null if they all use plaintext
 * @param metrics for the Prometheus port, or null if no such port uses TLS
 * @param admin for the admin port, or null if it uses plaintext or its stores are invalid
 * @param adminFailure why the stores of the admin port are invalid, or null; this closes only that port
 */
public record TlsKeys(
        @Nullable TlsContext servers,
        @Nullable TlsContext clients,
        @Nullable TlsContext metrics,
        @Nullable TlsContext admin,
        @Nullable String adminFailure) {
    /**
     * One kind of port that uses TLS.
     *
     * @param label the value of the metrics' label
     * @param name the name in messages
     */
    record Port(String label, String name, TlsContext context) {}

    /**
     * Loads and tests the configured key stores and trust stores. Keys that fail the test stop the server only if their port has no
     * plaintext alternative and is not the admin port. Otherwise {@link TlsMonitor} reports them, and a reload can correct them.
     *
     * @throws StartupException if a file cannot be loaded, or a port that has no plaintext alternative cannot work
     */
    public static TlsKeys read(ServerConfig config) {
        TlsContext servers;
        TlsContext clients;
        TlsContext metrics;
        try {
            servers = config.quorumTls()
                    .filter(tls -> !config.isStandalone())
                    .map(tls -> load(
                            tls,
                            config.outgoingQuorumTls().orElseThrow(),
                            config.members().size() > 1 && !tls.isUnified()))
                    .orElse(null);
            clients = config.clientTls()
                    .map(ClientTlsSettings::keys)
                    .map(tls -> load(tls, null, !hasPlaintextClientPort(config)))
                    .orElse(null);
            metrics = config.metricsPorts().stream()
                    .flatMap(port -> Stream.ofNullable(port.tls()))
                    .findFirst()
                    .map(tls -> load(tls, null, !tls.isUnified()))
                    .orElse(null);
        } catch (TlsException e) {
            throw new StartupException(String.valueOf(e.getMessage()), StopReason.EXIT_INVALID, e);
        }
        QuorumTls https = config.admin().isEnabled() ? config.admin().tls() : null;
        try {
            return new TlsKeys(servers, clients, metrics, https == null ? null : TlsContext.load(https, false), null);
        } catch (TlsException e) {
            return new TlsKeys(servers, clients, metrics, null, "the admin port stays closed: " + e.getMessage());
        }
    }

    private static boolean hasPlaintextClientPort(ServerConfig config) {
        return config.clientAddress().isPresent()
                || config.ownEntry().map(MemberConfig::client).isPresent();
    }

    private static TlsContext load(QuorumTls tls, @Nullable QuorumTls outgoing, boolean isEssential) {
        TlsContext context = TlsContext.of(tls, outgoing);
        if (isEssential && context.failure().isPresent()) {
            throw new StartupException(
                    tls.use() + " cannot work: " + context.failure().get(), StopReason.EXIT_INVALID);
        }
        return context;
    }

    /** Returns the ports that use TLS. */
    List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        if (clients != null) {
            ports.add(new Port("client", QuorumTls.Use.CLIENTS.toString(), clients));
        }
        if (servers != null) {
            ports.add(new Port("quorum", QuorumTls.Use.SERVERS.toString(), servers));
        }
        if (admin != null) {
            ports.add(new Port("admin", "TLS on the admin port", admin));
        }
        if (metrics != null) {
            ports.add(new Port("metrics", QuorumTls.Use.METRICS.toString(), metrics));
        }
        return ports;
    }

    /** Returns the fingerprints of the certificates in use, by the label of their port. */
    Map<String, Object> fingerprints() {
        Map<String, Object> byPort = new LinkedHashMap<>();
        ports().forEach(port -> byPort.put(port.label(), port.context().fingerprints()));
        return byPort;
    }
}
