package io.matriarch.core.peer;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.log.EnsembleIdentity;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.MemberEvidence;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;

/**
 * Keeps a history that was written standalone apart from other histories, whose zxids can be the same (ZAB-22).
 *
 * <p>While the server runs alone, it marks its history. When it becomes a member, the history receives an ID that is derived from its
 * content. Exact copies therefore form one ensemble, and all other histories are foreign to each other.
 */
final class StandaloneHistory {

    private final ZabContext zab;
    private final EnsembleIdentity identity;
    private final boolean isStandalone;
    /** The zxid for the mark if this server runs alone. It is fixed at startup. */
    private final Zxid sharedUpTo;

    private final long sharedEpoch;

    private boolean hasSeparated;

    StandaloneHistory(ZabContext zab) {
        this.zab = zab;
        this.identity = zab.history().identity();
        this.isStandalone = zab.configurations().rules().isStandalone();
        Zxid last = zab.history().lastLogged();
        boolean isMarked = zab.isHistoryUnshared() || zab.hasUnconfirmedWrites();
        Zxid shared = isMarked ? identity.mark().sharedUpTo() : last;
        if (isStandalone) {
            this.sharedUpTo = shared.equals(Zxid.NONE) ? last : shared;
        } else {
            // Members that a later reconfiguration removes cannot continue without this server.
            this.sharedUpTo = isOnlyMember() && !shared.equals(Zxid.ZERO) ? shared : Zxid.NONE;
        }
        long epoch = isMarked && !shared.equals(Zxid.NONE)
                ? identity.mark().sharedEpoch()
                : zab.epochs().current();
        this.sharedEpoch = sharedUpTo.isAfter(Zxid.ZERO) ? epoch : 0;
    }

    /** Called before the first election. A history that began standalone has no former peers to wait for. */
    void start() {
        if (isMerging() && identity.mark().sharedUpTo().equals(Zxid.ZERO)) {
            separate();
        }
    }

    /** Called after each step. Marks the history if this server has accepted an epoch alone, so that the mark precedes currentEpoch. */
    void stepped() {
        long epoch = zab.epochs().accepted();
        if (identity.mark().epoch() < epoch && epoch > 0 && !identity.isShared() && isOnlyMember()) {
            identity.mark(new StandaloneMark(
                    epoch, sharedUpTo, isStandalone ? Kind.STANDALONE : Kind.ONLY_MEMBER, sharedEpoch));
        }
    }

    /**
     * Handles a notification. A former member keeps the ID of its ensemble for as long as the other voters have only what they shared with
     * it, so that they can catch up from it.
     */
    void heard(ServerId from, Notification n, boolean isLooking) {
        if (isMerging() && followsAnother(n) && zab.verifier().isVoter(from)) {
            identity.setLeaderUnverified(
                    !hasId(n) && !n.zxid().equals(zab.history().lastLogged()));
        }
        if (!hasSeparated && isOnlyOriginal() && zab.verifier().isVoter(from) && mayBeOfCopy(n)) {
            separate();
        }
        if (hasSeparated || !isMerging() || !zab.verifier().isVoter(from)) {
            return;
        }
        boolean isEmpty =
                n.claim() == null ? n.zxid().equals(Zxid.ZERO) : n.claim().isBlank();
        boolean hasContinued = (followsAnother(n) && !isEmpty)
                || reachOf(n).isAfter(identity.mark().sharedUpTo())
                || winsByEpochAlone(n);
        boolean keepsId = identity.mark().kind() == Kind.ONLY_MEMBER;
        EnsembleId theirs = n.claim() == null ? EnsembleId.NONE : n.claim().ensemble();
        Zxid own = zab.history().lastLogged();
        boolean isFormerPeer = theirs.isKnown() && theirs.equals(identity.id()) && !isEmpty;
        if (isFormerPeer && own.equals(identity.mark().sharedUpTo())) {
            if (hasContinued && isLooking) {
                rejoin(from);
            }
        } else if (keepsId && theirs.conflictsWith(identity.id())) {
            if (theirs.equals(identity.derivedId(own, zab.history().tree()))) {
                separate(); // joins its exact copies
            }
        } else if (hasContinued || (isEmpty && !keepsId)) {
            separate();
        }
    }

    /** Whether this server has writes of an ensemble of one without former peers. Only copies of its files can have its ID. */
    private boolean isOnlyOriginal() {
        History history = zab.history();
        return zab.isHistoryUnshared()
                && identity.mark().sharedUpTo().equals(Zxid.NONE)
                && history.isTrusted()
                && !history.lacksTree()
                && !history.tree().isBare()
                && !isOfRecovery(history.lastLogged());
    }

    /** Whether the sender has a copy that may be older than this history, or may have been continued. */
    private boolean mayBeOfCopy(Notification n) {
        HistoryClaim claim = n.claim();
        if (claim == null || claim.isBlank() || !hasId(n)) {
            return false;
        } else if (!claim.ensemble().equals(identity.id())) {
            return claim.ensemble()
                    .equals(identity.derivedId(
                            zab.history().lastLogged(), zab.history().tree()));
        } else if (followsAnother(n)) {
            // A leader without peers is the original, which is about to add this copy by a reconfiguration.
            return n.config() == null || MemberEvidence.listsPeers(n.config());
        }
        return winsByEpochAlone(n) || !isOfRecovery(reachOf(n));
    }

    /** Whether a history that ends at {@code zxid} is the unchanged result of a recovery. */
    private boolean isOfRecovery(Zxid zxid) {
        return zxid.epoch() > 0 && zxid.epoch() == identity.id().recoveryEpoch();
    }

    /** A server that logged nothing alone has nothing to protect. Its epochs must not count, because they could beat a longer history. */
    private void rejoin(ServerId peer) {
        zab.epochs().revertCurrent(identity.mark().sharedEpoch());
        identity.unmark();
        identity.newcomers().forget();
        zab.out()
                .trace(new TraceEvent.Notice(
                        TraceEvent.Topic.ELECTION,
                        "this server ran alone without a transaction while server " + peer
                                + " continued; it rejoins with its former currentEpoch "
                                + zab.epochs().current()));
    }

    /** Whether a notification comes from a different history that has no ID to show it, such as that of a ZooKeeper server. */
    boolean conflictsWith(Notification n) {
        HistoryClaim claim = n.claim();
        if (identity.hasRefusedHistory() && zab.hasUnconfirmedWrites()) {
            return !hasId(n)
                    && (claim == null || !claim.isBlank())
                    && !n.leader().equals(zab.self())
                    && n.peerEpoch() > 0;
        } else if (!isMerging() || identity.mark().isGuessed() || hasId(n)) {
            return false;
        }
        Zxid own = zab.history().lastLogged();
        if (followsAnother(n)) {
            // An ensemble that was elected with exactly this history started from a copy. Any other may have
            // done so earlier, which its snapshot shows. The snapshot of a former member's ensemble shows
            // nothing, because it is related in any case.
            boolean mayCompare = identity.mark().sharedUpTo().equals(Zxid.ZERO)
                    && !identity.hasRefusedHistory()
                    && !zab.history().tree().isBare();
            return !n.zxid().equals(own) && !mayCompare;
        } else if (winsByEpochAlone(n)) {
            return true;
        } else if (claim != null && claim.isBlank()) {
            return false; // its vote only repeats that of another server
        }
        return isOfOtherHistory(reachOf(n));
    }

    /** Whether a looking server votes for a different history. The caller knows no ID of the candidate, which may not be the sender. */
    boolean conflictsWithCandidate(Notification n) {
        return isMerging()
                && !identity.mark().isGuessed()
                && n.state() == PeerState.LOOKING
                && zab.verifier().isVoter(n.leader())
                && !n.leader().equals(zab.self())
                && (winsByEpochAlone(n) || isOfOtherHistory(n.zxid()));
    }

    private boolean isOfOtherHistory(Zxid zxid) {
        return !zxid.equals(zab.history().lastLogged())
                && zxid.isAfter(identity.mark().sharedUpTo());
    }

    /** The warning about a voter for which {@link #conflictsWith} holds. */
    TraceEvent conflictWarning(ServerId peer) {
        return new TraceEvent.Warning(
                TraceEvent.Topic.ELECTION,
                "server " + peer
                        + " belongs to another ensemble: this server has the data of a standalone server, and server "
                        + peer
                        + " has different data. Decide which data to keep. Stop the servers that have the other data, move their"
                        + " version-2 directories away, and start them while the server with the right data is running");
    }

    /** Whether this server is a member whose history was last written without other members. */
    boolean isMerging() {
        return !isStandalone
                && zab.isHistoryUnshared()
                && !identity.mark().sharedUpTo().equals(Zxid.NONE)
                && zab.history().isTrusted()
                && !zab.history().lacksTree();
    }

    private static boolean hasId(Notification n) {
        return n.claim() != null && n.claim().ensemble().isKnown();
    }

    private boolean isOnlyMember() {
        return zab.membership().lastSeen().members().size() == 1
                && zab.verifier().voters().size() == 1
                && zab.membership().isVoter();
    }

    private boolean followsAnother(Notification n) {
        return n.state() != PeerState.LOOKING && !n.leader().equals(zab.self());
    }

    /** Whether the vote beats this server's without its transactions. Servers without clients advance only their epoch. */
    private boolean winsByEpochAlone(Notification n) {
        return n.peerEpoch() > zab.epochs().current()
                && zab.history().lastLogged().isAfter(n.zxid());
    }

    /** The newest zxid that the notification shows on another server. */
    private Zxid reachOf(Notification n) {
        Zxid voted = n.leader().equals(zab.self()) ? Zxid.ZERO : n.zxid();
        HistoryClaim claim = n.claim();
        return claim != null && claim.verified().isAfter(voted) ? claim.verified() : voted;
    }

    private void separate() {
        hasSeparated = true;
        identity.separate(zab.history().lastLogged(), zab.history().tree());
    }
}
