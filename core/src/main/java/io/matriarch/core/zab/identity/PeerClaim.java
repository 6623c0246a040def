package io.matriarch.core.zab.identity;

import io.matriarch.core.zab.identity.Holding.Content;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;

/**
 * A peer's last notification, in one form for all releases and for ZooKeeper.
 *
 * @param candidate the server that the peer votes for or follows
 * @param vote the history of that server
 * @param isSettled whether the peer leads or follows
 * @param isCurrent whether the notification is from after this server became empty. A new connection first repeats an old one
 * @param callsUsNew whether the peer knows that this server has lost none of the peer's history
 * @param needsUs whether the peer's configurations, including a pending one, have no quorum without this server
 * @param givesCopies whether the peer gives a provisional copy of its history
 */
record PeerClaim(
        Holding holding,
        ServerId candidate,
        HistoryEnd vote,
        boolean isSettled,
        boolean isCurrent,
        boolean callsUsNew,
        boolean needsUs,
        boolean givesCopies) {

    /** Reads a notification to the server {@code self}. */
    static PeerClaim of(Notification n, ServerId self, long directory, long incarnation) {
        HistoryClaim claim = n.claim();
        HistoryClaim.Presence presence = claim == null ? null : claim.presence();
        HistoryClaim.Stored stored = claim == null ? null : claim.stored();
        Provenance provenance = claim == null ? Provenance.unrecorded(EnsembleId.NONE) : claim.provenance();
        HistoryEnd end = stored != null
                ? new HistoryEnd(stored.currentEpoch(), stored.lastLogged())
                : new HistoryEnd(n.peerEpoch(), claim == null ? Zxid.NONE : claim.verified());
        // Compat: a history of epoch 0 comes from a standalone ZooKeeper server, so no other server has had it.
        boolean callsUsNew = provenance.admissions().isNew(self, directory)
                || (presence == null ? n.peerEpoch() == 0 : presence.isRecipientNew());
        return new PeerClaim(
                new Holding(contentOf(n), provenance, end),
                n.leader(),
                new HistoryEnd(n.peerEpoch(), n.zxid()),
                n.state() != PeerState.LOOKING,
                presence == null || presence.heardIncarnation() == incarnation,
                callsUsNew,
                presence != null && presence.isRecipientNeeded(),
                stored != null && stored.givesCopies());
    }

    private static Content contentOf(Notification n) {
        HistoryClaim claim = n.claim();
        HistoryClaim.Presence presence = claim == null ? null : claim.presence();
        if (claim != null && !claim.isBlank()) {
            if (presence == null || claim.verified().equals(Zxid.NONE)) {
                return Content.UNKNOWN;
            }
            if (claim.stored() != null && claim.stored().isCopy()) {
                return Content.COPY;
            }
            return presence.hasZnodes() ? Content.ZNODES : Content.SESSIONS;
        }
        // Compat: without a presence, only the vote shows whether the sender has joined a leader.
        boolean hasJoined =
                presence == null ? n.peerEpoch() > 0 || n.zxid().isAfter(Zxid.ZERO) : presence.incarnation() == 0;
        if (!hasJoined) {
            return Content.EMPTY;
        }
        return claim != null || n.zxid().equals(Zxid.NONE) ? Content.EPOCH : Content.UNKNOWN;
    }

    /** Whether the peer has the history of some leader, so that it can know of earlier disks. */
    boolean hasJoined() {
        return holding.content() != Content.EMPTY;
    }

    /** Whether the vote is at least as new as everything that the peer has acknowledged. */
    boolean isWitness() {
        return isCurrent && hasJoined() && !holding.isCopy() && (isSettled || vote.isKnown());
    }

    /** Whether the peer can have no write that its vote does not show. A damaged peer may still be repaired. */
    boolean hasReported() {
        return isWitness() || (isCurrent && (holding.isBlank() || holding.isCopy()));
    }

    /** The newest history that the peer is known to have or to support; unknown if its claim does not count. */
    HistoryEnd newest() {
        if (isWitness()) {
            return vote;
        }
        return isCurrent && holding.isCopy() ? holding.end() : HistoryEnd.UNKNOWN;
    }

    /** Whether the peer has users' data of its own that {@code copy} must give way to. A prefix can catch up only until it serves. */
    boolean supersedes(Holding copy) {
        return holding.content() == Content.ZNODES
                && (holding.conflictsWith(copy) || (holding.hasId() && !copy.hasId()))
                && (isSettled || !holding.isPrefixOf(copy));
    }

    /** This claim, after this server has become empty. */
    PeerClaim outdated() {
        return new PeerClaim(holding, candidate, vote, isSettled, false, callsUsNew, needsUs, givesCopies);
    }
}
