package io.matriarch.core.zab.identity;

import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;

/** Discovery, synchronization and broadcast, with the durable writes in the order of the server. The real rules decide what is written. */
final class ModelZab {
    /** The last thing that is stored in a synchronization. */
    enum Progress {
        /** The leader's record of the learner. */
        ADMISSION,
        /** The learner's file {@code admissions}. */
        RECORD,
        ENSEMBLE_ID,
        /** The truncation and the first transaction of a DIFF. A snapshot is atomic. */
        PART_OF_DIFF,
        HISTORY,
        CURRENT_EPOCH
    }

    private final ModelRules rules;

    ModelZab(ModelRules rules) {
        this.rules = rules;
    }

    /** The first packet of {@code learner}. */
    private Applicant applicant(ModelState state, ModelServer learner, ModelServer leader) {
        if (learner.isZooKeeper()) {
            return new Applicant(learner.id(), EnsembleId.NONE, learner.acceptedEpoch, null, false, false, true);
        }
        Holding theirs = ModelElection.claim(state, leader, learner, leader).holding();
        EnsembleId id = JoinRules.reportedId(learner.state, learner.holding(state.userWrites), theirs);
        return new Applicant(
                learner.id(), id, learner.acceptedEpoch, directoryOf(learner), true, learner.state.isUnjoined(), true);
    }

    private long directoryOf(ModelServer server) {
        return server.isZooKeeper()
                ? Admissions.UNKNOWN
                : rules.firstDirectory(server.state, server.provenance.admissions(), server.id(), server.directory);
    }

    /** Whether the leader accepts the learner, and the learner accepts the leader. */
    boolean passesDiscovery(ModelState state, ModelServer learner, ModelServer leader) {
        if (!leader.isZooKeeper()) {
            EnsembleId id = leader.provenance.ensemble();
            Applicant applicant = applicant(state, learner, leader);
            if (AdmissionRules.isOfOtherEnsemble(id, applicant) || AdmissionRules.isFormerMember(id, applicant)) {
                return false;
            }
        }
        return learner.isZooKeeper() || rules.mayFollow(learner.holding(state.userWrites), leader.announced());
    }

    /** Whether the ACKEPOCHs of {@code quorum} complete discovery. One that the leader holds counts when every voter has sent its own. */
    boolean completesDiscovery(ModelState state, ModelServer leader, int quorum) {
        int followers = ServerSets.without(quorum, leader.index);
        int uncounted = state.select(followers, learner -> mustCompare(state, learner, leader));
        int held = state.select(
                followers,
                learner -> !leader.isZooKeeper()
                        && rules.mustAwaitVoters(
                                leader.provenance,
                                leader.isEmpty(),
                                applicant(state, learner, leader),
                                learner.hasEmptyDisk()));
        return leader.isQuorum(quorum & ~uncounted & ~held) || (quorum & ~uncounted) == leader.voters;
    }

    private boolean mustCompare(ModelState state, ModelServer learner, ModelServer leader) {
        return !learner.isZooKeeper()
                && !leader.announced().ensemble().isKnown()
                && rules.mustCompare(learner.state, learner.last, ModelElection.claim(state, leader, learner, leader));
    }

    /** Lets the leader take the ID of {@code learner}. */
    void greet(ModelState state, int index, ModelServer learner) {
        ModelServer leader = state.edit(index);
        Applicant applicant = applicant(state, learner, leader);
        if (!leader.isZooKeeper() && rules.adoptsId(leader.provenance.ensemble(), leader.log == 0, applicant)) {
            leader.store(leader.provenance.with(applicant.ensemble()));
            state.hasAdoptedId = true;
        }
    }

    /** Greets the followers and chooses the epoch. Returns the followers that need a snapshot. */
    int discover(ModelState state, int index, int quorum) {
        int followers = ServerSets.without(quorum, index);
        for (int i : ServerSets.members(followers)) {
            greet(state, index, state.server(i));
        }
        ModelServer leader = state.edit(index);
        int bySnapshot = state.select(followers, learner -> needsSnapshot(state, learner, leader));
        long epoch = 0;
        for (int i : ServerSets.members(quorum)) {
            epoch = Math.max(epoch, state.server(i).acceptedEpoch + 1);
        }
        GroundTruth.choosingEpoch(state, quorum, epoch);
        for (int i : ServerSets.members(quorum)) {
            state.edit(i).acceptedEpoch = epoch;
        }
        if (!leader.isZooKeeper() && AdmissionRules.foundsEnsemble(leader.currentEpoch, leader.log == 0)) {
            state.createId(leader);
        }
        return bySnapshot;
    }

    /** Stores the record with which the leader starts its epoch. */
    void admitQuorum(ModelState state, int index, int quorum) {
        GroundTruth.elected(state, index, quorum);
        ModelServer leader = state.edit(index);
        Map<ServerId, Long> directories = new TreeMap<>();
        for (int i : ServerSets.members(quorum)) {
            directories.put(ServerSets.id(i), directoryOf(state.server(i)));
            GroundTruth.admitted(leader, state.edit(i));
        }
        leader.store(rules.atEpochStart(leader.provenance, votersOf(leader), directories), false);
        leader.joined();
        leader.isProvisional &= leader.isZooKeeper();
        for (int i : ServerSets.members(ServerSets.without(quorum, index))) {
            admit(leader, state.edit(i));
        }
    }

    void admit(ModelServer leader, ModelServer learner) {
        if (!ServerSets.has(leader.voters, learner.index)) {
            return;
        }
        Provenance next = rules.admit(leader.provenance, learner.id(), directoryOf(learner), learner.announced());
        leader.store(AdmissionRules.withoutFormerVoters(next, votersOf(leader)));
        GroundTruth.admitted(leader, learner);
        GroundTruth.reported(leader, learner);
    }

    /** Chooses between a snapshot and a DIFF. The model's logs are never purged. */
    boolean needsSnapshot(ModelState state, ModelServer learner, ModelServer leader) {
        // The log of a recovered server starts after its snapshot.
        if (mustCompare(state, learner, leader)
                || leader.provenance.ensemble().recoveryEpoch() > learner.last.epoch()) {
            return true;
        } else if (leader.isZooKeeper()) {
            return state.upTo(leader.log, learner.last) == 0;
        }
        Applicant applicant = applicant(state, learner, leader);
        boolean isUnknown =
                AdmissionRules.isOfUnknownHistory(leader.provenance.ensemble(), state.hasAdoptedId, applicant);
        Zxid oldest = rules.oldestForDiff(leader.provenance, leader.isEmpty(), leader.last, applicant, isUnknown);
        return (isUnknown && learner.log != 0) || oldest.isAfter(learner.last);
    }

    /** Whether the learner refuses the leader's snapshot. It then takes an ID of its own. */
    boolean refuses(ModelState state, int index, ModelServer leader) {
        ModelServer server = state.server(index);
        if (server.isZooKeeper()
                || !rules.refusesSnapshot(
                        server.state,
                        server.holding(state.userWrites),
                        leader.announced(),
                        () -> GroundTruth.isUnrelated(state, server, leader))) {
            return false;
        }
        ModelServer learner = state.edit(index);
        GroundTruth.refusing(state, learner, leader);
        learner.acceptedEpoch = leader.currentEpoch;
        learner.store(StartRules.forked(learner.files(), learner.fingerprint()), false);
        learner.state = learner.state.to(HistoryState.FORKED);
        return true;
    }

    /** Runs the learner's side of a synchronization as far as {@code progress}. */
    void synchronize(ModelState state, int index, ModelServer leader, boolean isSnapshot, Progress progress) {
        ModelServer learner = state.edit(index);
        learner.acceptedEpoch = leader.currentEpoch;
        if (progress == Progress.ADMISSION) {
            return;
        }
        Limit excuse = GroundTruth.limitOfProtection(state, learner, leader);
        if (!learner.isZooKeeper()
                && JoinRules.forgetsEpoch(learner.state, learner.holding(state.userWrites), leader.announced())) {
            learner.currentEpoch = 0;
        }
        EnsembleId formerId = learner.storedId;
        Provenance next = provenanceUnder(state, learner, leader);
        boolean changesId = !learner.isZooKeeper() && !formerId.equals(next.ensemble());
        state.hasLostRecord |= changesId && !learner.hasEmptyDisk() && progress.compareTo(Progress.HISTORY) < 0;
        if (changesId && progress == Progress.RECORD) {
            learner.store(next);
            learner.storedId = formerId;
            return;
        }
        follow(state, learner, leader);
        int common = isSnapshot ? 0 : state.upTo(leader.log, learner.last);
        int kept = state.upTo(learner.log, state.lastOf(common));
        int sent = leader.log & ~common;
        if (progress.compareTo(isSnapshot ? Progress.HISTORY : Progress.PART_OF_DIFF) < 0) {
            return;
        }
        int log = kept | (progress == Progress.PART_OF_DIFF ? Integer.lowestOneBit(sent) : sent);
        GroundTruth.replacing(state, learner, leader, log, excuse);
        state.require(Property.LOGS_MATCH, kept == common, excuse);
        learner.log = log;
        learner.last = state.lastOf(log);
        learner.history = leader.history;
        learner.parent = leader.parent;
        learner.takeConfiguration(leader);
        if (progress == Progress.CURRENT_EPOCH) {
            learner.currentEpoch = leader.currentEpoch;
        }
    }

    private Provenance provenanceUnder(ModelState state, ModelServer learner, ModelServer leader) {
        return learner.provenance.equals(leader.announced())
                ? learner.provenance
                : rules.provenanceUnder(learner.holding(state.userWrites), leader.announced());
    }

    private void follow(ModelState state, ModelServer learner, ModelServer leader) {
        learner.store(provenanceUnder(state, learner, leader));
        GroundTruth.informed(learner, leader);
        learner.joined();
    }

    /** Synchronizes the followers, and commits the leader's log. */
    void establish(ModelState state, int index, int quorum, int bySnapshot) {
        establish(state, index, quorum, bySnapshot, 0);
    }

    /** The {@code interrupted} followers acknowledge NEWLEADER, but do not receive UPTODATE. */
    void establish(ModelState state, int index, int quorum, int bySnapshot, int interrupted) {
        ModelServer leader = state.edit(index);
        leader.currentEpoch = leader.acceptedEpoch;
        recordVoters(state, leader);
        for (int i : ServerSets.members(ServerSets.without(quorum, index))) {
            synchronize(state, i, leader, ServerSets.has(bySnapshot, i), Progress.CURRENT_EPOCH);
            if (!ServerSets.has(interrupted, i)) {
                state.edit(i).shared();
            }
        }
        leader.shared();
        state.leader = index;
        state.electedAt = state.isMixed ? leader.last : Zxid.ZERO;
        state.serving = quorum & ~interrupted;
        state.commit(leader);
        upToDate(state);
    }

    /** Called when a follower is up to date. It may be the last voter that the leader needs to create an ID. */
    void upToDate(ModelState state) {
        state.awaitingHolder &= ~state.serving;
        ModelServer leader = state.edit(state.leader);
        List<ServerId> identified = Arrays.stream(
                        ServerSets.members(state.select(state.serving, server -> !server.isZooKeeper())))
                .mapToObj(ServerSets::id)
                .toList();
        if (!leader.isZooKeeper() && rules.createsId(leader.provenance.ensemble(), votersOf(leader), identified)) {
            state.createId(leader);
        }
    }

    void recordVoters(ModelState state, ModelServer leader) {
        Provenance next = rules.recordVoters(leader.provenance, votersOf(leader));
        leader.store(AdmissionRules.withoutFormerVoters(next, votersOf(leader)));
        GroundTruth.established(leader);
        state.lastVoters = leader.voters;
    }

    private static SortedSet<ServerId> votersOf(ModelServer server) {
        return ServerSets.membership(server).active().voters();
    }

    /** Proposes a transaction. The {@code receivers} store it after everything that the leader has sent before. */
    void write(ModelState state, int receivers, boolean isUserWrite) {
        ModelServer leader = state.edit(state.leader);
        state.append(leader, isUserWrite);
        for (int i : ServerSets.members(ServerSets.without(receivers, state.leader))) {
            ModelServer follower = state.edit(i);
            follow(state, follower, leader);
            follower.takeLog(leader);
            follower.takeConfiguration(leader);
        }
        commitIfStored(state);
    }

    void commitIfStored(ModelState state) {
        ModelServer leader = state.server(state.leader);
        if (leader.isQuorum(state.select(state.serving, server -> server.log == leader.log))) {
            state.commit(leader);
        }
    }
}
