package io.matriarch.core.peer;

import io.matriarch.core.election.Election;
import io.matriarch.core.port.Damage;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.Snapshots;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;

/** The checks that a server's history must pass before it counts in an election: repair, digest disputes and ensemble IDs. */
record IntegrityChecks(ZabContext zab, PeerRepair repair, DigestDispute dispute, ForeignPeers foreign) {
    IntegrityChecks(ZabContext zab, Election election, Snapshots snapshots) {
        this(zab, new PeerRepair(zab), new DigestDispute(zab, election, snapshots), new ForeignPeers(zab));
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
    void heard(ServerId from, Notification n) {
        repair.heard(from, n);
        foreign.heard(from, n);
    }

    IntegrityStatus status() {
        Damage damage = zab.history().damage();
        return new IntegrityStatus(
                zab.history().identity().id(),
                damage == null ? null : damage.description(),
                dispute.undecided(),
                foreign.all());
    }
}
