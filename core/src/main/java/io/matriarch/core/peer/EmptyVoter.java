package io.matriarch.core.peer;

import io.matriarch.core.election.Vote;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a voter without data takes part in an election (ZAB-21).
 *
 * <p>Such a server cannot tell whether it is new or has lost its disk. In the second case, its vote could complete a quorum that lacks a
 * write that it once acknowledged. It therefore votes freely only in a new ensemble, or if the others know that it is new. Otherwise it
 * waits until no absent voter can have a newer history, and then supports no older history than the newest that it has heard of.
 */
final class EmptyVoter {

    private enum Data {
        NONE,
        KNOWN,
        /** The voter is absent or damaged, or its notification may predate this process. */
        UNKNOWN
    }

    private final ZabContext zab;
    private final Random random;

    /** The last notification from each connected member. */
    private final Map<ServerId, Notification> heard = new TreeMap<>();

    /** The incarnation of each connected server, including those that the configuration does not list yet. */
    private final Map<ServerId, Long> incarnations = new TreeMap<>();

    /** The voters with data that have confirmed this incarnation as new, each with its ensemble. A restart makes them forget that. */
    private final Map<ServerId, EnsembleId> confirmations = new TreeMap<>();

    private boolean isDeclaredNew;
    private long incarnation;

    /** Whether a voter with data has failed to confirm that this server is new. That still holds when the voter goes down. */
    private boolean mayBeFormerMember;

    /** The ensemble whose unused history this process has discarded. It has acknowledged none of that ensemble's znodes. */
    private EnsembleId left = EnsembleId.NONE;

    EmptyVoter(ZabContext zab, boolean isDeclaredNew, Random random) {
        this.zab = zab;
        this.isDeclaredNew = isDeclaredNew;
        this.random = random;
        this.incarnation = random.nextLong() | 1;
        if (zab.isEmpty() || zab.isHistoryUnshared()) {
            zab.history().identity().newcomers().beginHistory();
        }
    }

    /** Starts over after this server has discarded its history, which belonged to {@code former}. */
    void emptied(EnsembleId former) {
        left = former;
        incarnation = random.nextLong() | 1;
        isDeclaredNew = false;
        mayBeFormerMember = false;
        confirmations.clear();
        zab.history().identity().newcomers().beginHistory();
    }

    /** Records a notification. Called in every role. */
    void heard(ServerId from, Notification n) {
        if (isListed(from)) {
            heard.put(from, n);
        }
        HistoryClaim.Presence presence = presenceIn(n);
        incarnations.put(from, presence == null ? 0 : presence.incarnation());
        // An unlisted server can join, become a voter and lose its disk before its next notification.
        if (presence == null) {
            zab.history().identity().newcomers().heardAnonymous(from);
        } else {
            zab.history().identity().newcomers().heard(from, presence.incarnation());
        }
        if (zab.verifier().isVoter(from) && isCurrent(n) && hasJoined(n)) {
            if (!confirmsNew(from, n)) {
                mayBeFormerMember = true;
            } else if (n.claim() != null && n.claim().ensemble().isKnown()) {
                confirmations.put(from, n.claim().ensemble());
            }
        }
    }

    private boolean isListed(ServerId server) {
        return zab.membership().lastSeen().member(server) != null
                || zab.verifier().isVoter(server);
    }

    /** Forgets a disconnected server. */
    void forget(ServerId peer) {
        heard.remove(peer);
        incarnations.remove(peer);
    }

    /**
     * The votes that a restarted election must be given again. Compat: a looking ZooKeeper server does not respond to a vote for nobody,
     * and can take a minute to repeat its own.
     */
    Map<ServerId, Notification> unrepeatedVotes() {
        Map<ServerId, Notification> votes = new TreeMap<>(heard);
        votes.keySet().retainAll(zab.verifier().voters());
        votes.values().removeIf(n -> !zab.isEmpty() || n.claim() != null || n.state() != PeerState.LOOKING);
        return votes;
    }

    /** This server's part of the exchange, for a notification to {@code to}. */
    HistoryClaim.Presence presenceFor(ServerId to) {
        // An unlisted server may be a voter of a configuration that this server has missed.
        boolean isNew = isListed(to) ? zab.isNewcomer(to) : zab.isHistoryUnshared();
        return new HistoryClaim.Presence(
                zab.isEmpty() ? incarnation : 0,
                incarnations.getOrDefault(to, 0L),
                isNew,
                !zab.history().tree().isBare(),
                !zab.membership().active().isQuorum(voter -> !voter.equals(to)));
    }

    /** Returns the vote with which this server may start an election, given its vote for itself. */
    Vote restrict(Vote own) {
        if (!isInDoubt()) {
            return zab.isEmpty() && !zab.history().isTrusted() ? Vote.OF_EMPTY_VOTER : own; // db.autocreate=false
        }
        QuorumVerifier verifier = zab.verifier();
        boolean canOthersElect = verifier.isQuorum(voter -> dataOf(voter) == Data.KNOWN) && !isNeeded();
        if (canOthersElect || !awaited().isEmpty()) {
            return Vote.OF_EMPTY_VOTER;
        }
        Vote newest = newestHistoryIn(verifier);
        if (newest == null) {
            return own;
        }
        Vote electable = newestHistoryIn(zab.membership().ofCommitted());
        return electable != null && hasAllCommits(electable, newest) ? electable : newest;
    }

    private @Nullable Vote newestHistoryIn(QuorumVerifier verifier) {
        Vote newest = null;
        for (ServerId voter : verifier.voters()) {
            Notification n = heard.get(voter);
            if (n != null && dataOf(voter) == Data.KNOWN && verifier.weight(voter) > 0) {
                Vote history = Vote.ofNonVoter(n.zxid(), n.peerEpoch());
                newest = newest == null || history.isGreaterThan(newest) ? history : newest;
            }
        }
        return newest;
    }

    /**
     * Whether the best candidate has every committed transaction, although a server that is being added may be ahead of it (ADR 7, rule 3).
     * A later epoch can have commits only if its leader knows a newer committed configuration, which its notification would carry.
     */
    private boolean hasAllCommits(Vote electable, Vote newest) {
        return !zab.membership().ofCommitted().isQuorum(voter -> dataOf(voter) != Data.KNOWN)
                && (electable.peerEpoch() == newest.peerEpoch() || hasHeardAll());
    }

    private boolean hasHeardAll() {
        return zab.verifier().voters().stream().noneMatch(voter -> dataOf(voter) == Data.UNKNOWN);
    }

    /** Whether all voters were heard, and one has a pending configuration that has no quorum without this server. */
    private boolean isNeeded() {
        return hasHeardAll()
                && zab.verifier().voters().stream()
                        .map(voter -> presenceIn(heard.get(voter)))
                        .anyMatch(presence -> presence != null && presence.isRecipientNeeded());
    }

    /** The voters that keep this server from voting, because they may have the only copy of a write. */
    List<ServerId> awaited() {
        QuorumVerifier verifier = zab.verifier();
        // Every acknowledged write reached a quorum. Without a quorum among the others, a voter with known data has it.
        if (!isInDoubt() || !zab.membership().isQuorumOfEither(voter -> dataOf(voter) != Data.KNOWN)) {
            return List.of();
        }
        return verifier.voters().stream()
                .filter(voter -> dataOf(voter) == Data.UNKNOWN && verifier.weight(voter) > 0)
                .toList();
    }

    /** Whether this server is an empty voter of an ensemble that has data, and is not known to be new. */
    boolean isInDoubt() {
        if (isDeclaredNew
                || !zab.isEmpty()
                || !zab.history().isTrusted()
                || !zab.membership().isVoter()) {
            return false;
        }
        return mayBeFormerMember
                || heard.entrySet().stream()
                        .filter(entry -> zab.verifier().isVoter(entry.getKey()) && hasJoined(entry.getValue()))
                        .anyMatch(entry ->
                                !(isCurrent(entry.getValue()) && confirmsNew(entry.getKey(), entry.getValue())));
    }

    private Data dataOf(ServerId voter) {
        Notification n = heard.get(voter);
        if (voter.equals(zab.self())) {
            return Data.NONE;
        } else if (n == null || !isCurrent(n)) {
            return Data.UNKNOWN;
        } else if (n.state() == PeerState.LOOKING && n.zxid().equals(Zxid.NONE)) {
            return n.claim() == null || n.claim().isBlank() ? Data.NONE : Data.UNKNOWN;
        }
        return hasJoined(n) ? Data.KNOWN : Data.NONE;
    }

    /** Whether the sender has heard from this incarnation. A new connection first repeats an old notification (ELECTION-1.6). */
    private boolean isCurrent(Notification n) {
        HistoryClaim.Presence presence = presenceIn(n);
        return presence == null || presence.heardIncarnation() == incarnation;
    }

    /** Whether the sender has data or has completed a synchronization. ZooKeeper and older releases reveal that only through their vote. */
    private static boolean hasJoined(Notification n) {
        HistoryClaim.Presence presence = presenceIn(n);
        if (presence != null) {
            return presence.incarnation() == 0;
        }
        return n.peerEpoch() > 0
                || n.zxid().isAfter(Zxid.ZERO)
                || (n.claim() != null && !n.claim().isBlank());
    }

    /** Compat: a history of epoch 0 comes from a standalone ZooKeeper server, so no other server has acknowledged any of it. */
    private boolean confirmsNew(ServerId from, Notification n) {
        HistoryClaim claim = n.claim();
        HistoryClaim.Presence presence = presenceIn(n);
        boolean isOfLeftEnsemble = claim != null && left.isKnown() && left.equals(claim.ensemble());
        boolean hasConfirmed = claim != null && claim.ensemble().equals(confirmations.get(from));
        return isOfLeftEnsemble || hasConfirmed || (presence == null ? n.peerEpoch() == 0 : presence.isRecipientNew());
    }

    private static HistoryClaim.@Nullable Presence presenceIn(@Nullable Notification n) {
        return n == null || n.claim() == null ? null : n.claim().presence();
    }
}
