package io.matriarch.provision.directory;

import io.matriarch.admin.connection.Address;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.wire.ServerId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The contents of {@code ensemble.json}. The running ensemble decides who is a member, and {@link #servers} follows it.
 *
 * @param founded whether the ensemble has served; from then on, empty servers may not form a new one
 * @param generation the number of the current authorities
 * @param policyRevision the revision of the isolation policy from which {@link App#rules} were taken
 */
public record Inventory(
        int format,
        Blueprint blueprint,
        Transport transport,
        boolean founded,
        int generation,
        Rotation rotation,
        List<Server> servers,
        List<App> apps,
        long policyRevision) {
    static final int FORMAT = 2;

    /** Throws IllegalArgumentException if the hosts cannot form one ensemble. */
    public Inventory {
        Set<String> hosts = new HashSet<>();
        for (Server server : servers) {
            if (server.role() != Role.REMOVED && !hosts.add(server.host())) {
                throw new IllegalArgumentException(
                        server.host() + " is listed twice: each server needs its own host or address");
            }
        }
        for (String host : blueprint.hostSettings().keySet()) {
            if (servers.stream().noneMatch(server -> server.host().equals(host))) {
                throw new IllegalArgumentException("hostSettings names '" + host + "', which is not among the servers");
            }
        }
        if (hosts.stream().map(HostNames::isLoopback).distinct().count() > 1) {
            throw new IllegalArgumentException(
                    "servers on other hosts cannot reach a loopback address: " + new TreeSet<>(hosts));
        }
    }

    /**
     * The way in which files reach the hosts.
     *
     * @param ssh a shell command that takes a host and a command, or {@link #NONE}
     * @param software the path of the tarball or Debian package for hosts without Matriarch
     */
    public record Transport(String ssh, @Nullable String software) {
        /** The user copies the files. */
        public static final String NONE = "none";

        public static final Transport DEFAULT =
                new Transport("ssh -o ConnectTimeout=10 -o ServerAliveInterval=10", null);
    }

    /** The stages of a rotation. Every server must have loaded the files of one stage before the next starts. */
    public enum Rotation {
        NONE,
        /** Both generations are trusted. */
        TRUSTED,
        /** Clients have certificates of the next generation. */
        CLIENTS_ISSUED,
        /** Servers have them too. */
        SERVERS_ISSUED
    }

    /** A removed server stays listed, so that its ID is never used again. */
    public enum Role {
        JOINING,
        OBSERVER,
        VOTER,
        REMOVED
    }

    /** One past, present or future member. */
    public record Server(long id, String host, Role role) {
        public Server {
            host = HostNames.parse(host);
        }
    }

    /** Describes a new ensemble in which every host votes. */
    public static Inventory of(Blueprint blueprint, List<String> hosts) {
        List<Server> servers = new ArrayList<>();
        hosts.forEach(host -> servers.add(new Server(servers.size() + 1L, host, Role.VOTER)));
        return new Inventory(FORMAT, blueprint, Transport.DEFAULT, false, 1, Rotation.NONE, servers, List.of(), 0);
    }

    public List<Server> members() {
        return servers.stream()
                .filter(server -> server.role() == Role.VOTER || server.role() == Role.OBSERVER)
                .toList();
    }

    /** Returns the client addresses of the members. */
    public List<Address> addresses() {
        return members().stream()
                .map(server -> blueprint.clientAddress(server.host()))
                .toList();
    }

    /** Returns the latest server with this host or ID. */
    public Optional<Server> find(String hostOrId) {
        return servers.stream()
                .filter(server -> server.host().equalsIgnoreCase(Address.unbracketed(hostOrId))
                        || hostOrId.equals(String.valueOf(server.id())))
                .max(Comparator.comparing((Server server) -> server.role() != Role.REMOVED)
                        .thenComparingLong(Server::id));
    }

    /** Returns the server line of {@code server}. */
    public Member line(Server server, boolean isVoter) {
        return Member.at(
                new ServerId(server.id()),
                isVoter,
                new MemberAddress(server.host(), blueprint.quorumPort(), blueprint.electionPort()));
    }

    /** Gives {@code host} an ID, unless it has one. */
    public Inventory withHost(String host) {
        boolean isListed =
                find(host).filter(server -> server.role() != Role.REMOVED).isPresent();
        return isListed
                ? this
                : with(new Server(servers.stream().mapToLong(Server::id).max().orElse(0) + 1, host, Role.JOINING));
    }

    /** Adds {@code server}, or replaces the one with its ID. */
    public Inventory with(Server server) {
        List<Server> all = Stream.concat(servers.stream().filter(other -> other.id() != server.id()), Stream.of(server))
                .sorted(Comparator.comparingLong(Server::id))
                .toList();
        return new Inventory(format, blueprint, transport, founded, generation, rotation, all, apps, policyRevision);
    }

    /** Adopts the membership of the serving ensemble. */
    public Inventory with(Configuration live) {
        SortedMap<Long, Server> all = new TreeMap<>();
        List<String> hosts = live.members().values().stream()
                .map(member -> member.addresses().get(0).host())
                .toList();
        servers.forEach(server -> all.put(
                server.id(),
                server.role() == Role.JOINING && !hosts.contains(server.host())
                        ? server
                        : new Server(server.id(), server.host(), Role.REMOVED)));
        live.members()
                .forEach((sid, member) -> all.put(
                        sid.value(),
                        new Server(
                                sid.value(),
                                member.addresses().get(0).host(),
                                member.isParticipant() ? Role.VOTER : Role.OBSERVER)));
        return new Inventory(
                format,
                blueprint,
                transport,
                true,
                generation,
                rotation,
                List.copyOf(all.values()),
                apps,
                policyRevision);
    }

    public Optional<App> app(String name) {
        return apps.stream().filter(app -> app.name().equals(name)).findFirst();
    }

    /** Throws IllegalArgumentException if the directory does not have {@code name}. */
    public App requireApp(String name) {
        return app(name)
                .orElseThrow(() -> new IllegalArgumentException("this directory has no application '" + name + "'"));
    }

    /** Returns the applications for which the directory keeps working credentials. */
    public List<App> activeApps() {
        return apps.stream()
                .filter(app -> app.custody() == App.Custody.OWN && !app.revoked())
                .toList();
    }

    /** Throws IllegalArgumentException if the subtree of {@code app} would overlap that of another application. */
    public void requireRoomFor(App app) {
        if (app.path() != null && app(app.name()).map(App::path).equals(Optional.of(app.path()))) {
            return; // an administrator may have given the subtree further owners
        }
        for (App other : apps) {
            if (app.path() != null
                    && other.path() != null
                    && !other.name().equals(app.name())
                    && ((app.path() + "/").startsWith(other.path() + "/")
                            || other.path().startsWith(app.path() + "/"))) {
                throw new IllegalArgumentException((other.custody() == App.Custody.REMOVED ? "the removed" : "the")
                        + " application " + other.name() + " already owns " + other.path()
                        + ". Choose another --path, and give access with 'matriarch app grant'.");
            }
        }
    }

    public Inventory withPolicyRevision(long revision) {
        return new Inventory(format, blueprint, transport, founded, generation, rotation, servers, apps, revision);
    }

    /** Adds {@code app}, or replaces the one with its name. */
    public Inventory with(App app) {
        List<App> all = Stream.concat(
                        apps.stream().filter(other -> !other.name().equals(app.name())), Stream.of(app))
                .toList();
        return new Inventory(format, blueprint, transport, founded, generation, rotation, servers, all, policyRevision);
    }

    public Inventory without(App app) {
        List<App> rest =
                apps.stream().filter(other -> !other.name().equals(app.name())).toList();
        return new Inventory(
                format, blueprint, transport, founded, generation, rotation, servers, rest, policyRevision);
    }

    public Inventory with(Blueprint changed) {
        return new Inventory(format, changed, transport, founded, generation, rotation, servers, apps, policyRevision);
    }

    public Inventory withFounded(boolean isFounded) {
        return new Inventory(
                format, blueprint, transport, isFounded, generation, rotation, servers, apps, policyRevision);
    }

    public Inventory with(Transport changed) {
        return new Inventory(format, blueprint, changed, founded, generation, rotation, servers, apps, policyRevision);
    }

    /** Returns a number that grows with each stage of each rotation. */
    int stage() {
        return generation * Rotation.values().length + rotation.ordinal();
    }

    /** Moves to the next stage of a rotation. */
    public Inventory rotated() {
        Rotation next = switch (rotation) {
            case NONE -> Rotation.TRUSTED;
            case TRUSTED -> Rotation.CLIENTS_ISSUED;
            case CLIENTS_ISSUED -> Rotation.SERVERS_ISSUED;
            case SERVERS_ISSUED -> Rotation.NONE;
        };
        return new Inventory(
                format,
                blueprint,
                transport,
                founded,
                next == Rotation.NONE ? generation + 1 : generation,
                next,
                servers,
                apps,
                policyRevision);
    }
}
