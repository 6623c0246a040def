package io.matriarch.core.zab.identity;

import static io.matriarch.core.zab.identity.ServerSets.text;

import io.matriarch.core.zab.identity.Bounds.Step;
import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.core.zab.identity.ModelSearch.Successors;
import io.matriarch.core.zab.identity.ModelZab.Progress;
import java.util.function.Supplier;

/** Enumerates the servers' own steps: notifications, elections, late joins, writes and copies, and the crashes inside them. */
final class ProtocolSteps {
    private final ModelRules rules;
    private final ModelZab zab;
    private final CopySteps copies;
    private final Bounds bounds;
    private final Successors out;

    ProtocolSteps(ModelRules rules, Bounds bounds, Successors out) {
        this.rules = rules;
        this.zab = new ModelZab(rules);
        this.copies = new CopySteps(rules, out);
        this.bounds = bounds;
        this.out = out;
    }

    void from(ModelState state) {
        // Without dynamic reconfiguration, the added servers start after the files have changed.
        int started = bounds.isStatic() ? state.server(0).voters : state.all();
        if (state.leader == ModelState.NOBODY) {
            for (int connected : ServerSets.subsets(started)) {
                if (Integer.bitCount(connected) > 1
                        || state.select(connected, server -> server.isQuorum(connected)) != 0) {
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
                state.serving,
                server -> server.log == leader.log
                        && (server.isZooKeeper()
                                || leader.isZooKeeper()
                                || server.provenance.equals(leader.provenance)));
        for (int i : ServerSets.members(started & ~upToDate)) {
            join(state.copy(), i, state.serving);
            join(state.copy(), i, 1 << state.leader);
            if (state.server(i).isUnfilled()) {
                for (int follower : ServerSets.members(ServerSets.without(state.serving & ~(1 << i), state.leader))) {
                    hearFollower(state.copy(), i, follower);
                }
            }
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
                if (ServerSets.has(quorum, i)
                        && leader.isQuorum(quorum)
                        && zab.completesDiscovery(state, leader, quorum)) {
                    hasLeader = hasLeader || state.select(quorum, voter -> election.prefers(voter, leader)) == quorum;
                    lead(
                            state,
                            i,
                            quorum,
                            () -> text(connected) + " connect, and " + text(quorum) + " elect " + leader.id());
                }
            }
        }
        Supplier<String> step = () -> text(connected) + " exchange notifications";
        int copying = copies.from(state, election, connected, connected, step);
        if (!hasLeader) {
            Liveness.leaderless(state, connected, copying);
        }
        out.add(state, step);
    }

    /** A server that cannot reach the leader can still copy from a follower. */
    private void hearFollower(ModelState state, int index, int follower) {
        state.stop(index);
        int connected = (1 << index) | (1 << follower);
        ModelElection election = new ModelElection(rules, state, connected);
        copies.from(
                state, election, connected, 1 << index, () -> ServerSets.id(index) + " hears " + text(1 << follower));
    }

    private void lead(ModelState before, int leader, int quorum, Supplier<String> step) {
        if (!before.allows(Step.ELECTION)) {
            // The winner of one more election is still checked.
            ModelState last = before.copy();
            GroundTruth.elected(last, leader, quorum);
            if (last.hasEnded()) {
                out.add(last, step);
            }
            return;
        }
        ModelState state = before.spend(Step.ELECTION);
        int bySnapshot = zab.discover(state, leader, quorum);
        int followers = ServerSets.without(quorum, leader);
        if (state.hasAdoptedId
                && state.select(followers, learner -> zab.passesDiscovery(state, learner, state.server(leader)))
                        != followers) {
            return; // the adopted ID keeps another follower out, which a smaller quorum covers
        }
        if (state.allows(Step.CRASH)) {
            crash(state.spend(Step.CRASH), quorum, () -> step.get() + "; crash after acceptedEpoch");
        }
        zab.admitQuorum(state, leader, quorum);
        if (isRefused(state.copy(), leader, bySnapshot, step)) {
            return;
        }
        ModelState established = state.copy();
        zab.establish(established, leader, quorum, bySnapshot);
        out.add(established, step);
        if (!state.allows(Step.CRASH)) {
            return;
        }
        for (int learners : ServerSets.subsets(state.select(followers, learner -> learner.hasCopyMark))) {
            ModelState next = state.spend(Step.CRASH);
            zab.establish(next, leader, quorum, bySnapshot, learners);
            crash(next, learners, () -> step.get() + "; crash before UPTODATE of " + text(learners));
        }
        crash(state.spend(Step.CRASH), quorum, () -> step.get() + "; crash before the leader's currentEpoch");
        state.edit(leader).currentEpoch = state.server(leader).acceptedEpoch;
        for (int learners : ServerSets.subsets(followers)) {
            for (Progress progress : Progress.values()) {
                ModelState next = state.spend(Step.CRASH);
                for (int i : ServerSets.members(learners)) {
                    zab.synchronize(next, i, next.server(leader), ServerSets.has(bySnapshot, i), progress);
                }
                crash(next, quorum, () -> step.get() + "; crash after " + progress + " of " + text(learners));
            }
        }
    }

    /** Whether a follower refuses its snapshot, so that the leader is not established. */
    private boolean isRefused(ModelState state, int index, int bySnapshot, Supplier<String> step) {
        ModelServer leader = state.edit(index);
        leader.currentEpoch = leader.acceptedEpoch;
        int refusing = state.select(bySnapshot, learner -> zab.refuses(state, learner.index, leader));
        if (refusing != 0) {
            state.depose();
            out.add(state, () -> step.get() + "; " + text(refusing) + " refuse the snapshot");
        }
        return refusing != 0;
    }

    private void crash(ModelState state, int servers, Supplier<String> step) {
        for (int i : ServerSets.members(servers)) {
            state.stop(i).restart(rules);
        }
        state.hasAdoptedId &= state.leader != ModelState.NOBODY;
        out.add(state, step);
    }

    private void join(ModelState state, int index, int heard) {
        state.stop(index);
        ModelElection election = new ModelElection(rules, state, heard | (1 << index));
        ModelServer learner = state.server(index);
        Supplier<String> step = () -> learner.id() + " hears " + text(heard);
        copies.from(state, election, heard | (1 << index), 1 << index, step);
        if (state.leader != ModelState.NOBODY) {
            ModelServer leader = state.server(state.leader);
            if (!election.accepts(index, state.leader) || !zab.passesDiscovery(state, learner, leader)) {
                int missed = learner.log & ~leader.log & state.userWrites & state.acknowledged[learner.history];
                if (heard == state.serving && leader.isQuorum(heard)) {
                    Liveness.staysOut(state, learner);
                }
                state.require(
                        Property.CONFLICT_IS_REPORTED,
                        missed == 0
                                || learner.isZooKeeper()
                                || learner.isProvisional
                                || election.reportsForeign(index, state.leader));
            } else if (learner.acceptedEpoch <= leader.currentEpoch) {
                // A higher acceptedEpoch causes another election instead.
                admit(state.copy(), index, () -> step.get() + " and joins " + leader.id());
            }
        }
        out.add(state, step);
    }

    private void admit(ModelState state, int index, Supplier<String> step) {
        ModelServer leader = state.edit(state.leader);
        zab.greet(state, state.leader, state.server(index));
        boolean isSnapshot = zab.needsSnapshot(state, state.server(index), leader);
        zab.admit(leader, state.edit(index));
        if (isSnapshot && zab.refuses(state, index, leader)) {
            out.add(state, () -> step.get() + ", but refuses the snapshot");
            return;
        }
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
        zab.upToDate(state);
        zab.commitIfStored(state);
        out.add(state, step);
    }
}
