package io.matriarch.core.zab.identity;

import static io.matriarch.core.zab.identity.ServerSets.text;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.core.zab.identity.Bounds.Step;
import io.matriarch.core.zab.identity.ModelSearch.Successors;
import io.matriarch.core.zab.identity.OperatorSteps.Written;
import java.util.Arrays;
import java.util.function.Supplier;

/** Enumerates the changes of membership, in the configuration files and by dynamic reconfiguration. */
final class MembershipSteps {
    private final ModelRules rules;
    private final ModelZab zab;
    private final Successors out;

    MembershipSteps(ModelRules rules, Successors out) {
        this.rules = rules;
        this.zab = new ModelZab(rules);
        this.out = out;
    }

    void from(ModelState state) {
        if (state.allows(Step.GROW)) {
            ModelState next = state.spend(Step.GROW);
            list(next, state.all());
            out.add(next, () -> "the configuration files now list all servers");
        }
        if (state.allows(Step.RESIZE) && state.leader != ModelState.NOBODY) {
            grow(state, () -> "");
            for (int voters : ServerSets.subsets(state.server(0).voters)) {
                shrink(state, voters);
            }
        }
        if (state.allows(Step.RECONFIG) && state.leader != ModelState.NOBODY) {
            for (int voters : ServerSets.subsets(state.all())) {
                for (int receivers : ServerSets.subsets(state.serving)) {
                    reconfigure(state, voters, receivers);
                }
            }
        }
    }

    private static void list(ModelState state, int voters) {
        for (int i : ServerSets.members(state.all())) {
            ModelServer server = state.stop(i);
            server.wasRemoved |= server.acceptedEpoch > 0 && !ServerSets.has(voters & state.lastVoters, i);
            server.voters = voters;
        }
    }

    /**
     * Removes servers while the leader has every acknowledged znode, and each quorum of the remaining ones has a server with its log.
     * Otherwise ZooKeeper loses writes too.
     */
    private void shrink(ModelState state, int voters) {
        ModelServer leader = state.server(state.leader);
        int upToDate = state.select(state.serving & voters, server -> server.log == leader.log);
        boolean hasAllZnodes =
                Arrays.stream(state.acknowledged).allMatch(writes -> (writes & state.userWrites & ~leader.log) == 0);
        if (voters == leader.voters || !hasAllZnodes || 2 * Integer.bitCount(upToDate) < Integer.bitCount(voters)) {
            return;
        }
        ModelState next = state.spend(Step.RESIZE);
        list(next, voters);
        Supplier<String> step = () -> "the configuration files now list " + text(voters);
        int first = Integer.numberOfTrailingZeros(voters);
        if (Integer.bitCount(voters) > 1) {
            if (GroundTruth.isWithinFaultModel(next)) {
                out.add(next, step);
            }
        } else if (next.allows(Step.RESIZE) && !next.server(first).isZooKeeper()) {
            for (Written written : Written.values()) {
                ModelState alone = next.copy();
                OperatorSteps.runAlone(rules, alone, first, Kind.ONLY_MEMBER, written);
                // A write starts another history, which is checked separately.
                alone.lastVoters = written == Written.NOTHING ? voters : alone.lastVoters;
                grow(alone, () -> step.get() + ", which writes " + written + "; ");
            }
        }
    }

    /** Adds any servers. Any of them may have lost the disk that it had when it was removed. */
    private void grow(ModelState state, Supplier<String> before) {
        int voters = state.server(0).voters;
        for (int added : ServerSets.subsets(state.all() & ~voters)) {
            int used = state.select(added, server -> server.acceptedEpoch > 0);
            add(state, voters | added, 0, before);
            for (int emptied : ServerSets.subsets(used)) {
                add(state, voters | added, emptied, before);
            }
        }
    }

    private void add(ModelState state, int voters, int emptied, Supplier<String> before) {
        ModelState next = state.spend(Step.RESIZE);
        list(next, voters);
        for (int i : ServerSets.members(emptied)) {
            GroundTruth.wiping(next, i);
            next.edit(i).wipe();
        }
        out.add(
                next,
                () -> before.get() + "the configuration files now list " + text(voters) + ", with new disks for "
                        + text(emptied));
    }

    /** The {@code receivers}, a quorum of both configurations, log and commit the change. The other servers keep the old one. */
    private void reconfigure(ModelState state, int voters, int receivers) {
        ModelServer before = state.server(state.leader);
        if (voters == before.voters
                || !ServerSets.has(voters & receivers, state.leader)
                || !before.isQuorum(receivers)) {
            return;
        }
        ModelState next = state.spend(Step.RECONFIG);
        ModelServer leader = next.edit(state.leader);
        leader.voters = voters;
        leader.configVersion++;
        if (leader.isQuorum(receivers) && GroundTruth.isWithinFaultModel(next)) {
            zab.recordVoters(next, leader);
            for (int i : ServerSets.members(state.serving & voters & ~before.voters)) {
                zab.admit(leader, next.edit(i));
            }
            zab.write(next, receivers, false);
            out.add(next, () -> text(receivers) + " commit the voters " + text(voters));
        }
    }
}
