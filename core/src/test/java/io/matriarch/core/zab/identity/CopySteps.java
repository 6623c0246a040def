package io.matriarch.core.zab.identity;

import io.matriarch.core.zab.identity.Bounds.Step;
import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.core.zab.identity.Holding.Content;
import io.matriarch.core.zab.identity.ModelSearch.Successors;
import io.matriarch.wire.EnsembleId;
import java.util.function.Supplier;

/** Enumerates the provisional copies that follow from an exchange of notifications, and the crashes inside them. */
final class CopySteps {
    /** The durable writes of {@code IncomingCopy.install}, in order. */
    private enum Progress {
        /** The file {@code admissions}, with the mark. */
        RECORD,
        ENSEMBLE_ID,
        ACCEPTED_EPOCH,
        HISTORY,
        CURRENT_EPOCH
    }

    private final ModelRules rules;
    private final Successors out;

    CopySteps(ModelRules rules, Successors out) {
        this.rules = rules;
        this.out = out;
    }

    /** Lets each of {@code receivers} take the copy that the rules name. Returns those that take one. */
    int from(ModelState state, ModelElection election, int connected, int receivers, Supplier<String> exchange) {
        return state.select(receivers, receiver -> {
            ModelServer source = election.copySource(receiver.index);
            if (source == null || !isTransferred(state, receiver, source)) {
                return false;
            }
            copy(
                    state,
                    connected,
                    receiver.index,
                    source,
                    () -> exchange.get() + "; " + receiver.id() + " copies " + source.id());
            return true;
        });
    }

    /** Both servers check the copy again when it starts. */
    private static boolean isTransferred(ModelState state, ModelServer receiver, ModelServer source) {
        return ServerSets.has(source.voters, receiver.index)
                && CopyRules.givesCopies(source.state, source.holding(state.userWrites))
                && CopyRules.improves(
                        receiver.holding(state.userWrites), new Holding(Content.COPY, source.provenance, source.end()));
    }

    private void copy(ModelState before, int connected, int index, ModelServer source, Supplier<String> step) {
        ModelState copied = before.copy();
        install(copied, index, source, Progress.CURRENT_EPOCH);
        // A copy that the same peers supersede at once would be fetched forever.
        ModelState settled = copied.copy();
        ModelElection next = new ModelElection(rules, settled, connected);
        ModelServer again = settled.server(index).log == 0 ? next.copySource(index) : null;
        copied.require(Property.WAITING_VOTER_HAS_DATA, again == null || again.index != source.index);
        out.add(copied, step);
        if (before.allows(Step.CRASH)) {
            for (Progress progress : Progress.values()) {
                ModelState crashed = before.spend(Step.CRASH);
                install(crashed, index, source, progress);
                crashed.edit(index).restart(rules);
                out.add(crashed, () -> step.get() + "; crash after " + progress);
            }
        }
    }

    private void install(ModelState state, int index, ModelServer source, Progress progress) {
        ModelServer server = state.edit(index);
        EnsembleId formerId = server.storedId;
        server.store(rules.provenanceUnder(server.holding(state.userWrites), source.provenance), true);
        if (progress == Progress.RECORD && !formerId.equals(server.storedId)) {
            server.storedId = formerId;
            return;
        }
        GroundTruth.informed(server, source);
        if (progress.compareTo(Progress.ACCEPTED_EPOCH) >= 0) {
            server.acceptedEpoch = Math.max(server.acceptedEpoch, source.currentEpoch);
        }
        if (progress.compareTo(Progress.HISTORY) >= 0) {
            GroundTruth.replacing(state, server, source, source.log, null);
            server.takeLog(source);
            server.isProvisional = true;
        }
        if (progress == Progress.CURRENT_EPOCH) {
            server.currentEpoch = source.currentEpoch;
        }
    }
}
