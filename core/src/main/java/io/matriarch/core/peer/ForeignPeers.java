package io.matriarch.core.peer;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Tracks the members whose history belongs to another ensemble, and keeps their votes out of this server's elections (ZAB-20). */
final class ForeignPeers {
    private static final int REPEAT_MILLIS = 60_000;

    private final ZabContext zab;
    private final Map<ServerId, HistoryClaim> claims = new TreeMap<>();
    private final Map<ServerId, Long> warnedNanos = new TreeMap<>();

    ForeignPeers(ZabContext zab) {
        this.zab = zab;
    }

    /** Records the sender's ensemble ID. Called in every role. */
    void heard(ServerId from, Notification n) {
        HistoryClaim claim = n.claim();
        if (claim == null
                || !claim.ensemble().isKnown()
                || zab.membership().lastSeen().member(from) == null) {
            claims.remove(from);
            return;
        }
        claims.put(from, claim);
        Long warned = warnedNanos.get(from);
        if (isConflict(from, n) && (warned == null || zab.now().millisSince(warned) >= REPEAT_MILLIS)) {
            warnedNanos.put(from, zab.now().nanos());
            zab.out()
                    .trace(new TraceEvent.ForeignHistory(
                            from, claim.ensemble(), zab.history().identity().id()));
        }
    }

    /** Forgets a disconnected peer, which may return with different data. */
    void forget(ServerId peer) {
        claims.remove(peer);
    }

    /** Whether a notification must be ignored because its sender or its candidate belongs to another ensemble. */
    boolean excludes(ServerId from, Notification n) {
        return !zab.history().isBlank() && (isConflict(from, n) || isForeign(n.leader()));
    }

    /** The members that belong to another ensemble, each with its ensemble ID. */
    SortedMap<ServerId, EnsembleId> all() {
        SortedMap<ServerId, EnsembleId> foreign = new TreeMap<>();
        claims.forEach((sid, claim) -> {
            if (isForeign(sid)) {
                foreign.put(sid, claim.ensemble());
            }
        });
        return foreign;
    }

    /** A blank server that is still looking will adopt the ID of the leader that it finds. */
    private boolean isConflict(ServerId from, Notification n) {
        HistoryClaim claim = claims.get(from);
        return claim != null && isForeign(from) && (!claim.isBlank() || n.state() != PeerState.LOOKING);
    }

    private boolean isForeign(ServerId sid) {
        HistoryClaim claim = claims.get(sid);
        return claim != null
                && claim.ensemble().conflictsWith(zab.history().identity().id());
    }
}
