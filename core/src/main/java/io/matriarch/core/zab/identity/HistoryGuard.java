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
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Holds a server's {@link HistoryState} and its peers' claims. It passes them to the rules of this package, and stores the results in the
 * order that a crash requires. It decides nothing itself.
 */
public final class HistoryGuard {
    private final History history;
    private final Epochs epochs;
    private final Configurations configurations;
    private final Membership membership;
    private final StoredIdentity stored;
    private final Random random;

    private final SortedMap<ServerId, PeerClaim> peers = new TreeMap<>();
    private final Map<ServerId, Long> incarnations = new TreeMap<>();

    /** The peers with an incarnation that no claim of this server has repeated yet. */
    private final Set<ServerId> unanswered = new TreeSet<>();

    private HistoryState state;
    private boolean isServing;
    private boolean isDeclaredNew;

    /** Whether the history is a provisional copy. The stored mark outlasts this until a leader's history is durable. */
    private boolean isCopy;

    /**
     * A random number for each period in which this process has not joined a leader. Peers repeat it, which shows that their claim is
     * current.
     */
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
        state = stored.open(configurations, isDeclaredNew);
        isCopy = stored.isCopy() && state.isUnjoined();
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
    public boolean isUnjoined() {
        return state.isUnjoined();
    }

    /** Whether this server has never joined a leader, and holds no provisional copy. */
    public boolean isEmpty() {
        return state.isUnjoined() && !isCopy;
    }

    public boolean holdsCopy() {
        return isCopy;
    }

    private Holding own() {
        return own(provenance());
    }

    private Holding own(Provenance reported) {
        HistoryEnd end =
                history.isTrusted() ? new HistoryEnd(epochs.current(), history.lastLogged()) : HistoryEnd.UNKNOWN;
        DataTree tree = history.tree();
        boolean hasZnodes = !tree.isBare() || history.pending().stream().anyMatch(HistoryGuard::writesZnode);
        ClaimRules.Data data =
                new ClaimRules.Data(history.isTrusted(), history.isBlank(), hasZnodes, tree.hasEverHadZnodes());
        return new Holding(ClaimRules.content(state, isCopy, provenance(), data), reported, end);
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
        if (isEmpty() || !history.lacksTree()) {
            state = verdict().state();
        }
    }

    // --- election ---

    /** Records a notification. Called in every role. */
    public void heard(ServerId from, Notification n) {
        HistoryClaim.Presence presence = n.claim() == null ? null : n.claim().presence();
        long theirs = presence == null ? 0 : presence.incarnation();
        if (theirs != 0 && theirs != incarnations.getOrDefault(from, 0L)) {
            unanswered.add(from);
        }
        incarnations.put(from, theirs);
        peers.put(from, PeerClaim.of(n, membership.self(), stored.directory(), incarnation));
        reconsider();
    }

    /** Forgets a disconnected peer, which may return with other data. */
    public void forget(ServerId peer) {
        peers.remove(peer);
        incarnations.remove(peer);
        unanswered.remove(peer);
    }

    /** Whether {@code peer} has not joined a leader, and still lacks a current claim of this server. */
    public boolean owesClaim(ServerId peer) {
        return unanswered.contains(peer);
    }

    /** The claim for a notification to {@code to}. */
    public HistoryClaim claimFor(ServerId to) {
        Holding offered = own(offered());
        unanswered.remove(to);
        long heard = incarnations.getOrDefault(to, 0L);
        return new HistoryClaim(
                offered.provenance().ensemble(),
                offered.isBlank(),
                isVerified() ? history.lastInTree() : Zxid.NONE,
                history.digestAlarm().dispute(),
                ClaimRules.presence(state, offered, incarnation, to, heard, membership.active()),
                ClaimRules.stored(state, offered));
    }

    private boolean isVerified() {
        return history.isTrusted() && !history.digestAlarm().isInDoubt();
    }

    /** The provenance that a server would receive if it joined this one now. */
    public Provenance offered() {
        return state == HistoryState.ALONE ? stored.forked() : provenance();
    }

    public Ballot ballot() {
        return state.isUnjoined() && membership.isVoter() ? verdict().ballot() : new Ballot.Free();
    }

    /** Whether this empty server became a voter after the last leader was established, so that no write depends on it. */
    public boolean isAdded() {
        VotingRules voting = new VotingRules(situation());
        return state.isUnjoined() && voting.isAdded() && !voting.hasLostDisk();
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
                || isCopy != claim.holding().isCopy()
                || (own().isUnused()
                        ? claim.holding().hasZnodes()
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
        history.discard(out, isCopy);
        stored.discarded();
        isCopy = false;
        isDeclaredNew = false;
        incarnation = nextId();
        peers.replaceAll((peer, claim) -> claim.outdated());
    }

    // --- provisional copies ---

    /** The voter, other than the {@code excluded} ones, whose history this server should copy now; null if there is none. */
    public @Nullable ServerId copySource(Set<ServerId> excluded) {
        return state.isUnjoined() && membership.isVoter() ? CopyRules.source(situation(), excluded) : null;
    }

    /** Whether this server can give a copy of its history now. */
    public boolean givesCopies() {
        return history.whyUnusable() == null && isVerified() && CopyRules.givesCopies(state, own());
    }

    /** Whether the empty voters can get the data only from this server, as far as the claims show. */
    public boolean isLastHolder() {
        return situation().isLastHolder();
    }

    /** Whether a copy with this provenance and end may replace what this server holds. */
    public boolean acceptsCopy(Provenance theirs, HistoryEnd end) {
        return state.isUnjoined() && CopyRules.improves(own(), new Holding(Content.COPY, theirs, end));
    }

    /** Called before a provisional copy is stored. A crash must never leave the copy without its mark. */
    public void takeCopy(Provenance theirs) {
        stored.store(JoinRules.provenanceUnder(own(), false, theirs), true);
        isCopy = true;
    }

    // --- leading ---

    /** Called when another server is about to receive this server's history. */
    public void endAlone() {
        if (state == HistoryState.ALONE) {
            stored.store(stored.forked(), false);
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
            Map<ServerId, Long> quorum = new TreeMap<>(followers);
            quorum.put(membership.self(), firstDirectory());
            // The winner of an election has every write, so a provisional copy is now its own history.
            stored.store(
                    AdmissionRules.atEpochStart(
                            provenance(), membership.active().voters(), quorum),
                    false);
            joined();
        }
    }

    /** Admits a follower. */
    public void admit(ServerId voter, long directory) {
        Holding theirs = holdingOf(voter);
        Provenance next =
                AdmissionRules.admit(provenance(), voter, directory, theirs == null ? null : theirs.provenance());
        stored.store(
                AdmissionRules.withoutFormerVoters(next, membership.active().voters()));
    }

    private @Nullable Holding holdingOf(ServerId peer) {
        PeerClaim claim = peers.get(peer);
        return claim == null ? null : claim.holding();
    }

    /** Records the voters of an established leader, and ends the admissions of all other servers. */
    public void recordVoters(SortedSet<ServerId> voters) {
        if (state != HistoryState.ALONE) {
            Provenance next = AdmissionRules.recordVoters(provenance(), voters);
            stored.store(
                    AdmissionRules.withoutFormerVoters(next, membership.active().voters()));
        }
    }

    /** Called when a learner is up to date, on both sides. A quorum has this server's history then. */
    public void shared() {
        state = state.to(HistoryState.MEMBER);
        stored.unmark();
        if (stored.isCopy()) {
            stored.store(provenance(), false);
        }
    }

    private void joined() {
        isCopy = false;
        if (state.isUnjoined()) {
            state = state.to(HistoryState.MEMBER);
        }
    }

    // --- following ---

    /** The identity under which a leader admits this server. */
    public long firstDirectory() {
        return JoinRules.firstDirectory(state, provenance().admissions(), membership.self(), stored.directory());
    }

    /** The ID to report to {@code leader}. */
    public EnsembleId idFor(ServerId leader) {
        return JoinRules.reportedId(state, own(), holdingOf(leader));
    }

    /** Whether this server may accept the epoch of a leader. If so, the identity of its directory is durable before its promise. */
    public boolean accept(Provenance leader) {
        if (state.isUnjoined()) {
            stored.store(provenance());
        }
        return JoinRules.mayFollow(own(), leader);
    }

    /** Whether this server needs a snapshot from {@code leader}, which has no ID, to compare the histories. */
    public boolean mustCompare(ServerId leader) {
        return JoinRules.mustCompare(state, history.lastLogged(), peers.get(leader));
    }

    /** Whether the leader's snapshot shows another history. This server then takes an ID that shows it. */
    public boolean refuse(Provenance leader, DataTree snapshot) {
        if (!JoinRules.refusesSnapshot(
                state, own(), leader, () -> history.tree().cannotLeadTo(snapshot))) {
            return false;
        }
        stored.store(stored.forked(), false);
        state = state.to(HistoryState.FORKED);
        return true;
    }

    /** Called before the history of {@code leader} is stored. */
    public void join(ServerId leader, Provenance theirs) {
        if (JoinRules.forgetsEpoch(state, own(), theirs)) {
            epochs.revertCurrent(0);
        }
        follow(leader, theirs);
    }

    /** Takes the provenance of {@code leader}, whenever that changes. */
    public void follow(ServerId leader, Provenance theirs) {
        stored.store(JoinRules.provenanceUnder(own(), stored.isGuessed(), theirs));
        if (stored.isGuessed()) {
            stored.unmark();
        }
        peers.remove(leader); // its claim may predate its ID
        joined();
    }
}
