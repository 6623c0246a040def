package io.matriarch.core.peer;

import io.matriarch.core.election.Election;
import io.matriarch.core.port.Damage;
import io.matriarch.core.zab.leader.Leader;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Snapshots;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The checks that a server's history must pass before it counts in an election: damage, digests, its ensemble, and a lost disk. */
record IntegrityChecks(
        ZabContext zab,
        PeerRepair repair,
        DigestDispute dispute,
        ForeignPeers foreign,
        EmptyVoter empty,
        StandaloneHistory standalone,
        UnusedHistory unused) {
    static IntegrityChecks of(ZabContext zab, Election election, Snapshots snapshots, EmptyVoter empty) {
        StandaloneHistory standalone = new StandaloneHistory(zab);
        return new IntegrityChecks(
                zab,
                new PeerRepair(zab),
                new DigestDispute(zab, election, snapshots),
                new ForeignPeers(zab, standalone),
                empty,
                standalone,
                new UnusedHistory(zab, standalone));
    }

    /** Called before the first election. */
    void start() {
        standalone.start();
        unused.start();
    }

    /** The claim for a notification to {@code to}. */
    HistoryClaim claimFor(ServerId to) {
        return claimOf(zab.history()).with(empty.presenceFor(to));
    }

    /** Discards the history if that is due, and returns whether it did. A reload is then in progress. */
    boolean discardIfUnused() {
        EnsembleId former = zab.history().identity().id();
        boolean isDiscarded = unused.discardIfDue();
        if (isDiscarded) {
            empty.emptied(former);
        }
        return isDiscarded;
    }

    /** Forgets a peer whose election connection has closed. */
    void forget(ServerId peer) {
        foreign.forget(peer);
        empty.forget(peer);
        unused.forget(peer);
    }

    /** The claim that a server with this history appends to its notifications. */
    static HistoryClaim claimOf(History history) {
        boolean isVerified = history.isTrusted() && !history.digestAlarm().isInDoubt();
        return new HistoryClaim(
                history.identity().id(),
                history.isBlank(),
                isVerified ? history.lastInTree() : Zxid.NONE,
                history.digestAlarm().dispute());
    }

    /** Handles a notification. Called in every role. */
    void heard(ServerId from, Notification n, boolean isLooking) {
        standalone.heard(from, n, isLooking);
        repair.heard(from, n);
        foreign.heard(from, n);
        empty.heard(from, n);
        unused.heard(from, n);
    }

    IntegrityStatus status(@Nullable Leader leader) {
        Damage damage = zab.history().damage();
        return new IntegrityStatus(
                zab.history().identity().id(),
                damage == null ? null : damage.description(),
                dispute.undecided(),
                foreign.all(),
                empty.isInDoubt(),
                empty.awaited(),
                leader == null ? List.of() : leader.uncountedVoters());
    }
}
