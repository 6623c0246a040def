package io.matriarch.core.peer;

import io.matriarch.core.election.Election;
import io.matriarch.core.election.Vote;
import io.matriarch.core.port.Damage;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.identity.Ballot;
import io.matriarch.core.zab.identity.HistoryGuard;
import io.matriarch.core.zab.leader.Leader;
import io.matriarch.core.zab.learner.IncomingCopy;
import io.matriarch.core.zab.role.Snapshots;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The checks that a server's history must pass before it counts in an election: damage, digests, its ensemble, and a lost disk. */
final class IntegrityChecks implements Component {
    private static final int WARNING_INTERVAL_MILLIS = 60_000;

    private final ZabContext zab;
    private final HistoryGuard guard;
    private final PeerRepair repair;
    private final DigestDispute dispute;
    private final Map<ServerId, Long> warnedNanos = new TreeMap<>();

    /** The votes of looking ZooKeeper servers, while this server is empty. */
    private final Map<ServerId, Notification> unrepeatedVotes = new TreeMap<>();

    /** The last voter that reported users' data while this server had not joined a leader, and how far it reached; null once it serves. */
    private @Nullable String reportedData;

    IntegrityChecks(ZabContext zab, Election election, Snapshots snapshots, Shutdown shutdown) {
        this.zab = zab;
        this.guard = zab.guard();
        this.repair = new PeerRepair(zab, shutdown);
        this.dispute = new DigestDispute(zab, election, snapshots);
    }

    PeerRepair repair() {
        return repair;
    }

    DigestDispute dispute() {
        return dispute;
    }

    /** Called before the first election, and after a repair. */
    void start() {
        guard.open();
    }

    @Override
    public void endStep(Role role) {
        boolean isServing = role.zabRole().isServing();
        guard.stepped(isServing);
        if (isServing) {
            dispute.serves();
        }
        if (isServing && reportedData != null) {
            if (zab.history().tree().isBare() && !zab.history().tree().hasEverHadZnodes()) {
                zab.out()
                        .trace(new TraceEvent.Warning(
                                TraceEvent.Topic.STORAGE,
                                "the ensemble serves an empty database, although " + reportedData
                                        + ". If that disk is gone, the data is lost; restore a backup"));
            }
            reportedData = null;
        }
    }

    EnsembleId ensemble() {
        return guard.provenance().ensemble();
    }

    /** The claim for a notification to {@code to}. */
    HistoryClaim claimFor(ServerId to) {
        return guard.claimFor(to);
    }

    /** Handles a notification. Called in every role. */
    void heard(ServerId from, Notification n) {
        guard.heard(from, n);
        repair.heard(from, n);
        HistoryClaim claim = n.claim();
        if (guard.isUnjoined()
                && zab.verifier().isVoter(from)
                && claim != null
                && claim.presence() != null
                && claim.presence().hasZnodes()
                && claim.stored() != null) {
            reportedData =
                    "server " + from + " had znodes up to " + claim.stored().lastLogged();
        }
        unrepeatedVotes.remove(from);
        if (n.claim() == null
                && n.state() == PeerState.LOOKING
                && zab.verifier().isVoter(from)) {
            unrepeatedVotes.put(from, n);
        }
        EnsembleId theirs = guard.foreign().get(from);
        Long warned = warnedNanos.get(from);
        if (theirs != null
                && !guard.mayResolveItself(from)
                && !guard.isObsolete()
                && (warned == null || zab.now().millisSince(warned) >= WARNING_INTERVAL_MILLIS)) {
            warnedNanos.put(from, zab.now().nanos());
            zab.out().trace(new TraceEvent.ForeignHistory(from, theirs, ensemble()));
        }
    }

    /** Forgets a peer whose election connection has closed. */
    void forget(ServerId peer) {
        guard.forget(peer);
        unrepeatedVotes.remove(peer);
    }

    /**
     * The votes that a restarted election must be given again. Compat: a looking ZooKeeper server does not respond to a vote for nobody,
     * and can take a minute to repeat its own.
     */
    Map<ServerId, Notification> unrepeatedVotes() {
        return guard.isUnjoined() ? new TreeMap<>(unrepeatedVotes) : Map.of();
    }

    /** Starts what must be settled before this server votes, and returns whether the vote must wait for it. */
    boolean holdsVote() {
        if (dispute.isOpen()) {
            dispute.begin();
        }
        return dispute.isOpen() || zab.history().isReloading();
    }

    /** Handles a notification while this server is looking. Returns whether this server's own vote has changed as a result. */
    boolean changesVote(ServerId from, Notification n) {
        return !ignores(from) && !zab.history().isReloading() && dispute.heard(from, n);
    }

    /** Whether a notification that arrives before this server votes may be kept for the election. */
    boolean mayKeepVoteOf(ServerId from) {
        return !ignores(from) && !dispute.isOpen();
    }

    /** Whether an election must not count {@code n}, because of its sender's history or its candidate's. */
    boolean excludes(ServerId from, Notification n) {
        return ignores(from) || dispute.excludes(n);
    }

    /** The vote with which this server may start an election, given its vote for itself. */
    Vote restrict(Vote own) {
        Ballot ballot = guard.ballot();
        if (ballot instanceof Ballot.Restricted restricted) {
            return Vote.ofNonVoter(restricted.floor().zxid(), restricted.floor().epoch());
        }
        return ballot instanceof Ballot.Free ? own : Vote.OF_EMPTY_VOTER;
    }

    /** Whether the last notification of {@code peer} must not count, because it or its candidate has another history. */
    boolean ignores(ServerId peer) {
        return guard.ignores(peer);
    }

    /** Whether this server must not vote for {@code candidate}. A vote that others pass on can arrive before the candidate's own claim. */
    boolean bars(@Nullable ServerId candidate) {
        return candidate != null && guard.bars(candidate);
    }

    /** Whether a quorum has another history, so that this server's data is not what the clients expect. */
    boolean isOutvoted() {
        return zab.verifier().isQuorum(guard.foreign().keySet()::contains);
    }

    boolean isObsolete() {
        return guard.isObsolete();
    }

    /** Discards the obsolete history, and starts a reload. */
    void startOver() {
        Set<ServerId> others = guard.foreign().keySet();
        String cause = others.isEmpty()
                ? "its history was never used"
                : "server " + others.iterator().next() + " has other data";
        String text = guard.holdsCopy()
                ? "this server gives up its provisional copy, because a voter has data under another ensemble ID"
                : "this server has no znodes, and starts over with an empty database, because " + cause;
        zab.out().trace(new TraceEvent.Notice(TraceEvent.Topic.STORAGE, text));
        guard.startOver(zab.out());
    }

    /** Makes a provisional copy this server's history. */
    void install(IncomingCopy copy) {
        copy.install();
        zab.out()
                .trace(new TraceEvent.Notice(
                        TraceEvent.Topic.STORAGE,
                        "this server holds a provisional copy of the data up to "
                                + zab.history().lastLogged()));
    }

    IntegrityStatus status(@Nullable Leader leader) {
        Damage damage = zab.history().damage();
        Ballot ballot = guard.ballot();
        return new IntegrityStatus(
                ensemble(),
                damage == null ? null : damage.description(),
                dispute.undecided(),
                guard.foreign(),
                zab.history().isTrusted() && !(ballot instanceof Ballot.Free),
                guard.isAdded(),
                guard.holdsCopy(),
                ballot instanceof Ballot.Withheld withheld ? withheld.awaited() : List.of(),
                leader == null ? List.of() : leader.uncountedVoters());
    }
}
