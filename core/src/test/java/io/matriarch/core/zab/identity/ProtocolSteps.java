package io.matriarch.core.zab.identity;

import static io.matriarch.core.zab.identity.ServerSets.text;

import io.matriarch.core.zab.identity.Bounds.Step;
import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.core.zab.identity.ModelSearch.Successors;
import io.matriarch.core.zab.identity.ModelZab.Progress;
import java.util.function.Supplier;

/** Enumerates the servers' own steps: notifications, elections, late joins and writes, and the crashes inside them. */
final class ProtocolSteps {
    private final ModelRules rules;
    private final ModelZab zab;
    private final Bounds bounds;
    private final Successors out;

    ProtocolSteps(ModelRules rules, Bounds bounds, Successors out) {
        this.rules = rules;
        this.zab = new ModelZab(rules);
        this.bounds = bounds;
        this.out = out;
    }

    void from(ModelState state) {
        // Without dynamic reconfiguration, the added servers start after the files have changed.
        int started = state.allows(Step.GROW) ? state.server(0).voters : state.all();
        if (state.leader == ModelState.NOBODY) {
            for (int connected : ServerSets.subsets(started)) {
                if (Integer.bitCount(connected) > 1) {
                    connect(state.copy(), connected);
                }
            }
            return;
        }
        ModelState deposed = state.copy();
        deposed.depose();
        out.add(deposed, () -> "the leader loses its followers");
        ModelServer leader = state.server(state.leader);
        int upToDate = state.select(
                state.serving, server -> server.log == leader.log && server.provenance.equals(leader.provenance));
        for (int i : ServerSets.members(started & ~upToDate)) {
            join(state.copy(), i, state.serving);
            join(state.copy(), i, 1 << state.leader);
        }
        for (int receivers : ServerSets.subsets(state.serving)) {
            if (state.allows(Step.WRITE) && ServerSets.has(receivers, state.leader)) {
                write(state.spend(Step.WRITE), receivers, true);
                write(state.spend(Step.WRITE), receivers, false);
            }
        }
    }

    private void write(ModelState state, int receivers, boolean isUserWrite) {
        zab.write(state, receivers, isUserWrite);
        out.add(state, () -> text(receivers) + " log a " + (isUserWrite ? "znode" : "session"));
    }

    private void connect(ModelState state, int connected) {
        ModelElection election = new ModelElection(rules, state, connected);
        boolean hasLeader = false;
        for (int i : ServerSets.members(connected)) {
            ModelServer leader = state.server(i);
            int supporters = state.select(
                    election.supporters(i), voter -> voter.index == i || zab.passesDiscovery(state, voter, leader));
            for (int quorum : ServerSets.subsets(supporters)) {
                if (ServerSets.has(quorum, i) && leader.isQuorum(quorum)) {
                    hasLeader = hasLeader || state.select(quorum, voter -> election.prefers(voter, leader)) == quorum;
                    lead(
                            state,
                            i,
                            quorum,
                            () -> text(connected) + " connect, and " + text(quorum) + " elect " + leader.id());
                }
            }
        }
        state.require(
                Property.MAJORITY_ELECTS,
                hasLeader || !GroundTruth.mustElect(state, connected, (1 << bounds.voters()) - 1));
        out.add(state, () -> text(connected) + " exchange notifications");
    }

    private void lead(ModelState before, int leader, int quorum, Supplier<String> step) {
        if (!before.allows(Step.ELECTION)) {
            // The winner of one more election is still checked.
            ModelState last = before.copy();
            GroundTruth.elected(last, leader, quorum);
            if (last.violated != null) {
                out.add(last, step);
            }
            return;
        }
        ModelState state = before.spend(Step.ELECTION);
        zab.chooseEpoch(state, leader, quorum);
        if (state.allows(Step.CRASH)) {
            crash(state.spend(Step.CRASH), quorum, () -> step.get() + "; crash after acceptedEpoch");
        }
        int bySnapshot = zab.admitQuorum(state, leader, quorum);
        ModelState established = state.copy();
        zab.establish(established, leader, quorum, bySnapshot);
        out.add(established, step);
        if (!state.allows(Step.CRASH)) {
            return;
        }
        crash(state.spend(Step.CRASH), quorum, () -> step.get() + "; crash before the leader's currentEpoch");
        state.edit(leader).currentEpoch = state.server(leader).acceptedEpoch;
        for (int learners : ServerSets.subsets(ServerSets.without(quorum, leader))) {
            for (Progress progress : Progress.values()) {
                ModelState next = state.spend(Step.CRASH);
                for (int i : ServerSets.members(learners)) {
                    zab.synchronize(next, i, next.server(leader), ServerSets.has(bySnapshot, i), progress);
                }
                crash(next, quorum, () -> step.get() + "; crash after " + progress + " of " + text(learners));
            }
        }
    }

    private void crash(ModelState state, int servers, Supplier<String> step) {
        for (int i : ServerSets.members(servers)) {
            state.stop(i).restart(rules);
        }
        out.add(state, step);
    }

    private void join(ModelState state, int index, int heard) {
        state.stop(index);
        ModelElection election = new ModelElection(rules, state, heard | (1 << index));
        ModelServer learner = state.server(index);
        Supplier<String> step = () -> learner.id() + " hears " + text(heard);
        if (state.leader != ModelState.NOBODY) {
            ModelServer leader = state.server(state.leader);
            if (!election.accepts(index, state.leader) || !zab.passesDiscovery(state, learner, leader)) {
                int missed = learner.log & ~leader.log & state.userWrites & state.acknowledged[learner.history];
                state.require(
                        Property.MEMBER_JOINS,
                        heard != state.serving || !leader.isQuorum(heard) || !GroundTruth.mustJoin(state, learner));
                state.require(
                        Property.CONFLICT_IS_REPORTED, missed == 0 || election.reportsForeign(index, state.leader));
            } else if (learner.acceptedEpoch <= leader.currentEpoch) {
                // A higher acceptedEpoch causes another election instead.
                admit(state.copy(), index, () -> step.get() + " and joins " + leader.id());
            }
        }
        out.add(state, step);
    }

    private void admit(ModelState state, int index, Supplier<String> step) {
        ModelServer leader = state.edit(state.leader);
        boolean isSnapshot = zab.needsSnapshot(state, state.server(index), leader);
        zab.admit(leader, state.edit(index));
        zab.learnAdmissions(leader, state.server(index));
        if (state.allows(Step.CRASH)) {
            for (Progress progress : Progress.values()) {
                ModelState next = state.spend(Step.CRASH);
                zab.synchronize(next, index, leader, isSnapshot, progress);
                crash(next, 1 << index, () -> step.get() + "; crash after " + progress);
            }
        }
        zab.synchronize(state, index, leader, isSnapshot, Progress.CURRENT_EPOCH);
        state.edit(index).shared();
        state.serving |= 1 << index;
        zab.commitIfStored(state);
        out.add(state, step);
    }
}
