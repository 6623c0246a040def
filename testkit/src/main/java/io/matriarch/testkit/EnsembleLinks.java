package io.matriarch.testkit;

import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.link.Route;
import io.matriarch.testkit.network.Link;
import io.matriarch.testkit.network.Network;
import io.matriarch.testkit.network.Relay;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The network topology of an ensemble: one link for each pair of servers, and one between each server and its clients. */
final class EnsembleLinks implements AutoCloseable {
    private final @Nullable Network network;
    private final Map<Long, Map<Long, Link>> pairs = new HashMap<>();
    private final List<Link> links = new ArrayList<>();

    private EnsembleLinks(@Nullable Network network) {
        this.network = network;
    }

    /** Returns a topology with direct connections and no links. */
    static EnsembleLinks direct() {
        return new EnsembleLinks(null);
    }

    /** Returns a topology with a link between each pair of {@code members}. */
    static EnsembleLinks linked(List<MemberConfig> members) {
        Network network = new Network();
        EnsembleLinks wiring = new EnsembleLinks(network);
        for (MemberConfig one : members) {
            for (MemberConfig other : members) {
                long low = one.sid().value();
                long high = other.sid().value();
                if (low < high) {
                    Link link = network.link("between servers " + low + " and " + high);
                    wiring.links.add(link);
                    wiring.pairs.computeIfAbsent(low, sid -> new HashMap<>()).put(high, link);
                    wiring.pairs.computeIfAbsent(high, sid -> new HashMap<>()).put(low, link);
                }
            }
        }
        return wiring;
    }

    boolean isLinked() {
        return network != null;
    }

    List<Link> links() {
        return links;
    }

    /** The link of a pair of servers. */
    Link between(long one, long other) {
        Link link = pairs.getOrDefault(one, Map.of()).get(other);
        if (link == null) {
            throw new IllegalArgumentException("there is no link between servers " + one + " and " + other);
        }
        return link;
    }

    /** Returns the route for connections from server {@code own} to {@code members}, or null for direct connections. */
    @Nullable
    Route routeOf(long own, List<MemberConfig> members, int connectTimeoutMillis) {
        if (network == null) {
            return null;
        }
        Map<Integer, Relay> relays = new HashMap<>();
        for (MemberConfig member : members) {
            if (member.sid().value() != own) {
                Link link = between(own, member.sid().value());
                for (int port : new int[] {member.quorumPort(), member.electionPort()}) {
                    relays.put(port, network.relay(link, 0, () -> port));
                }
            }
        }
        return wanted -> {
            Relay relay = relays.get(wanted.getPort());
            return relay == null
                    ? CompletableFuture.<InetSocketAddress>completedFuture(wanted)
                    : relay.prepare(connectTimeoutMillis);
        };
    }

    /** Opens a relay for the clients of server {@code sid}, which listens at {@code target}. Requires {@link #isLinked}. */
    Clients clientsOf(long sid, int port, Relay.Target target) {
        Network used = network;
        if (used == null) {
            throw new IllegalStateException("the ensemble uses direct connections and has no links");
        }
        Link link = used.link("between server " + sid + " and its clients");
        links.add(link);
        return new Clients(link, used.relay(link, port, target).port());
    }

    /** The link between a server and its clients, and the port that they connect to. */
    record Clients(Link link, int port) {}

    /** Closes all connections. */
    @Override
    public void close() {
        if (network != null) {
            network.close();
        }
    }
}
