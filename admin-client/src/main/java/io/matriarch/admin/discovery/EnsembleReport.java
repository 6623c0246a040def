package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.admin.connection.Network;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of all servers of an ensemble, queried at about the same time.
 *
 * @param servers the servers, ordered by id; servers with an unknown id come last
 * @param configuration the newest membership reported by a Matriarch server, or else the one reported by a ZooKeeper server; null if no
 *     server reported one
 */
public record EnsembleReport(
        List<ServerReport> servers, @Nullable Configuration configuration) {
    /** Queries the given servers and the other members that can be discovered from them. */
    public static EnsembleReport of(Network network, Map<Address, @Nullable Long> addresses) {
        return new EnsembleDiscovery(network, addresses).report();
    }

    // --- roles -----------------------------------------------------------------------------------------------------

    /** Returns the leader, or null. If several servers claim to lead, returns the one with the highest epoch. */
    public @Nullable ServerReport leader() {
        return servers.stream()
                .filter(ServerReport::isLeading)
                .max(Comparator.comparingLong(ServerReport::epoch))
                .orElse(null);
    }

    /** Returns whether the leader was not reached but a follower or observer is serving, which implies that a leader exists. */
    public boolean isLedByAnother() {
        return leader() == null && servers.stream().anyMatch(ServerReport::isLed);
    }

    /** Returns the follower or observer with the highest epoch that reports its leader's id, or null. */
    public @Nullable ServerReport followerReportingLeader() {
        return servers.stream()
                .filter(server -> server.leader() != null)
                .max(Comparator.comparingLong(ServerReport::epoch))
                .orElse(null);
    }

    /** Returns whether no server responded. */
    public boolean isUnreachable() {
        return servers.stream().allMatch(server -> server.failure() != null);
    }

    /** Returns the address of each server that did not respond, with the reason. */
    public String describeFailures() {
        return servers.stream()
                .filter(server -> server.failure() != null)
                .map(server -> server.address() + ": " + server.failure())
                .collect(Collectors.joining(", "));
    }

    /** Returns whether all servers that responded are standalone. */
    public boolean isStandalone() {
        return !isUnreachable()
                && servers.stream().allMatch(server -> server.isStandalone() || server.failure() != null);
    }

    /**
     * Returns the ids of the members that were not queried because their client addresses are unknown. The list is too long if the ids
     * of some queried servers are unknown; {@link #unqueriedCount} gives the exact number.
     */
    public List<Long> unasked() {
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
    public int unqueriedCount() {
        List<Long> unasked = unasked();
        return unasked.isEmpty() ? 0 : unasked.size() - unnamedCount();
    }

    private int unnamedCount() {
        return (int) servers.stream()
                .filter(server -> server.sid() == null && !server.isStandalone())
                .count();
    }

    /** Returns messages about the members that were not queried. Empty if all were queried. */
    public List<String> describeUnqueried() {
        List<Long> unasked = unasked();
        return unasked.size() == unqueriedCount()
                ? unasked.stream()
                        .map(sid -> "server " + sid + " was not queried")
                        .toList()
                : List.of(unqueriedCount() + " of the servers "
                        + unasked.stream().map(String::valueOf).collect(Collectors.joining(", "))
                        + " were not queried");
    }

    /**
     * Returns whether {@code these} could form a quorum with the servers that were not queried. If so, the report may be incomplete.
     *
     * @param isDown whether to also count the servers that were queried but did not respond
     */
    public boolean couldBeQuorum(List<ServerReport> these, boolean isDown) {
        Configuration members = configuration;
        if (members == null) {
            // Only the listed servers are known. A single listed server cannot be the whole ensemble.
            long silent =
                    servers.stream().filter(server -> server.failure() != null).count();
            return servers.size() == 1 || (isDown && these.size() + silent > voterCount() / 2);
        }
        List<Long> unasked = unasked();
        boolean hasUnnamedSilent =
                servers.stream().anyMatch(server -> server.sid() == null && server.failure() != null);
        QuorumVerifier verifier =
                io.matriarch.core.quorum.Membership.of(new ServerId(0), members).ofCommitted();
        return verifier.isQuorum(sid -> {
            ServerReport server = server(sid.value());
            return server == null
                    ? unasked.contains(sid.value()) || (isDown && hasUnnamedSilent)
                    : these.contains(server) || (isDown && server.failure() != null);
        });
    }

    /** Returns the server with this id, or null. */
    public @Nullable ServerReport server(long sid) {
        return servers.stream()
                .filter(server -> Long.valueOf(sid).equals(server.sid()))
                .findFirst()
                .orElse(null);
    }

    /** Returns whether the server is in the membership. A server that was removed, or is not yet added, can still follow the leader. */
    public boolean isMember(ServerReport server) {
        Configuration members = configuration;
        Long sid = server.sid();
        if (members == null) {
            return true;
        }
        return sid != null
                ? members.member(new ServerId(sid)) != null
                : !server.isStandalone()
                        && members.members().keySet().stream().anyMatch(id -> server(id.value()) == null);
    }

    /** Returns whether more addresses in {@code --servers} could complete this report. */
    public boolean lacksAddresses() {
        if (configuration != null) {
            return unqueriedCount() > 0;
        }
        // Without a membership, assume that the user listed all servers, unless that contradicts the responses.
        return servers.size() == 1
                || (isLedByAnother() && servers.stream().allMatch(server -> server.failure() == null));
    }

    /** Returns whether the server is a voter according to the configuration or, without one, according to its role. */
    public boolean isVoter(ServerReport server) {
        Configuration members = configuration;
        Long sid = server.sid();
        return (members != null && sid != null)
                ? members.isParticipant(new ServerId(sid))
                : server.role() != PeerState.OBSERVING && !server.isStandalone() && isMember(server);
    }

    /** Returns the number of voters. */
    public int voterCount() {
        return configuration != null
                ? configuration.participants().size()
                : (int) servers.stream().filter(this::isVoter).count();
    }

    /** Returns the voters that are serving clients, and are therefore synchronized with the leader. */
    public List<ServerReport> servingVoters() {
        return servers.stream()
                .filter(server -> server.isServing() && isVoter(server))
                .toList();
    }

    /**
     * Returns whether these servers form a quorum. Applies groups and weights if the membership is known. Otherwise requires a majority of
     * the listed servers.
     */
    public boolean isQuorum(List<ServerReport> these) {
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
    public List<ServerReport> servingVotersWithout(ServerReport one) {
        return servingVoters().stream().filter(server -> !server.equals(one)).toList();
    }
}
