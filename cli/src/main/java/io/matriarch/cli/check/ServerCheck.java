package io.matriarch.cli.check;

import io.matriarch.server.DryStart;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.server.config.ConfigLine;
import io.matriarch.server.config.ConfigLine.Effect;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.MetricsSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.internal.certificate.HostnameForecast;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of checking whether a server would start, without starting it.
 * @param config the result of reading the configuration
 * @param start the result of loading the certificates and the database; null if the configuration is invalid
 * @param mismatches the certificates that would fail host name verification between servers; they do not prevent startup
 */
public record ServerCheck(ConfigCheck config, @Nullable DryStart start, List<HostnameForecast.Mismatch> mismatches) {
    /**
     * A port that the server listens on.
     * @param address the host and port; the host is 0.0.0.0 for all addresses
     * @param purpose what the port is used for
     */
    public record Port(String address, String purpose) {}

    /** Checks {@code zooCfg} with the system properties and environment of this process. */
    public static ServerCheck of(Path zooCfg) {
        return of(ConfigCheck.of(zooCfg));
    }

    /** Checks a configuration that has already been read. */
    public static ServerCheck of(ConfigCheck config) {
        return new ServerCheck(
                config,
                config.config().map(DryStart::of).orElse(null),
                config.config().map(HostnameForecast::of).orElse(List.of()));
    }

    /** Returns the exit code with which startup would fail, or 0 if it would succeed. */
    public int exitCode() {
        return start == null ? config.exitCode() : start.exitCode();
    }

    /** Returns every error that prevents startup, with its file and line if it has one. */
    public List<String> obstacles() {
        List<String> obstacles = new ArrayList<>(config.problems());
        settings(Effect.REFUSED).forEach(line -> obstacles.add(placeOf(line) + line.key() + ": " + line.meaning()));
        if (start != null && start.refusal() != null) {
            obstacles.add(start.refusal());
        }
        return obstacles;
    }

    /** Returns the warnings that belong to no line of the configuration. */
    public List<String> warnings() {
        return Stream.concat(
                        mismatches.stream().map(HostnameForecast.Mismatch::description), config.warnings().stream())
                .toList();
    }

    private static String placeOf(ConfigLine line) {
        return line.file() == null ? "" : line.file() + ":" + line.number() + ": ";
    }

    /** Returns the settings that have the given effect: file lines first, then JVM options. */
    public List<ConfigLine> settings(Effect effect) {
        return Stream.concat(config.lines().stream(), config.options().stream())
                .filter(line -> line.effect() == effect)
                .toList();
    }

    /** Returns the ports that the server would listen on; empty if the configuration is invalid. */
    public List<Port> ports() {
        List<Port> ports = new ArrayList<>();
        ServerConfig would = config.config().orElse(null);
        if (would == null) {
            return ports;
        }
        would.clientAddress().ifPresent(at -> ports.add(new Port(at.toString(), "clients")));
        AdminSettings admin = would.admin();
        if (admin.isEnabled()) {
            ports.add(new Port(new HostPort(admin.host(), admin.port()).toString(), "admin HTTP"));
        }
        MetricsSettings metrics = would.metrics();
        if (metrics.isPrometheus()) {
            ports.add(new Port(new HostPort(metrics.host(), metrics.port()).toString(), "Prometheus"));
        }
        MemberConfig own = would.ownEntry().orElse(null);
        if (own != null) {
            own.electionAddresses().forEach(at -> ports.add(new Port(bound(would, at), "leader election")));
            own.quorumAddresses()
                    .forEach(at ->
                            ports.add(new Port(bound(would, at), "quorum port, while this server is the leader")));
            int observers = would.observers().masterPort();
            if (observers > 0 && own.isParticipant()) {
                ports.add(new Port(
                        bound(would, new HostPort(own.host(), observers)),
                        "observers, while this server is a" + " follower"));
            }
        }
        return ports;
    }

    private static String bound(ServerConfig config, HostPort address) {
        return config.listensOnAllAddresses() ? new HostPort("0.0.0.0", address.port()).toString() : address.toString();
    }
}
