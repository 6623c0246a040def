package io.matriarch.core.zab.identity;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.identity.Holding.Content;
import io.matriarch.core.zab.log.Configurations;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Holds a server's {@link HistoryState} and its peers' claims, and makes the transitions that elections and Zab cause. */
public final class HistoryGuard {
    private final History history;
    private final Epochs epochs;
    private final Configurations configurations;
    private final Membership membership;
    private final StoredIdentity stored;
    private final Random random;

    private final SortedMap<ServerId, PeerClaim> peers = new TreeMap<>();
    private final Map<ServerId, Long> incarnations = new TreeMap<>();

    private HistoryState state;
    private boolean isServing;
    private boolean isDeclaredNew;

    /** A random number for each period in which this process is empty. Peers repeat it, which shows that their claim is current. */
    private long incarnation;

    public HistoryGuard(
            History history, Epochs epochs, Configurations configurations, DurabilityGate gate, Random random) {
        this.history = history;
        this.epochs = epochs;
        this.configurations = configurations;
        this.membership = configurations.membership();
        this.random = random;
        this.stored = new StoredIdentity(history, epochs, gate, nextId());
        this.incarnation = nextId();
        this.isDeclaredNew = history.origin().isDeclaredNew();
        this.state = HistoryState.MEMBER;
    }

    private long nextId() {
        return random.nextLong() | 1;
    }

    /** Enters the state that the files show. Called at startup, and when they have been repaired. */
    public void open() {
        state = stored.open(configurations);
        reconsider();
    }

    /** Called after each step. */
    public void stepped(boolean isNowServing) {
        if (state == HistoryState.ALONE && StoredIdentity.isOnlyMember(membership)) {
            stored.markAlone();
        } else {
            endAlone();
        }
        if (isServing && !isNowServing) {
            // Peers send no notifications while they serve, so their histories have grown unreported.
            peers.keySet().retainAll(verdict().foreign());
        }
        isServing = isNowServing;
    }

    public Provenance provenance() {
        return stored.provenance();
    }

    /** Whether this server has never joined a leader, as far as its disk shows. */
    public boolean isEmpty() {
        return state.isEmpty();
    }

    private Holding own() {
        HistoryEnd end =
                history.isTrusted() ? new HistoryEnd(epochs.current(), history.lastLogged()) : HistoryEnd.UNKNOWN;
        return new Holding(content(), provenance(), end);
    }

    private Content content() {
        if (state.isEmpty()) {
            return Content.EMPTY;
        } else if (!history.isTrusted()) {
            return history.isBlank() ? Content.EPOCH : Content.UNKNOWN;
        }
        // An ensemble whose znodes were all deleted is in use. On a single server, they only tested the installation.
        DataTree tree = history.tree();
        boolean isUsed = !tree.isBare()
                || (tree.hasEverHadZnodes() && !state.isUnshared())
                || provenance().ensemble().recoveryEpoch() > 0
                || history.pending().stream().anyMatch(HistoryGuard::writesZnode);
        if (isUsed) {
            return Content.ZNODES;
        }
        return history.isBlank() ? Content.EPOCH : Content.SESSIONS;
    }

    private static boolean writesZnode(Proposal proposal) {
        int type = proposal.txn().header().type();
        return type != OpCode.CREATE_SESSION && type != OpCode.CLOSE_SESSION && type != OpCode.ERROR;
    }

    private Verdict verdict() {
        return Verdict.of(situation());
    }

    private Situation situation() {
        return new Situation(state, own(), isServing, isDeclaredNew, membership, peers);
    }

    private void reconsider() {
        if (state.isEmpty() || !history.lacksTree()) {
            state = verdict().state();
        }
    }

    // --- election ---

    /** Records a notification. Called in every role. */
    public void heard(ServerId from, Notification n) {
        HistoryClaim.Presence presence = n.claim() == null ? null : n.claim().presence();
        incarnations.put(from, presence == null ? 0 : presence.incarnation());
        peers.put(from, PeerClaim.of(n, membership.self(), stored.directory(), incarnation));
        reconsider();
    }

    /** Forgets a disconnected peer, which may return with other data. */
    public void forget(ServerId peer) {
        peers.remove(peer);
        incarnations.remove(peer);
    }

    /** The claim for a notification to {@code to}. */
    public HistoryClaim claimFor(ServerId to) {
        Holding own = own();
        Provenance offered = offered();
        boolean isVerified = history.isTrusted() && !history.digestAlarm().isInDoubt();
        return new HistoryClaim(
                offered.ensemble(),
                own.isBlank(),
                isVerified ? history.lastInTree() : Zxid.NONE,
                history.digestAlarm().dispute(),
                new HistoryClaim.Presence(
                        state.isEmpty() ? incarnation : 0,
                        incarnations.getOrDefault(to, 0L),
                        offered.admissions().isNew(to, Admissions.UNKNOWN),
                        own.content() == Content.ZNODES,
                        !membership.active().isQuorum(voter -> !voter.equals(to))),
                new HistoryClaim.Stored(own.end().epoch(), own.end().zxid(), offered));
    }

    /** The provenance that a server would receive if it joined this one now. */
    public Provenance offered() {
        return state == HistoryState.ALONE ? stored.forked() : provenance();
    }

    public Ballot ballot() {
        return state.isEmpty() && membership.isVoter() ? verdict().ballot() : new Ballot.Free();
    }

    /** Whether the last notification of {@code peer} must not count. */
    public boolean ignores(ServerId peer) {
        return verdict().ignored().contains(peer);
    }

    /** Whether this server must not vote for {@code candidate}. */
    public boolean bars(ServerId candidate) {
        return verdict().barred().contains(candidate);
    }

    /** The members that have a different history, each with its ensemble ID, if any. */
    public SortedMap<ServerId, EnsembleId> foreign() {
        SortedMap<ServerId, EnsembleId> foreign = new TreeMap<>();
        if (peers.isEmpty()) {
            return foreign;
        }
        // Every status report calls this, and needs no other part of the verdict.
        SurvivalRules rules = new SurvivalRules(situation());
        peers.forEach((peer, claim) -> {
            if (rules.isForeign(peer, claim) && membership.lastSeen().member(peer) != null) {
                foreign.put(peer, claim.holding().provenance().ensemble());
            }
        });
        return foreign;
    }

    /** Whether only one of this server and {@code peer} has something to lose, so that the other will probably take its data. */
    public boolean mayResolveItself(ServerId peer) {
        PeerClaim claim = peers.get(peer);
        return claim == null
                || own().isBlank()
                || (own().isUnused()
                        ? claim.holding().content() == Content.ZNODES
                        : claim.holding().isUnused());
    }

    /** Whether this server must leave its role and then call {@link #startOver}. */
    public boolean isObsolete() {
        return state == HistoryState.OBSOLETE;
    }

    /** Replaces an obsolete history with a new database. acceptedEpoch stays, so that zxids still rise for this server's clients. */
    public void startOver(EffectSink out) {
        state = state.to(HistoryState.NEW);
        epochs.forgetCurrent();
        history.discard(out);
        stored.discarded();
        isDeclaredNew = false;
        incarnation = nextId();
        peers.replaceAll((peer, claim) -> claim.outdated());
    }

    // --- leading ---

    /** Called when another server is about to receive this server's history. */
    public void endAlone() {
        if (state == HistoryState.ALONE) {
            stored.store(stored.forked());
            shared();
        }
    }

    /** Gives the history a random ID. A standalone server has none. */
    public void createId() {
        if (!configurations.rules().isStandalone()) {
            adoptId(new EnsembleId(nextId()));
        }
    }

    public void adoptId(EnsembleId id) {
        stored.store(provenance().with(id));
    }

    /** Admits this server and its first followers, by their directories. Called before the leader stores currentEpoch. */
    public void lead(Map<ServerId, Long> followers) {
        if (state != HistoryState.ALONE) {
            Admissions known =
                    provenance().admissions().completed(membership.active().voters());
            stored.store(provenance()
                    .with(known.admit(membership.self(), firstDirectory()).including(followers)));
            joined();
        }
    }

    /** Admits a follower, and the voters that it knows of, which may have joined while this leader was away. */
    public void admit(ServerId voter, long directory) {
        Admissions known = provenance().admissions().admit(voter, directory);
        PeerClaim claim = peers.get(voter);
        if (claim != null && !claim.holding().provenance().conflictsWith(provenance())) {
            known = known.including(claim.holding().provenance().admissions().directories());
        }
        stored.store(provenance().with(known));
    }

    /** Records the voters of an established leader, a quorum of which has every write. */
    public void recordVoters(SortedSet<ServerId> voters) {
        if (state != HistoryState.ALONE) {
            stored.store(provenance().with(provenance().admissions().withVoters(voters)));
        }
    }

    /** Called when a learner is up to date, on both sides. A quorum has this server's history then. */
    public void shared() {
        state = state.to(HistoryState.MEMBER);
        stored.unmark();
    }

    private void joined() {
        if (state.isEmpty()) {
            state = state.to(HistoryState.MEMBER);
        }
    }

    // --- following ---

    /** The identity under which a leader admits this server. A replaced disk must never be recorded as the first one. */
    public long firstDirectory() {
        Admissions known = provenance().admissions();
        boolean isFirst = state != HistoryState.LOST && known.isComplete();
        return known.directories().getOrDefault(membership.self(), isFirst ? stored.directory() : Admissions.UNKNOWN);
    }

    /** The ID to report to {@code leader}. Without one, this server receives a snapshot, and the leader cannot adopt its ID. */
    public EnsembleId idFor(ServerId leader) {
        Holding own = own();
        PeerClaim claim = peers.get(leader);
        boolean needsSnapshot = claim != null
                && (own.isPrefixOf(claim.holding())
                        || (state.isUnshared() && !claim.holding().hasId()));
        return own.isBlank() || needsSnapshot ? EnsembleId.NONE : provenance().ensemble();
    }

    /** Whether this server may accept the epoch of a leader. If so, the identity of its directory is durable before its promise. */
    public boolean accept(Provenance leader) {
        if (state.isEmpty()) {
            stored.store(provenance());
        }
        return own().mayFollow(leader);
    }

    /** Whether only a snapshot can show if {@code leader}, which has no ID, continues what this server wrote alone. */
    public boolean mustCompare(ServerId leader) {
        PeerClaim claim = peers.get(leader);
        return state.isUnshared() && claim != null && !claim.vote().zxid().equals(history.lastLogged());
    }

    /** Whether the leader's snapshot shows another history, where IDs could not. This server then takes an ID that shows it. */
    public boolean refuse(Provenance leader, DataTree snapshot) {
        boolean lacksId =
                leader.ensemble().isKnown() && !provenance().ensemble().isKnown() && history.isTrusted();
        if (!(lacksId || state.isUnshared()) || !history.tree().cannotLeadTo(snapshot)) {
            return false;
        }
        stored.store(stored.forked());
        state = state.to(HistoryState.FORKED);
        return true;
    }

    /** Called before the history of {@code leader} is stored. */
    public void join(ServerId leader, Provenance theirs) {
        if (!state.isEmpty() && own().isBlank() && provenance().conflictsWith(theirs)) {
            // If it stops now, it must return empty. With its old epoch, it would vote as a member of the leader's
            // ensemble.
            epochs.revertCurrent(0);
        }
        follow(leader, theirs);
    }

    /** Takes the provenance of {@code leader}, whenever that changes. */
    public void follow(ServerId leader, Provenance theirs) {
        // An ID outlives a leader without one, unless it was not earned by data or was based on a guess.
        boolean keepsId = !theirs.ensemble().isKnown() && !own().isBlank() && !stored.isGuessed();
        stored.store(provenance().following(keepsId ? provenance().with(theirs.admissions()) : theirs));
        if (stored.isGuessed()) {
            stored.unmark();
        }
        peers.remove(leader); // its claim may predate its ID
        joined();
    }
}
