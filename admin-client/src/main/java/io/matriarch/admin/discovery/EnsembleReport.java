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
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The state of all servers of an ensemble, queried at about the same time.
 *
 * @param servers the servers, ordered by id; servers with an unknown id come last
 * @param configuration the newest membership that a server reports, and the leader's if the servers' files have different voters; null if
 *     it is unknown
 */
public record EnsembleReport(
        List<ServerReport> servers, @Nullable Configuration configuration) {
    /** Queries the given servers and the other members that can be discovered from them. */
    public static EnsembleReport of(Network network, Map<Address, @Nullable Long> addresses) {
        return new EnsembleDiscovery(network, addresses).report();
    }

    // --- roles -----------------------------------------------------------------------------------------------------

    /**
     * Returns the leader, or null. If several servers claim to lead, returns the one with the highest epoch. That can be a server that runs
     * by itself with a wrong configuration, so a command that changes anything must use {@link #soleLeader}.
     */
    public @Nullable ServerReport leader() {
        return servers.stream()
                .filter(ServerReport::isLeading)
                .max(Comparator.comparingLong(ServerReport::epoch))
                .orElse(null);
    }

    /** Returns the leader, or null if there is none or another server contradicts it. */
    public @Nullable ServerReport soleLeader() {
        return describeRivalLeader() == null ? leader() : null;
    }

    /** Names the leader and a server that contradicts it, with advice. Returns null if there is no such pair. */
    public @Nullable String describeRivalLeader() {
        return RivalLeaders.describe(this);
    }

    /** Names a standalone server that is listed next to another, even a silent one, with advice. Returns null if there is none. */
    public @Nullable String describeStrayStandalone() {
        return servers.stream()
                .filter(server -> server.isStandalone() && servers.size() > 1)
                .findFirst()
                .map(server ->
                        server.address() + " is a standalone server, which does not share the data of the others;"
                                + " list only that server if this is intended, and otherwise stop it")
                .orElse(null);
    }

    /** Returns why the servers may have more than one leader or be more than one ensemble, or null if nothing shows that. */
    public @Nullable String whyLeaderIsContested() {
        String separate = whyNotOneEnsemble();
        return separate != null ? separate : describeRivalLeader();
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

    /** Returns whether the servers that have not responded could be a quorum by themselves. */
    public boolean couldSilentServersBeQuorum() {
        return couldBeQuorum(server -> server.failure() != null);
    }

    /** Returns whether {@code these} could form a quorum with the servers that were not read, other than {@code absent}. */
    public boolean couldBeQuorumWithout(ServerReport absent, List<ServerReport> these) {
        return couldBeQuorum(server -> these.contains(server) || (server.isUnreadable() && !server.equals(absent)));
    }

    /** Returns whether the servers that {@code counts} could form a quorum with the members that were not queried. */
    public boolean couldBeQuorum(Predicate<ServerReport> counts) {
        Configuration members = configuration;
        if (members == null) {
            // Only the listed servers are known. A single listed server cannot be the whole ensemble.
            return servers.size() == 1 || servers.stream().filter(counts).count() > voterCount() / 2;
        }
        List<Long> unasked = unasked();
        boolean hasUnnamedSilent =
                servers.stream().filter(counts).anyMatch(server -> server.sid() == null && server.failure() != null);
        QuorumVerifier verifier =
                io.matriarch.core.quorum.Membership.of(new ServerId(0), members).ofCommitted();
        return verifier.isQuorum(sid -> {
            ServerReport server = server(sid.value());
            return server == null ? unasked.contains(sid.value()) || hasUnnamedSilent : counts.test(server);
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

    /** Returns the voters that are serving clients, and are therefore synchronized with the leader. See {@link #votersAmong}. */
    public List<ServerReport> servingVoters() {
        return votersAmong(servers);
    }

    /**
     * Returns those of {@code these} whose votes can be relied on if only {@code these} run. A server that observes does not vote, whatever
     * the membership says. A server that lists other voters needs a quorum of its own list, because it cannot finish an election without
     * one. That is the case in a change of the membership by rolling restart.
     */
    public List<ServerReport> votersAmong(List<ServerReport> these) {
        List<ServerReport> voting = these.stream()
                .filter(server -> server.isServing() && !server.isStandalone() && server.role() != PeerState.OBSERVING)
                .toList();
        while (true) {
            List<ServerReport> present = voting;
            voting = present.stream()
                    .filter(server -> {
                        Configuration own = differentMembers(server);
                        return own == null || isQuorumOf(own, present);
                    })
                    .toList();
            if (voting.size() == present.size()) {
                return voting.stream().filter(this::isVoter).toList();
            }
        }
    }

    /** Returns the server's own membership if it has other voters than {@link #configuration}, or else null. */
    private @Nullable Configuration differentMembers(ServerReport server) {
        Configuration members = configuration;
        Configuration own = server.view().members();
        return members == null || own == null || OwnView.haveSameVoters(own, members) ? null : own;
    }

    /** Returns how a serving member contradicts the membership, or null if it does not. The text starts with the server's name. */
    public @Nullable String disagreement(ServerReport server) {
        Configuration members = configuration;
        if (members == null || !server.isServing() || server.isStandalone() || !isMember(server)) {
            return null;
        } else if (isVoter(server) == (server.role() == PeerState.OBSERVING)) {
            return server.name()
                    + (isVoter(server)
                            ? " is a voter in the membership, but runs as an observer and does not vote"
                            : " is an observer in the membership, but runs as a voter");
        }
        Configuration own = differentMembers(server);
        if (own == null) {
            return null;
        }
        return own.participants().equals(members.participants())
                ? server.name() + " has other groups or weights than the membership"
                : server.name() + " lists the voters " + own.participants() + ", but the membership has "
                        + members.participants();
    }

    /** Returns why the servers are not one ensemble, or null if nothing shows that. No conclusion about their quorum is valid then. */
    public @Nullable String whyNotOneEnsemble() {
        List<ServerReport> responding =
                servers.stream().filter(server -> server.failure() == null).toList();
        if (isStandalone() && responding.size() > 1) {
            return responding.stream()
                            .map(server -> server.address().toString())
                            .collect(Collectors.joining(", "))
                    + " are separate standalone servers, which do not share their data";
        }
        for (int i = 0; i < responding.size(); i++) {
            ServerReport one = responding.get(i);
            for (ServerReport other : responding.subList(i + 1, responding.size())) {
                String both = "the servers at " + one.address() + " and " + other.address();
                if (one.isForeignTo(other)) {
                    return both
                            + (one.view().hasOtherEnsembleId(other.view())
                                    ? " belong to different ensembles"
                                    : " have no server line in common, so they may belong to different ensembles");
                } else if (one.sid() != null && one.sid().equals(other.sid())) {
                    return both + " both have the id " + one.sid();
                }
            }
        }
        return null;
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
        return isQuorumOf(members, these);
    }

    private static boolean isQuorumOf(Configuration members, List<ServerReport> these) {
        QuorumVerifier verifier =
                io.matriarch.core.quorum.Membership.of(new ServerId(0), members).ofCommitted();
        return verifier.isQuorum(sid ->
                these.stream().anyMatch(server -> Long.valueOf(sid.value()).equals(server.sid())));
    }

    /** Returns the voters that would be serving without {@code one}. */
    public List<ServerReport> servingVotersWithout(ServerReport one) {
        return votersAmong(
                servers.stream().filter(server -> !server.equals(one)).toList());
    }
}
