package io.matriarch.core.peer;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import org.jspecify.annotations.Nullable;

/**
 * Discards a history without znodes when a voter has another one (ZAB-23). New servers that start before the server with the data elect
 * a leader among themselves, and a package starts a standalone server on each new host. Neither must lock that data out.
 */
final class UnusedHistory {
    private final ZabContext zab;
    private final StandaloneHistory standalone;

    /** Why the history is to be discarded; null if it is not. */
    private @Nullable String reason;

    UnusedHistory(ZabContext zab, StandaloneHistory standalone) {
        this.zab = zab;
        this.standalone = standalone;
    }

    /** Called before the first election. The epochs of a standalone server that was never used would outvote real data. */
    void start() {
        if (standalone.isMerging()
                && zab.history().isBlank()
                && zab.verifier().voters().size() > 1) {
            reason = "the standalone server was never used";
        }
    }

    /** Handles a notification. Called in every role. */
    void heard(ServerId from, Notification n) {
        HistoryClaim claim = n.claim();
        boolean isForeign = claim != null
                && claim.ensemble().conflictsWith(zab.history().identity().id());
        boolean hasZnodes =
                claim != null && claim.presence() != null && claim.presence().hasZnodes();
        boolean givesWay = standalone.isMerging()
                ? (isForeign && !claim.isBlank()) || standalone.conflictsWith(n)
                : isForeign && hasZnodes;
        if (givesWay && zab.verifier().isVoter(from) && isUnused()) {
            reason = "server " + from + " has other data";
        }
    }

    /** Why this server must leave its role in order to discard its history; null if it need not. */
    @Nullable
    String reason() {
        return reason;
    }

    /** Discards the history if that is due and still harmless. Called while looking, with all writes durable. Returns whether it did. */
    boolean discardIfDue() {
        String why = reason;
        reason = null;
        if (why == null || !isUnused()) {
            return false;
        }
        zab.out()
                .trace(new TraceEvent.Notice(
                        TraceEvent.Topic.STORAGE,
                        "this server has no znodes, and starts over with an empty database, because " + why));
        zab.epochs().forgetCurrent();
        zab.history().discard(zab.out());
        return true;
    }

    private boolean isUnused() {
        History history = zab.history();
        if (!history.isTrusted()
                || history.isReloading()
                || history.identity().id().recoveryEpoch() > 0
                || !history.tree().isBare()) {
            return false;
        }
        // An ensemble whose users have deleted all znodes is in use. On a standalone server, that was a test of the
        // installation.
        return (standalone.isMerging() || !history.tree().hasEverHadZnodes())
                && history.pending().stream().allMatch(UnusedHistory::isOfSession);
    }

    private static boolean isOfSession(Proposal proposal) {
        int type = proposal.txn().header().type();
        return type == OpCode.CREATE_SESSION || type == OpCode.CLOSE_SESSION || type == OpCode.ERROR;
    }
}
