package io.matriarch.core.zab.identity;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.core.zab.identity.Bounds.Step;
import io.matriarch.core.zab.identity.ModelSearch.Successors;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;

/** Enumerates the steps that come from outside: restarts, lost disks, runs alone, copies of directories, recovery and other software. */
final class OperatorSteps {
    /** More epochs than any search uses, as the epoch of a recovery is above all that the lost servers can have used. */
    private static final int RECOVERY_EPOCHS = 16;

    enum Written {
        NOTHING,
        SESSION,
        ZNODE
    }

    private final ModelRules rules;
    private final Bounds bounds;
    private final Successors out;

    OperatorSteps(ModelRules rules, Bounds bounds, Successors out) {
        this.rules = rules;
        this.bounds = bounds;
        this.out = out;
    }

    void from(ModelState state) {
        for (int i : ServerSets.members(bounds.allows(Step.RESIZE) ? state.server(0).voters : state.all())) {
            onServer(state, i);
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
        if (state.allows(Step.ROLL) && server.disk == 0 && state.awaitingHolder == 0) {
            ModelState next = state.spend(Step.ROLL);
            GroundTruth.rolling(next, index);
            next.stop(index).wipe();
            out.add(next, () -> server.id() + " gets a new disk");
        }
        if (state.allows(Step.SWITCH)) {
            ModelState next = state.spend(Step.SWITCH);
            Software software = server.isZooKeeper() ? Software.MATRIARCH : Software.ZOOKEEPER;
            next.stop(index).run(software);
            next.edit(index).restart(rules);
            next.isMixed = true;
            out.add(next, () -> server.id() + " restarts with " + software);
        }
        if (state.allows(Step.ALONE) && server.isZooKeeper() && server.acceptedEpoch == 0 && server.log == 0) {
            ModelState next = state.spend(Step.ALONE);
            writeAlone(next, next.edit(index), Written.ZNODE, 0);
            out.add(next, () -> server.id() + " runs standalone, and writes a znode in epoch 0");
        } else if (state.allows(Step.ALONE) && !server.isZooKeeper()) {
            for (Written written : Written.values()) {
                runAlone(state.spend(Step.ALONE), index, Kind.STANDALONE, written);
                runAlone(state.spend(Step.ALONE), index, Kind.ONLY_MEMBER, written);
            }
        }
        if (state.allows(Step.RECOVER) && server.log != 0 && !server.isZooKeeper()) {
            recover(state.spend(Step.RECOVER), index);
        }
        if (server.acceptedEpoch == 0) {
            for (int source : ServerSets.members(state.select(state.all(), other -> other.log != 0))) {
                copy(state, state.server(source), index);
            }
        }
    }

    private void runAlone(ModelState state, int index, Kind kind, Written written) {
        runAlone(rules, state, index, kind, written);
        out.add(state, () -> ServerSets.id(index) + " runs as " + kind + ", writes " + written + ", and returns");
    }

    /** Runs one epoch without other members, and restarts the server with them. */
    static void runAlone(ModelRules rules, ModelState state, int index, Kind kind, Written written) {
        ModelServer server = state.stop(index);
        if (kind == Kind.ONLY_MEMBER && AdmissionRules.foundsEnsemble(server.currentEpoch, server.log == 0)) {
            state.createId(server);
        }
        int parent = server.isUnshared ? server.parent : server.history;
        server.startAlone(kind);
        if (written != Written.NOTHING) {
            writeAlone(state, server, written, parent);
        }
        server.restart(rules);
    }

    private static void writeAlone(ModelState state, ModelServer server, Written written, int parent) {
        state.append(server, written == Written.ZNODE);
        startHistory(state, server);
        server.parent = parent;
        server.isUnshared = true;
    }

    private void recover(ModelState state, int index) {
        ModelServer server = state.stop(index);
        long epoch = (long) RECOVERY_EPOCHS * state.acknowledged.length;
        server.acceptedEpoch = epoch;
        server.currentEpoch = epoch;
        server.storedId = EnsembleId.ofRecovery(epoch, 0);
        state.append(server, Zxid.ofRestored(epoch), true);
        startHistory(state, server);
        server.restart(rules);
        out.add(state, () -> server.id() + " is recovered");
    }

    private static void startHistory(ModelState state, ModelServer server) {
        state.branch(server);
        state.commit(server);
        server.knownDisks = 0;
        server.departures = 0;
        server.servedVoters = 0;
        server.isProvisional = false;
    }

    private void copy(ModelState state, ModelServer source, int index) {
        Step step = (state.server(index).forgotten & ~source.log) == 0 ? Step.COPY : Step.STALE_COPY;
        if (state.allows(step)) {
            ModelState next = state.spend(step);
            ModelServer target = next.stop(index);
            target.takeFiles(source);
            target.directory++;
            target.hasStaleRecord = target.isZooKeeper() && (source.hasStaleRecord || !source.isZooKeeper());
            target.restart(rules);
            out.add(next, () -> target.id() + " starts with a copy of " + source.id());
        }
    }
}
