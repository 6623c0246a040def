package io.matriarch.provision.adopt;

import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.server.config.ClientTlsSettings;
import io.matriarch.server.config.ConfigLine;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.config.ServerConfig;
import io.matriarch.server.tls.HostnameForecast;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The id, directory, ports and zoo.cfg of an observer that runs next to a server, and that the ensemble's configuration does not list.
 *
 * <p>A leader accepts a learner with any id, and voters reply to any poll, so no other server needs a change. On the same host, the
 * server's certificates, Kerberos principal and firewall rules also fit the observer.
 */
final class ObserverLayout {
    /** The prefixes of the keys that the observer must not inherit. */
    private static final List<String> REPLACED = List.of(
            "dataDir",
            "dataLogDir",
            "clientPort",
            "secureClientPort",
            "server.",
            "group.",
            "weight.",
            "dynamicConfigFile",
            "reconfigEnabled",
            "peerType",
            "oraclePath",
            "observerMasterPort",
            "observer.syncEnabled",
            "autopurge.purgeInterval",
            "admin.enableServer",
            "console.",
            "metricsProvider.",
            "matriarch.leader.");

    private static final long FIRST_ID = 101;
    /** TTL znodes need an id below 255, and {@code ensemble verify} takes its ids from the top. */
    private static final long LAST_ID = 240;

    private static final int PORT_DISTANCE = 10;
    private static final int FIRST_PORT = 1024;
    private static final int LAST_PORT = 65_535;

    private final ServerConfig config;
    private final List<ConfigLine> inherited;
    private final Set<Integer> takenPorts = new HashSet<>();
    private final List<String> lines = new ArrayList<>();
    private final List<String> endpoints = new ArrayList<>();

    /** Requires an ensemble with a free id. {@code inherited} are the lines of the server's files. */
    ObserverLayout(ServerConfig config, List<ConfigLine> inherited) {
        this.config = config;
        this.inherited = inherited;
        // A configured port can be closed for now, such as the quorum port of a follower.
        for (ConfigLine line : inherited) {
            Stream.of(line.value().split("\\D+", -1))
                    .filter(number -> number.matches("\\d{1,5}"))
                    .forEach(number -> takenPorts.add(Integer.valueOf(number)));
        }
        // One level further down, because a new server warns of a database in the parent of its dataDir.
        lines.add("dataDir=" + escaped(directoryFor(config).resolve("data").toString()));
        config.clientAddress().ifPresent(address -> addClientPort("clientPort", address, ""));
        config.clientTls()
                .map(ClientTlsSettings::address)
                .ifPresent(address -> addClientPort("secureClientPort", address, " (TLS)"));
        addMembers();
        // With reconfigEnabled, the observer would adopt the leader's configuration, which lacks it.
        lines.add("reconfigEnabled=false");
        lines.add("admin.enableServer=false");
        // The observer shares the server's disk, and must neither delay its fsyncs nor fill it.
        lines.add("observer.syncEnabled=false");
        lines.add("autopurge.purgeInterval=1");
    }

    /** The data directory is the only place that the server's user is known to be able to write. */
    static Path directoryFor(ServerConfig config) {
        return config.dataDir().toAbsolutePath().normalize().resolve("matriarch-observer");
    }

    static boolean exists(ServerConfig config) {
        return Files.exists(directoryFor(config).resolve("zoo.cfg"));
    }

    /**
     * Returns an id that differs for each member's observer. Session IDs start with the lowest byte of their server's id, so that byte must
     * be unique. An id above the members' is preferred, because the voters then never connect to the observer.
     */
    static Optional<ServerId> idFor(ServerConfig config) {
        List<Long> ids =
                config.members().stream().map(member -> member.sid().value()).toList();
        long highest = ids.stream().max(Comparator.naturalOrder()).orElse(0L);
        return LongStream.rangeClosed(FIRST_ID, LAST_ID)
                .filter(id -> ids.stream().noneMatch(used -> (used & 0xff) == id))
                .boxed()
                .sorted(Comparator.comparing(id -> id < highest))
                .skip(ids.stream().filter(id -> id < config.self().value()).count())
                .findFirst()
                .map(ServerId::new);
    }

    /** Returns a sed script that deletes the replaced lines from the server's zoo.cfg. Its secrets thus need not be printed. */
    String filter() {
        return REPLACED.stream()
                .filter(prefix -> inherited.stream().anyMatch(line -> line.key().startsWith(prefix)))
                .map(prefix -> prefix.replace(".", "\\."))
                .collect(Collectors.joining("|", "/^\\s*(", ")/d"));
    }

    /** Returns the lines to append to the filtered file. */
    List<String> lines() {
        return lines;
    }

    /** Returns the addresses for clients, as text. */
    String endpoints() {
        return String.join(" or ", endpoints);
    }

    private void addClientPort(String key, HostPort address, String remark) {
        int port = freePortAfter(address.port());
        lines.add(key + "=" + port);
        if (!address.isWildcard()) {
            lines.add(key + "Address=" + address.host());
        }
        endpoints.add((address.isWildcard() ? "port " + port + " of this host" : new HostPort(address.host(), port))
                + remark);
    }

    /** The lines have no client addresses, because Curator would read them from /zookeeper/config and leave the observer. */
    private void addMembers() {
        for (MemberConfig member : config.members()) {
            List<MemberAddress> addresses =
                    member.addresses().stream().map(this::reachable).toList();
            lines.add(new MemberConfig(member.sid(), addresses, member.isParticipant(), null)
                    .configLine()
                    .replaceFirst(":participant$", ""));
        }
        MemberConfig own = config.ownEntry().orElseThrow();
        lines.add(new MemberConfig(
                        idFor(config).orElseThrow(),
                        own.host(),
                        freePortAfter(own.quorumPort()),
                        freePortAfter(own.electionPort()),
                        false,
                        null)
                .configLine());
        config.groups()
                .ifPresent(groups -> lines.addAll(groups.configText().lines().toList()));
    }

    /** A server's own line can have a wildcard. The observer needs a host to connect to, which the certificate must name. */
    private MemberAddress reachable(MemberAddress address) {
        return address.isWildcard()
                ? new MemberAddress(
                        HostnameForecast.quorumHost(config).orElse("localhost"),
                        address.quorumPort(),
                        address.electionPort())
                : address;
    }

    private int freePortAfter(int used) {
        int port = used + PORT_DISTANCE;
        for (int tried = 0; tried < LAST_PORT; tried++, port++) {
            port = port < FIRST_PORT || port > LAST_PORT ? FIRST_PORT : port;
            if (takenPorts.add(port) && isFree(port)) {
                break;
            }
        }
        return port;
    }

    /** The socket never listens. */
    private static boolean isFree(int port) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    /** zoo.cfg is a properties file in Latin-1. */
    private static String escaped(String value) {
        return value.chars()
                .mapToObj(c -> c == '\\' || c > '~' ? "\\u%04x".formatted(c) : Character.toString(c))
                .collect(Collectors.joining());
    }
}
