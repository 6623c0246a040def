package io.matriarch.core.zab.identity;

import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import java.util.SortedSet;

/** Discovery, synchronization and broadcast, with the durable writes of {@code LearnerAdmission} and {@link HistoryGuard} in order. */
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

    /** Mirrors {@link HistoryGuard#idFor}. */
    private static EnsembleId reportedId(ModelState state, ModelServer learner, ModelServer leader) {
        Holding own = learner.holding(state.userWrites);
        return own.isBlank() || own.isPrefixOf(leader.holding(state.userWrites))
                ? EnsembleId.NONE
                : learner.provenance.ensemble();
    }

    /** Mirrors {@code LearnerAdmission.screen} and {@link HistoryGuard#accept}. */
    boolean passesDiscovery(ModelState state, ModelServer learner, ModelServer leader) {
        EnsembleId id = leader.provenance.ensemble();
        return !reportedId(state, learner, leader).conflictsWith(id)
                && (learner.state.isUnjoined() || !id.isFormerEpoch(learner.acceptedEpoch))
                && rules.mayFollow(learner.holding(state.userWrites), leader.provenance);
    }

    void chooseEpoch(ModelState state, int leader, int quorum) {
        long epoch = 0;
        for (int i : ServerSets.members(quorum)) {
            epoch = Math.max(epoch, state.server(i).acceptedEpoch + 1);
        }
        for (int i : ServerSets.members(quorum)) {
            state.edit(i).acceptedEpoch = epoch;
        }
        if (state.server(leader).hasEmptyDisk()) {
            state.createId(state.edit(leader));
        }
    }

    /** Mirrors {@link HistoryGuard#lead}. Returns the followers that need a snapshot, which the leader has decided before. */
    int admitQuorum(ModelState state, int index, int quorum) {
        GroundTruth.elected(state, index, quorum);
        ModelServer leader = state.edit(index);
        int bySnapshot = state.select(quorum, learner -> needsSnapshot(state, learner, leader));
        leader.provenance = leader.provenance.with(rules.completed(leader.provenance.admissions(), votersOf(leader)));
        for (int i : ServerSets.members(quorum)) {
            admit(leader, state.edit(i));
        }
        for (int i : ServerSets.members(ServerSets.without(quorum, index))) {
            learnAdmissions(leader, state.server(i));
        }
        leader.joined();
        return bySnapshot;
    }

    void admit(ModelServer leader, ModelServer learner) {
        leader.provenance = leader.provenance.with(
                rules.admit(leader.provenance.admissions(), learner.id(), learner.firstDirectory()));
        GroundTruth.admitted(leader, learner);
    }

    /** Mirrors the rest of {@link HistoryGuard#admit}. */
    void learnAdmissions(ModelServer leader, ModelServer learner) {
        if (!learner.provenance.conflictsWith(leader.provenance)) {
            leader.provenance = leader.provenance.with(
                    rules.including(leader.provenance.admissions(), learner.provenance.admissions()));
        }
        if (learner.history == leader.history && !learner.hasEmptyDisk()) {
            leader.knownDisks |= learner.knownDisks;
        }
    }

    /** Mirrors {@code LearnerAdmission.compare} and {@code SyncPlanner.planFor}. */
    boolean needsSnapshot(ModelState state, ModelServer learner, ModelServer leader) {
        return (learner.log != 0 && !reportedId(state, learner, leader).equals(leader.provenance.ensemble()))
                || leader.provenance.start().isAfter(learner.last)
                // The log of a recovered server starts after its snapshot.
                || leader.provenance.ensemble().recoveryEpoch() > learner.last.epoch()
                || (learner.log == 0
                        && rules.needsSnapshot(leader.provenance.admissions(), learner.id(), learner.firstDirectory()));
    }

    /** Runs the learner's side of a synchronization as far as {@code progress}. */
    void synchronize(ModelState state, int index, ModelServer leader, boolean isSnapshot, Progress progress) {
        ModelServer learner = state.edit(index);
        learner.acceptedEpoch = leader.currentEpoch;
        if (progress == Progress.ADMISSION) {
            return;
        }
        // Mirrors HistoryGuard.join.
        if (learner.log == 0 && learner.provenance.conflictsWith(leader.provenance)) {
            learner.currentEpoch = 0;
        }
        boolean changesId = !learner.provenance.ensemble().equals(leader.provenance.ensemble());
        state.hasLostRecord |= changesId && !learner.hasEmptyDisk() && progress.compareTo(Progress.HISTORY) < 0;
        if (changesId && progress == Progress.RECORD) {
            // StoredIdentity does not use a record with another ID.
            learner.provenance = Provenance.unrecorded(learner.provenance.ensemble());
            return;
        }
        follow(learner, leader);
        int common = isSnapshot ? 0 : state.upTo(leader.log, learner.last);
        int kept = state.upTo(learner.log, state.lastOf(common));
        int sent = leader.log & ~common;
        if (progress.compareTo(isSnapshot ? Progress.HISTORY : Progress.PART_OF_DIFF) < 0) {
            return;
        }
        int log = kept | (progress == Progress.PART_OF_DIFF ? Integer.lowestOneBit(sent) : sent);
        GroundTruth.replacing(state, learner, log);
        state.require(Property.LOGS_MATCH, kept == common);
        learner.log = log;
        learner.last = state.lastOf(log);
        learner.history = leader.history;
        learner.parent = leader.parent;
        learner.takeConfiguration(leader);
        if (progress == Progress.CURRENT_EPOCH) {
            learner.currentEpoch = leader.currentEpoch;
        }
    }

    private void follow(ModelServer learner, ModelServer leader) {
        if (!learner.provenance.equals(leader.provenance)) {
            learner.provenance = rules.following(learner.provenance, leader.provenance);
        }
        boolean continues = !learner.hasEmptyDisk() && learner.history == leader.history;
        learner.knownDisks = leader.knownDisks | (continues ? learner.knownDisks : 0);
        learner.joined();
    }

    /** Synchronizes the followers, and commits the leader's log. */
    void establish(ModelState state, int index, int quorum, int bySnapshot) {
        ModelServer leader = state.edit(index);
        leader.currentEpoch = leader.acceptedEpoch;
        recordVoters(leader);
        for (int i : ServerSets.members(ServerSets.without(quorum, index))) {
            synchronize(state, i, leader, ServerSets.has(bySnapshot, i), Progress.CURRENT_EPOCH);
            state.edit(i).shared();
        }
        leader.shared();
        state.leader = index;
        state.serving = quorum;
        state.commit(leader);
    }

    void recordVoters(ModelServer leader) {
        leader.provenance = leader.provenance.with(rules.withVoters(leader.provenance.admissions(), votersOf(leader)));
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
            follow(follower, leader);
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
