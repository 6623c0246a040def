package io.matriarch.core.peer;

import io.matriarch.core.election.Election;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Detects that a follower's tree keeps differing from a ZooKeeper leader's, and decides when a snapshot may replace it (DISK-R17). If the
 * difference stayed, it would cause a tie under the next Matriarch leader, possibly while a server is down.
 *
 * <p>The digests may be wrong instead of the tree. The follower therefore keeps serving until the other voters form a quorum without it,
 * and takes at most one snapshot per epoch.
 */
final class TreeDrift {
    /** A wrong digest lasts only while changes are outstanding, so mismatches that are closer together than this count as one. */
    private static final int SPACING_MILLIS = 1_000;

    private static final int LASTING_MISMATCHES = 3;

    /** ZooKeeper logs every query, and the mismatch can last forever. */
    private static final int MAX_POLL_MILLIS = 60_000;

    private final ZabContext zab;
    private final Election election;
    private @Nullable Doubt doubt;
    private long replacedEpoch = -1;

    /** A series of mismatches without a match in between. */
    private static final class Doubt {
        final Zxid first;
        final ServerId leader;

        /** The voters that have confirmed the leader since the last poll. */
        final Set<ServerId> confirming = new TreeSet<>();

        long seenMismatches;
        int spacedMismatches;
        long countedNanos;
        boolean isLasting;
        long pollMillis = SPACING_MILLIS;
        long pollNanos;

        Doubt(Zxid first, ServerId leader, Now now) {
            this.first = first;
            this.leader = leader;
            this.pollNanos = now.plusMillis(SPACING_MILLIS);
        }
    }

    TreeDrift(ZabContext zab, Election election) {
        this.zab = zab;
        this.election = election;
    }

    /** Tracks the mismatches, and polls the voters if that is due. Called at the end of every step. */
    void stepped(Role role) {
        HistoryClaim.Dispute own = zab.history().digestAlarm().dispute();
        if (own == null
                || own.isUpheld()
                || own.epoch() == replacedEpoch
                || zab.history().digestAlarm().isOpen()
                || !(role instanceof Following following)
                || following.state() != PeerState.FOLLOWING
                || !following.zabRole().isServing()
                || following.zabRole().epoch() != own.epoch()) {
            doubt = null;
            return;
        }
        Now now = zab.now();
        Doubt known = doubt;
        if (known == null || !known.first.equals(own.zxid())) {
            known = new Doubt(own.zxid(), following.leader(), now);
            doubt = known;
        }
        count(known, now);
        if (now.isAtOrAfter(known.pollNanos)) {
            known.confirming.clear();
            known.pollNanos = now.plusMillis(known.pollMillis);
            known.pollMillis = Math.min(2 * known.pollMillis, MAX_POLL_MILLIS);
            zab.verifier().voters().stream()
                    .filter(voter -> !voter.equals(zab.self()))
                    .forEach(election::query);
        }
    }

    private void count(Doubt known, Now now) {
        long mismatches = zab.history().digestMismatches();
        boolean isSpaced = known.spacedMismatches == 0 || now.millisSince(known.countedNanos) >= SPACING_MILLIS;
        if (mismatches > known.seenMismatches && isSpaced && !known.isLasting) {
            known.countedNanos = now.nanos();
            known.spacedMismatches++;
            if (known.spacedMismatches == LASTING_MISMATCHES) {
                known.isLasting = true;
                pollSoon(known);
            }
        }
        known.seenMismatches = mismatches;
    }

    private void pollSoon(Doubt known) {
        known.confirming.clear();
        known.pollMillis = SPACING_MILLIS;
        known.pollNanos = Math.min(known.pollNanos, zab.now().plusMillis(SPACING_MILLIS));
    }

    long deadlineNanos() {
        return doubt == null ? Long.MAX_VALUE : doubt.pollNanos;
    }

    /** Handles a notification from a voter. Returns whether this server must take a snapshot now. */
    boolean heard(ServerId from, Notification n) {
        Doubt known = doubt;
        if (known == null) {
            return false;
        }
        HistoryClaim claim = n.claim();
        boolean follows = n.state() != PeerState.LOOKING && n.leader().equals(known.leader);
        if (!follows || (claim != null && known.first.isAfter(claim.verified()))) {
            known.confirming.remove(from);
            if (n.state() == PeerState.LOOKING && !n.zxid().equals(Zxid.NONE)) {
                pollSoon(known); // a voter is about to join
            }
            return false;
        }
        known.confirming.add(from);
        // The digest that differs here matches another tree, so it is not one of ZooKeeper's wrong ones.
        known.isLasting |=
                claim != null && claim.verified().equals(zab.history().lastInTree());
        if (!known.isLasting || !zab.verifier().isQuorum(known.confirming::contains)) {
            return false;
        }
        if (zab.history().pendingCount() > 0) {
            // A snapshot would remove these proposals, but a ZooKeeper leader keeps counting their ACKs.
            pollSoon(known);
            return false;
        }
        replacedEpoch = known.first.epoch();
        doubt = null;
        return true;
    }
}
