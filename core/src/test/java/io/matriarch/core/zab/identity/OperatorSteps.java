package io.matriarch.core.zab.identity;

import static io.matriarch.core.zab.identity.ServerSets.text;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.core.zab.identity.Bounds.Step;
import io.matriarch.core.zab.identity.ModelSearch.Successors;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.Zxid;

/** Enumerates the steps that come from outside: restarts, lost disks, runs alone, copies, recovery and changes of membership. */
final class OperatorSteps {
    /** More epochs than any search uses, as the epoch of a recovery is above all that the lost servers can have used. */
    private static final int RECOVERY_EPOCHS = 16;

    private enum Written {
        NOTHING,
        SESSION,
        ZNODE
    }

    private final ModelRules rules;
    private final ModelZab zab;
    private final Successors out;

    OperatorSteps(ModelRules rules, Successors out) {
        this.rules = rules;
        this.zab = new ModelZab(rules);
        this.out = out;
    }

    void from(ModelState state) {
        for (int i : ServerSets.members(state.all())) {
            onServer(state, i);
        }
        if (state.allows(Step.GROW)) {
            ModelState next = state.spend(Step.GROW);
            for (int i : ServerSets.members(state.all())) {
                next.stop(i).voters = state.all();
            }
            out.add(next, () -> "the configuration files now list all servers");
        }
        if (state.allows(Step.RECONFIG) && state.leader != ModelState.NOBODY) {
            for (int voters : ServerSets.subsets(state.all())) {
                for (int receivers : ServerSets.subsets(state.serving)) {
                    reconfigure(state, voters, receivers);
                }
            }
        }
    }

    private void onServer(ModelState state, int index) {
        ModelServer server = state.server(index);
        // A serving server that restarts is like one that receives nothing until it joins again.
        if (!ServerSets.has(state.serving, index)) {
            ModelState next = state.copy();
            next.edit(index).restart(rules);
            out.add(next, () -> server.id() + " restarts");
        }
        if (state.allows(Step.WIPE) && server.acceptedEpoch > 0) {
            ModelState next = state.spend(Step.WIPE);
            GroundTruth.wiping(next, index);
            next.stop(index).wipe();
            if (GroundTruth.isWithinFaultModel(next)) {
                out.add(next, () -> server.id() + " loses its disk");
            }
        }
        if (state.allows(Step.ALONE)) {
            for (Written written : Written.values()) {
                runAlone(state.spend(Step.ALONE), index, Kind.STANDALONE, written);
                runAlone(state.spend(Step.ALONE), index, Kind.ONLY_MEMBER, written);
            }
        }
        if (state.allows(Step.RECOVER) && server.log != 0) {
            recover(state.spend(Step.RECOVER), index);
        }
        if (server.acceptedEpoch == 0) {
            for (int source : ServerSets.members(state.select(state.all(), other -> other.log != 0))) {
                copy(state, state.server(source), index);
            }
        }
    }

    private void runAlone(ModelState state, int index, Kind kind, Written written) {
        ModelServer server = state.stop(index);
        if (kind == Kind.ONLY_MEMBER && server.hasEmptyDisk()) {
            state.createId(server);
        }
        int parent = server.isMarked() ? server.parent : server.history;
        server.startAlone(kind);
        if (written != Written.NOTHING) {
            state.append(server, written == Written.ZNODE);
            startHistory(state, server);
            server.parent = parent;
        }
        server.restart(rules);
        out.add(state, () -> server.id() + " runs as " + kind + ", writes " + written + ", and returns");
    }

    private void recover(ModelState state, int index) {
        ModelServer server = state.stop(index);
        long epoch = (long) RECOVERY_EPOCHS * state.acknowledged.length;
        server.acceptedEpoch = epoch;
        server.currentEpoch = epoch;
        server.provenance = Provenance.unrecorded(EnsembleId.ofRecovery(epoch, 0));
        state.append(server, Zxid.ofRestored(epoch), true);
        startHistory(state, server);
        server.restart(rules);
        out.add(state, () -> server.id() + " is recovered");
    }

    private static void startHistory(ModelState state, ModelServer server) {
        state.branch(server);
        state.commit(server);
        server.knownDisks = 0;
    }

    private void copy(ModelState state, ModelServer source, int index) {
        Step step = (state.server(index).forgotten & ~source.log) == 0 ? Step.COPY : Step.STALE_COPY;
        if (state.allows(step)) {
            ModelState next = state.spend(step);
            ModelServer target = next.stop(index);
            target.takeFiles(source);
            target.directory++;
            target.restart(rules);
            out.add(next, () -> target.id() + " starts with a copy of " + source.id());
        }
    }

    /** The {@code receivers}, a quorum of both configurations, log and commit the change. The other servers keep the old one. */
    private void reconfigure(ModelState state, int voters, int receivers) {
        ModelServer before = state.server(state.leader);
        if (voters == before.voters
                || Integer.bitCount(voters) < 2
                || !ServerSets.has(voters & receivers, state.leader)
                || !before.isQuorum(receivers)) {
            return;
        }
        ModelState next = state.spend(Step.RECONFIG);
        ModelServer leader = next.edit(state.leader);
        leader.voters = voters;
        leader.configVersion++;
        if (leader.isQuorum(receivers) && GroundTruth.isWithinFaultModel(next)) {
            zab.recordVoters(leader);
            zab.write(next, receivers, false);
            out.add(next, () -> text(receivers) + " commit the voters " + text(voters));
        }
    }
}
