package io.matriarch.server.waiting;

import io.matriarch.core.peer.IntegrityStatus;
import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.Membership;
import io.matriarch.server.config.MemberConfig;
import io.matriarch.server.link.Contact;
import io.matriarch.server.link.Contacts;
import io.matriarch.server.link.Obstacle;
import io.matriarch.server.metrics.OverloadCount;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.HostPort;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Explains why a server is not serving: how many voters are needed, how many are available, and the problem with each other voter. */
final class WaitReport {
    private static final String NO_DATABASE =
            "has no database and cannot vote, because its snapshots and logs are missing; copy them from a backup or another"
                    + " server or, to start the whole ensemble empty, create an empty file named initialize in each dataDir, then restart";

    /** The time during which missing servers are assumed to be still starting. */
    private static final int START_SECONDS = 30;

    private final PeerStatus status;
    private final Configuration members;
    private final Membership membership;
    private final ServerId self;
    private final Contacts election;
    private final Contacts quorum;
    private final Set<ServerId> swapped;
    private final boolean hasDatabase;
    private final boolean isTooSmall;
    private final long now;
    private final List<ServerId> availableVoters = new ArrayList<>();

    /**
     * Creates a report of the current state.
     *
     * @param ways the state of the connections to the other servers
     * @param swapped the servers whose election port refuses connections while their quorum port accepts them
     * @param hasDatabase whether this server has a database and can therefore vote
     * @param isTooSmall whether the leader keeps this server out because of its heap
     * @param now the monotonic time, in nanoseconds
     */
    WaitReport(
            PeerStatus status,
            WaitWatch.Ways ways,
            Set<ServerId> swapped,
            boolean hasDatabase,
            boolean isTooSmall,
            long now) {
        this.status = status;
        this.members = status.configuration();
        this.self = status.self();
        this.membership = Membership.of(self, members, status.lastSeenConfiguration());
        this.election = ways.election();
        this.quorum = ways.quorum();
        this.hasDatabase = hasDatabase;
        this.isTooSmall = isTooSmall;
        this.swapped = swapped;
        this.now = now;
        for (ServerId voter : membership.active().voters()) {
            if (voter.equals(self)
                    ? !hasNoDatabase()
                    : isAvailable(election.with(voter))
                            && !status.integrity().foreignPeers().containsKey(voter)
                            && !isFormerMember(election.with(voter).word())) {
                availableVoters.add(voter);
            }
        }
    }

    /** Returns the voters that are reachable and can vote, including this server. */
    List<ServerId> availableVoters() {
        return availableVoters;
    }

    /**
     * Returns the report as one line, without this server's name.
     *
     * @param hasServed whether this server has served clients since it started
     */
    String text(long seconds, boolean hasServed) {
        StringBuilder text = new StringBuilder(headline(seconds));
        if (!hasServed && seconds < START_SECONDS && areOthersStarting()) {
            text.append(". This is normal while the other servers start");
        }
        return text.append(details()).toString();
    }

    /** Returns whether too few voters are available to elect a leader, and this server has data to recover from. */
    boolean isQuorumLost() {
        return status.role() == PeerState.LOOKING
                && hasDatabase
                && members.member(self) != null
                && leaderOfOthers() == null
                && !isQuorumAvailable();
    }

    /** Returns one sentence for each server that has a problem. Each is preceded by ". ". */
    String details() {
        StringBuilder text = new StringBuilder();
        IntegrityStatus integrity = status.integrity();
        if (integrity.damage() != null || integrity.disputedZxid() != null) {
            text.append(". About this server: ").append(integrity.warnings().get(0));
        } else if (!integrity.awaitedVoters().isEmpty()) {
            text.append(". About this server: it ").append(integrity.awaitedSentence());
        } else if (integrity.isEmptyMember()) {
            boolean hasLeader = status.role() != PeerState.LOOKING || leaderOfOthers() != null;
            text.append(". About this server: it has ")
                    .append(integrity.holdsCopy() ? "only a provisional copy of the data" : "no data")
                    .append(hasLeader ? "" : ", and waits for the other voters to elect a leader");
        } else if (status.role() == PeerState.LOOKING && members.isParticipant(self) && hasNoDatabase()) {
            text.append(". About this server: it ").append(NO_DATABASE);
        }
        for (ServerId voter : membership.active().voters()) {
            String what = voter.equals(self) ? null : problemOf(voter);
            if (what != null) {
                text.append(". About server ").append(voter).append(": ").append(what);
            }
        }
        return text.toString();
    }

    private boolean isAvailable(Contact contact) {
        Notification notification = contact.word();
        return notification != null && contact.obstacle(now) == null && !hasNoDatabase(notification);
    }

    /** Whether the sender's history predates the recovery of this ensemble (ZAB-20). */
    private boolean isFormerMember(@Nullable Notification notification) {
        return notification != null && status.integrity().ensemble().isFormerEpoch(notification.peerEpoch());
    }

    private boolean hasNoDatabase() {
        return !hasDatabase;
    }

    private static boolean hasNoDatabase(Notification notification) {
        return notification.state() == PeerState.LOOKING && notification.zxid().equals(Zxid.NONE);
    }

    private static boolean holdsCopy(Notification notification) {
        HistoryClaim claim = notification.claim();
        return claim != null && claim.stored() != null && claim.stored().isCopy();
    }

    /** Returns whether the only problem is that some voters have not responded yet. */
    private boolean areOthersStarting() {
        return hasDatabase
                && !isQuorumAvailable()
                && membership.active().voters().stream()
                        .allMatch(voter -> voter.equals(self) || mayBeStarting(voter) || problemOf(voter) == null);
    }

    private boolean mayBeStarting(ServerId voter) {
        Contact contact = election.with(voter);
        Obstacle obstacle = contact.obstacle(now);
        return contact.word() == null
                && contact.claimed().isEmpty()
                && !swapped.contains(voter)
                && (obstacle == null || obstacle.kind().compareTo(Obstacle.Kind.HUNG_UP) < 0);
    }

    // --- headline ----------------------------------------------------------------------------------------------------

    private String headline(long seconds) {
        return switch (status.role()) {
            case LEADING ->
                "elected, and not able to lead for " + seconds + " s: " + needed() + " are needed, and "
                        + whyNotJoined();
            case FOLLOWING, OBSERVING ->
                "not up to date for " + seconds + " s: server " + status.leader() + " is the leader, and "
                        + whyNotUpToDate();
            case LOOKING -> "no leader for " + seconds + " s: " + count();
        };
    }

    private String whyNotUpToDate() {
        return isTooSmall
                ? "this server cannot join: " + OverloadCount.TOO_SMALL
                : "this server is still synchronizing (" + status.phase() + "); the leader's log shows what it sends";
    }

    private String whyNotJoined() {
        if (!status.integrity().uncountedVoters().isEmpty()) {
            return status.integrity().uncountedSentence();
        }
        return status.learners() == 0
                ? "no other server has connected; their logs show whether they reach its quorum port" + ownQuorumPort()
                : "too few of the " + status.learners() + " connected servers have synchronized; check their logs";
    }

    private String count() {
        if (members.member(self) == null) {
            return "the committed configuration does not include this server; "
                    + (leaderOfOthers() == null
                            ? "if it was being added, keep it running, because the election may need its vote"
                            : "add it with 'reconfig', or stop it");
        }
        ServerId leader = leaderOfOthers();
        if (leader != null) {
            return "server " + leader + " is the leader, but this server has not joined it";
        } else if (!members.isParticipant(self)) {
            return "this server is an observer, and "
                    + (availableVoters.isEmpty() ? "no voter responds" : "no leader is known to " + heard());
        }
        if (availableVoters.isEmpty()) {
            return needed() + " are needed, and no reachable voter has a database";
        }
        String present = availableVoters.size() == 1
                ? "only server " + availableVoters.get(0) + " is available"
                : heard() + " are available";
        return needed() + " are needed, and " + present
                + (isQuorumAvailable() ? ", but they have not finished an election" : "");
    }

    /** Returns the voter that reports itself as the leader, or null if there is none. */
    private @Nullable ServerId leaderOfOthers() {
        for (ServerId voter : availableVoters) {
            Notification notification = election.with(voter).word();
            if (!voter.equals(self) && notification != null && notification.state() == PeerState.LEADING) {
                return voter;
            }
        }
        return null;
    }

    private String ownQuorumPort() {
        Member own = members.member(self);
        return own == null
                ? ""
                : MemberConfig.of(own).quorumAddresses().stream()
                        .map(HostPort::toString)
                        .collect(Collectors.joining(" and ", ", ", ""));
    }

    private String heard() {
        return (availableVoters.size() == 1 ? "server " : "servers ") + ServerLists.names(availableVoters);
    }

    private String needed() {
        Configuration next = membership.lastSeen();
        return membership.isPending() && !next.equalsIgnoringVersion(members)
                ? quorumOf(members) + " and " + quorumOf(next) + " of an unfinished reconfiguration ("
                        + ServerLists.names(next.participants()) + ")"
                : quorumOf(members);
    }

    private static String quorumOf(Configuration configuration) {
        int voters = configuration.participants().size();
        return configuration.groups() == null
                ? voters / 2 + 1 + " of " + voters + " voters"
                : "a hierarchical quorum of " + voters + " voters";
    }

    private boolean isQuorumAvailable() {
        return membership.active().isQuorum(availableVoters::contains);
    }

    // --- problems with individual servers ----------------------------------------------------------------------------

    private @Nullable String problemOf(ServerId voter) {
        EnsembleId foreign = status.integrity().foreignPeers().get(voter);
        if (foreign != null && foreign.isKnown()) {
            EnsembleId own = status.integrity().ensemble();
            return "it belongs to another ensemble, "
                    + (foreign.conflictsWith(own)
                            ? foreign + ", and this server belongs to " + own
                            : "which split from this one when a server lost its disk and was taken for a new one")
                    + "; stop the servers whose data you give up, and run 'matriarch set-aside ZOO_CFG' on each";
        }
        Contact contact = election.with(voter);
        Obstacle obstacle = contact.obstacle(now);
        Member member = members.member(voter);
        String otherPort = member == null ? null : ServerLists.otherPort(member, contact.claimed());
        if (otherPort != null) {
            return otherPort + "; use the same server lines on all servers";
        } else if (obstacle != null && serverAtAddressOf(voter) != null) {
            return obstacle.text() + ", and the server at that address identifies itself as server "
                    + serverAtAddressOf(voter) + "; correct the server lines, or dataDir/myid on that server";
        } else if (obstacle != null) {
            return obstacleOf(voter, obstacle, election.turnedAwayFrom(now, contact.reached()));
        }
        Notification notification = contact.word();
        if (notification == null) {
            return "it has not responded yet";
        }
        if (isFormerMember(notification)) {
            return "it has data from before this ensemble was recovered; stop it, run 'matriarch set-aside ZOO_CFG', and start it";
        }
        if (hasNoDatabase(notification) && holdsCopy(notification)) {
            return "it has only a provisional copy of the data, and does not vote while a voter that may have newer data is"
                    + " missing; check its log";
        } else if (hasNoDatabase(notification)
                && notification.claim() != null
                && !notification.claim().isBlank()) {
            return "its data is damaged or disputed, so it cannot vote; check its log";
        } else if (hasNoDatabase(notification)
                && notification.claim() != null
                && notification.claim().verified().equals(Zxid.ZERO)) {
            return "it has no data, and does not vote while a voter that may have newer data is missing; check its log";
        } else if (hasNoDatabase(notification)) {
            return "it " + NO_DATABASE;
        }
        String difference = ServerLists.difference(self, members, notification.config());
        if (difference != null) {
            return difference + "; use the same server lines on all servers";
        }
        return status.role() == PeerState.LOOKING && isQuorumAvailable()
                ? describeVote(
                        voter,
                        notification.state(),
                        notification.leader(),
                        quorum.with(voter).obstacle(now))
                : null;
    }

    /** Returns another server that reports the election address configured for {@code voter}, or null if there is none. */
    private @Nullable ServerId serverAtAddressOf(ServerId voter) {
        Member member = members.member(voter);
        for (ServerId other : members.members().keySet()) {
            List<HostPort> claimed = election.with(other).claimed();
            if (!other.equals(voter)
                    && member != null
                    && MemberConfig.of(member).electionAddresses().stream().anyMatch(claimed::contains)) {
                return other;
            }
        }
        return null;
    }

    private String obstacleOf(ServerId voter, Obstacle obstacle, @Nullable String complaint) {
        String text = obstacle.text();
        return switch (obstacle.kind()) {
            case REFUSED ->
                swapped.contains(voter)
                        ? text + ", but its quorum port accepts them; the two ports are swapped in one of the"
                                + " configuration files"
                        : text + "; start it, or correct its server line";
            case NO_ANSWER -> text + "; check that its host is up and reachable";
            case UNKNOWN_NAME -> text + "; correct its server line or the DNS record";
            case NOT_ADMITTED -> complaint == null ? text : complaint;
            case HUNG_UP ->
                complaint == null ? text + "; check its log, and that no other program uses that port" : complaint;
            case SILENT -> complaint == null ? text + "; check its log, and that it can reach this server" : complaint;
        };
    }

    /**
     * Describes an available voter when a quorum is available: its vote or role, and the obstacle on its quorum port. That port is closed
     * for a good reason unless the voter leads or wants to.
     */
    static String describeVote(ServerId voter, PeerState state, ServerId leader, @Nullable Obstacle way) {
        String stand = switch (state) {
            case LEADING -> "it is the leader";
            case FOLLOWING, OBSERVING -> "it follows server " + leader;
            case LOOKING -> leader.value() < 0 ? "it votes for no server" : "it votes for server " + leader;
        };
        return way == null || !leader.equals(voter)
                ? stand
                : stand + ", but this server cannot follow it: on its quorum port, " + way.text()
                        + (state == PeerState.LEADING && way.kind().compareTo(Obstacle.Kind.HUNG_UP) < 0
                                ? "; its election port works, so check its log and the route to its quorum port"
                                : "");
    }
}
