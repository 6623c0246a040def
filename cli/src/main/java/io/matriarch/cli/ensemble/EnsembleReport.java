package io.matriarch.cli.ensemble;

import io.matriarch.cli.contact.Address;
import io.matriarch.cli.contact.Network;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.server.client.PeerAnswer;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of all servers of an ensemble, queried at about the same time.
 *
 * @param servers the servers, ordered by id; servers with an unknown id come last
 * @param configuration the newest membership reported by a Matriarch server, or else the one reported by a ZooKeeper server; null if no
 *     server reported one
 */
record EnsembleReport(List<ServerReport> servers, @Nullable Configuration configuration) {
    private static final String ANY_HOST = "0.0.0.0";

    /** Queries the given servers and any other members that their configuration lists. */
    static EnsembleReport of(Network network, Map<Address, @Nullable Long> addresses) {
        ServerQuery inquiry = new ServerQuery(network);
        List<ServerReport> servers = ask(inquiry, addresses);
        Configuration shown = newest(servers);
        Configuration configuration = shown != null ? shown : inquiry.members(servers);
        if (configuration != null) {
            servers.replaceAll(server -> atItsAddress(server, configuration));
            Map<Address, @Nullable Long> unasked = new LinkedHashMap<>(unasked(configuration, servers));
            addresses.keySet().forEach(unasked::remove);
            servers.addAll(ask(inquiry, unasked));
        }
        return new EnsembleReport(sorted(named(servers, configuration)), configuration);
    }

    private static List<ServerReport> ask(ServerQuery inquiry, Map<Address, @Nullable Long> addresses) {
        List<CompletableFuture<ServerReport>> asked = new ArrayList<>();
        addresses.forEach((address, sid) ->
                asked.add(CompletableFuture.supplyAsync(() -> inquiry.ask(address, sid), EnsembleReport::begin)));
        List<ServerReport> servers = new ArrayList<>();
        for (CompletableFuture<ServerReport> one : asked) {
            ServerReport report = one.join();
            boolean isDouble = report.sid() != null
                    && report.failure() == null
                    && servers.stream().anyMatch(other -> report.sid().equals(other.sid()) && other.failure() == null);
            if (!isDouble) {
                servers.add(report);
            }
        }
        return servers;
    }

    /** Runs each query on its own daemon thread, so that an unresponsive server does not delay the others. */
    private static void begin(Runnable question) {
        Thread thread = new Thread(question, "matriarch-ask");
        thread.setDaemon(true);
        thread.start();
    }

    private static @Nullable Configuration newest(List<ServerReport> servers) {
        Configuration newest = null;
        for (ServerReport server : servers) {
            PeerAnswer standing = server.standing();
            try {
                Configuration shown = standing == null ? null : Configuration.parse(standing.config());
                newest = shown != null && (newest == null || shown.version() > newest.version()) ? shown : newest;
            } catch (MalformedException e) {
                // The server runs another release. The other servers also report the membership.
            }
        }
        return newest;
    }

    private static Map<Address, @Nullable Long> unasked(Configuration configuration, List<ServerReport> servers) {
        Map<Address, @Nullable Long> unasked = new LinkedHashMap<>();
        for (Member member : configuration.members().values()) {
            HostPort client = member.client();
            boolean isAsked = servers.stream()
                    .anyMatch(server -> Long.valueOf(member.sid().value()).equals(server.sid()));
            if (client != null && !isAsked) {
                unasked.put(clientAddress(member, client), member.sid().value());
            }
        }
        return unasked;
    }

    private static Address clientAddress(Member member, HostPort client) {
        String host = client.host().equals(ANY_HOST) ? member.addresses().get(0).host() : client.host();
        return new Address(host, client.port());
    }

    /** Infers a missing server id from the member with the same client address, or from the only member on the same host. */
    private static ServerReport atItsAddress(ServerReport server, Configuration configuration) {
        if (server.sid() != null || server.isStandalone()) {
            return server;
        }
        List<Member> here = configuration.members().values().stream()
                .filter(member -> member.client() == null
                        ? member.addresses().stream().anyMatch(at -> at.host()
                                .equals(server.address().host()))
                        : clientAddress(member, member.client()).equals(server.address()))
                .toList();
        return here.size() == 1 ? server.withSid(here.get(0).sid().value()) : server;
    }

    /** If exactly one server has no id and exactly one id is unassigned, assigns that id to the server. */
    private static List<ServerReport> named(List<ServerReport> servers, @Nullable Configuration configuration) {
        if (configuration == null) {
            return servers;
        }
        Set<Long> free = new TreeSet<>();
        configuration.members().keySet().forEach(sid -> free.add(sid.value()));
        servers.forEach(server -> {
            if (server.sid() != null) {
                free.remove(server.sid());
            }
        });
        boolean isClear = free.size() == 1
                && servers.stream().filter(server -> server.sid() == null).count() == 1;
        long last = isClear ? free.iterator().next() : -1;
        return servers.stream()
                .map(server -> isClear && server.sid() == null ? server.withSid(last) : server)
                .toList();
    }

    private static List<ServerReport> sorted(List<ServerReport> servers) {
        return servers.stream()
                .sorted(Comparator.comparing(ServerReport::sid, Comparator.nullsLast(Comparator.naturalOrder())))
                .toList();
    }

    // --- roles -----------------------------------------------------------------------------------------------------

    /** Returns the leader, or null. If several servers claim to lead, returns the one with the highest epoch. */
    @Nullable
    ServerReport leader() {
        return servers.stream()
                .filter(ServerReport::isLeading)
                .max(Comparator.comparingLong(ServerReport::epoch))
                .orElse(null);
    }

    /** Returns whether the leader was not reached but a follower or observer is serving, which implies that a leader exists. */
    boolean isLedByAnother() {
        return leader() == null && servers.stream().anyMatch(ServerReport::isLed);
    }

    /** Returns the follower or observer with the highest epoch that reports its leader's id, or null. */
    @Nullable
    ServerReport followerReportingLeader() {
        return servers.stream()
                .filter(server -> server.leader() != null)
                .max(Comparator.comparingLong(ServerReport::epoch))
                .orElse(null);
    }

    /** Returns whether no server responded. */
    boolean isUnreachable() {
        return servers.stream().allMatch(server -> server.failure() != null);
    }

    /** Returns whether all servers that responded are standalone. */
    boolean isStandalone() {
        return !isUnreachable()
                && servers.stream().allMatch(server -> server.isStandalone() || server.failure() != null);
    }

    /**
     * Returns the ids of the members that were not queried because their client addresses are unknown. The list is too long if some
     * responding servers did not report their ids; {@link #unaskedCount} gives the exact number.
     */
    List<Long> unasked() {
        Configuration members = configuration;
        List<Long> unasked = members == null
                ? List.of()
                : members.members().keySet().stream()
                        .map(ServerId::value)
                        .filter(sid -> server(sid) == null)
                        .toList();
        return unasked.size() <= unnamedCount() ? List.of() : unasked;
    }

    /** Returns the number of members that were not queried. */
    int unaskedCount() {
        List<Long> unasked = unasked();
        return unasked.isEmpty() ? 0 : unasked.size() - unnamedCount();
    }

    private int unnamedCount() {
        return (int) servers.stream()
                .filter(server -> server.sid() == null && server.failure() == null && !server.isStandalone())
                .count();
    }

    /** Returns messages about the members that were not queried. Empty if all were queried. */
    List<String> unaskedInWords() {
        List<Long> unasked = unasked();
        return unasked.size() == unaskedCount()
                ? unasked.stream()
                        .map(sid -> "server " + sid + " was not queried")
                        .toList()
                : List.of(unaskedCount() + " of the servers "
                        + unasked.stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + " were not queried");
    }

    /**
     * Returns whether {@code these} could form a quorum with the servers that were not queried. If so, the report may be incomplete.
     *
     * @param isDown whether to also count the servers that were queried but did not respond
     */
    boolean couldBeQuorum(List<ServerReport> these, boolean isDown) {
        Configuration members = configuration;
        if (members == null) {
            // Only the listed servers are known. A single listed server cannot be the whole ensemble.
            long silent =
                    servers.stream().filter(server -> server.failure() != null).count();
            return servers.size() == 1 || (isDown && these.size() + silent > voterCount() / 2);
        }
        List<Long> unasked = unasked();
        QuorumVerifier verifier =
                io.matriarch.core.quorum.Membership.of(new ServerId(0), members).ofCommitted();
        return verifier.isQuorum(sid -> {
            ServerReport server = server(sid.value());
            return server == null
                    ? unasked.contains(sid.value())
                    : these.contains(server) || (isDown && server.failure() != null);
        });
    }

    /** Returns the server with this id, or null. */
    @Nullable
    ServerReport server(long sid) {
        return servers.stream()
                .filter(server -> Long.valueOf(sid).equals(server.sid()))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the server is a voter according to the configuration or, without one, according to its role. */
    boolean isVoter(ServerReport server) {
        Configuration members = configuration;
        Long sid = server.sid();
        return (members != null && sid != null)
                ? members.isParticipant(new ServerId(sid))
                : server.role() != PeerState.OBSERVING && !server.isStandalone();
    }

    /** Returns the number of voters. */
    int voterCount() {
        return configuration != null
                ? configuration.participants().size()
                : (int) servers.stream().filter(this::isVoter).count();
    }

    /** Returns the voters that are serving clients, and are therefore synchronized with the leader. */
    List<ServerReport> servingVoters() {
        return servers.stream()
                .filter(server -> server.isServing() && isVoter(server))
                .toList();
    }

    /**
     * Returns whether these servers form a quorum. Applies groups and weights if the membership is known. Otherwise requires a majority of
     * the listed servers.
     */
    boolean isQuorum(List<ServerReport> these) {
        Configuration members = configuration;
        boolean isNamed = these.stream().allMatch(server -> server.sid() != null);
        if (members == null || !isNamed) {
            return these.size() > voterCount() / 2;
        }
        QuorumVerifier verifier =
                io.matriarch.core.quorum.Membership.of(new ServerId(0), members).ofCommitted();
        return verifier.isQuorum(sid ->
                these.stream().anyMatch(server -> Long.valueOf(sid.value()).equals(server.sid())));
    }

    /** Returns the serving voters except {@code one}. */
    List<ServerReport> servingVotersWithout(ServerReport one) {
        return servingVoters().stream().filter(server -> !server.equals(one)).toList();
    }
}
