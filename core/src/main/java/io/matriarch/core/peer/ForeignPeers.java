package io.matriarch.core.peer;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Tracks the members whose history belongs to another ensemble, and keeps their votes out of this server's elections (ZAB-20). */
final class ForeignPeers {
    private static final int REPEAT_MILLIS = 60_000;

    private final ZabContext zab;
    private final StandaloneHistory standalone;
    private final Map<ServerId, Claim> claims = new TreeMap<>();
    private final Map<ServerId, Long> warnedNanos = new TreeMap<>();

    /** The part of a peer's last notification that identifies its ensemble. */
    private record Claim(EnsembleId ensemble, boolean isBlank, boolean isLooking, ServerId leader) {}

    ForeignPeers(ZabContext zab, StandaloneHistory standalone) {
        this.zab = zab;
        this.standalone = standalone;
    }

    /** Records the sender's ensemble ID. Called in every role. */
    void heard(ServerId from, Notification n) {
        HistoryClaim claim = n.claim();
        EnsembleId own = zab.history().identity().id();
        if (zab.membership().lastSeen().member(from) == null) {
            claims.remove(from);
        } else if (claim == null || !claim.ensemble().isKnown()) {
            claims.remove(from);
            if (n.leader().equals(from) && own.isFormerEpoch(n.peerEpoch())) {
                warn(from, formerMember(from, n.peerEpoch(), own));
            } else if (standalone.conflictsWith(n) && !zab.history().tree().isBare()) {
                warn(from, standalone.conflictWarning(from));
            }
        } else {
            claims.put(from, new Claim(claim.ensemble(), claim.isBlank(), n.state() == PeerState.LOOKING, n.leader()));
            // A blank server adopts the ID of its next leader.
            if (staysForeign(from) && !mayOneGiveWay(claim) && !zab.history().isBlank()) {
                warn(from, new TraceEvent.ForeignHistory(from, claim.ensemble(), own));
            }
        }
    }

    /** Whether only one of the two histories has znodes, so that the other is probably about to be discarded (ZAB-23). */
    private boolean mayOneGiveWay(HistoryClaim claim) {
        HistoryClaim.Presence theirs = claim.presence();
        DataTree own = zab.history().tree();
        return theirs != null && (theirs.hasZnodes() ? own.isBare() && !own.hasEverHadZnodes() : !own.isBare());
    }

    private void warn(ServerId about, TraceEvent warning) {
        Long warned = warnedNanos.get(about);
        if (warned == null || zab.now().millisSince(warned) >= REPEAT_MILLIS) {
            warnedNanos.put(about, zab.now().nanos());
            zab.out().trace(warning);
        }
    }

    private static TraceEvent formerMember(ServerId peer, long epoch, EnsembleId own) {
        return new TraceEvent.Warning(
                TraceEvent.Topic.ELECTION,
                "server " + peer + " belongs to another ensemble: it has data of epoch " + epoch
                        + ", and this ensemble was recovered in epoch " + own.recoveryEpoch()
                        + ". Stop server " + peer + ", move its version-2 directories away, and start it again");
    }

    /** Forgets a disconnected peer, which may return with different data. */
    void forget(ServerId peer) {
        claims.remove(peer);
    }

    /** Whether a notification must be ignored because its sender or its candidate belongs to another ensemble. */
    boolean excludes(ServerId from, Notification n) {
        return !zab.history().isBlank()
                && (isConflict(from)
                        || hasForeignData(n)
                        || isForeign(n.leader())
                        || predatesRecovery(n)
                        || standalone.conflictsWith(n)
                        || (!claims.containsKey(n.leader()) && standalone.conflictsWithCandidate(n)));
    }

    /** Whether this server must not vote for {@code candidate}. A vote that others pass on can arrive before the candidate's own ID. */
    boolean excludes(@Nullable ServerId candidate) {
        return candidate != null && !zab.history().isBlank() && isForeign(candidate);
    }

    /** Needs no recorded claim, so it also covers a non-member, whose configuration this server would otherwise adopt. */
    private boolean hasForeignData(Notification n) {
        HistoryClaim claim = n.claim();
        return claim != null
                && !claim.isBlank()
                && claim.ensemble().conflictsWith(zab.history().identity().id());
    }

    /**
     * Recognizes former members by their epoch, because they may have no ID. A leader of such members must never learn this server's
     * acceptedEpoch: it would choose a higher epoch, and could then replace this server's history. That includes a leader without data.
     */
    private boolean predatesRecovery(Notification n) {
        EnsembleId own = zab.history().identity().id();
        boolean isEmptyLeader = n.state() != PeerState.LOOKING && n.peerEpoch() == 0 && own.recoveryEpoch() > 0;
        return isEmptyLeader || own.isFormerEpoch(n.peerEpoch());
    }

    /** The members that belong to another ensemble, each with its ensemble ID. */
    SortedMap<ServerId, EnsembleId> all() {
        SortedMap<ServerId, EnsembleId> foreign = new TreeMap<>();
        claims.forEach((sid, claim) -> {
            if (staysForeign(sid)) {
                foreign.put(sid, claim.ensemble());
            }
        });
        return foreign;
    }

    /** Whether a quorum belongs to another ensemble, so that this server's data is not what the clients expect. */
    boolean areQuorum() {
        return zab.membership().active().isQuorum(this::staysForeign);
    }

    /** A blank server that is still looking will adopt the ID of the leader that it finds. */
    private boolean isConflict(ServerId from) {
        Claim claim = claims.get(from);
        return claim != null && isForeign(from) && !(claim.isBlank() && claim.isLooking());
    }

    /**
     * Whether the conflict needs an operator. A blank server can hold the ID of a first leader that never got a quorum. It adopts the ID of
     * its next leader during synchronization, which is after its last notification.
     */
    private boolean staysForeign(ServerId sid) {
        Claim claim = claims.get(sid);
        return claim != null && isConflict(sid) && (!claim.isBlank() || isForeign(claim.leader()));
    }

    private boolean isForeign(ServerId sid) {
        Claim claim = claims.get(sid);
        return claim != null
                && claim.ensemble().conflictsWith(zab.history().identity().id());
    }
}
