package io.matriarch.cli.check;

import io.matriarch.server.DryStart;
import io.matriarch.server.config.AdminSettings;
import io.matriarch.server.config.ConfigCheck;
import io.matriarch.server.config.ConfigLine;
import io.matriarch.server.config.ConfigLine.Effect;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.MetricsSettings;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.wire.election.HostPort;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that can be known of a start before it happens.
 *
 * @param config how the configuration is read
 * @param start what certificates and database come to; null if the configuration stops the start already
 */
public record ServerCheck(ConfigCheck config, @Nullable DryStart start) {
    /**
     * A port that the server listens on.
     *
     * @param address host and port; the host is 0.0.0.0 for all addresses of the machine
     * @param purpose who connects there
     */
    public record Port(String address, String purpose) {}

    /** For a server that this process would start. */
    public static ServerCheck of(Path zooCfg) {
        return of(ConfigCheck.of(zooCfg));
    }

    /** The same for a configuration that was read already. */
    public static ServerCheck of(ConfigCheck config) {
        return new ServerCheck(config, config.config().map(DryStart::of).orElse(null));
    }

    /** What the process would end with if it were started; 0 if it would go on. */
    public int exitCode() {
        return start == null ? config.exitCode() : start.exitCode();
    }

    /** Everything that stops the start, with its place. */
    public List<String> obstacles() {
        List<String> obstacles = new ArrayList<>(config.problems());
        settings(Effect.REFUSED).forEach(line -> obstacles.add(placeOf(line) + line.key() + ": " + line.meaning()));
        if (start != null && start.refusal() != null) {
            obstacles.add(start.refusal());
        }
        return obstacles;
    }

    private static String placeOf(ConfigLine line) {
        return line.file() == null ? "" : line.file() + ":" + line.number() + ": ";
    }

    /** Lines of the files, then options of the JVM, that have this effect. */
    public List<ConfigLine> settings(Effect effect) {
        return Stream.concat(config.lines().stream(), config.options().stream())
                .filter(line -> line.effect() == effect)
                .toList();
    }

    /** Where the server would listen; empty if it would not start. */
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
                    .forEach(at -> ports.add(new Port(bound(would, at), "quorum port, while this server is the leader")));
            int observers = would.observers().masterPort();
            if (observers > 0 && own.isParticipant()) {
                ports.add(new Port(
                        bound(would, new HostPort(own.host(), observers)), "observers, while this server is a"
                                + " follower"));
            }
        }
        return ports;
    }

    private static String bound(ServerConfig config, HostPort address) {
        return config.listensOnAllAddresses() ? new HostPort("0.0.0.0", address.port()).toString() : address.toString();
    }
}
