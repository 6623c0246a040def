package io.matriarch.core.peer;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.Notification;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Discards a history without znodes when a voter has another one (ZAB-23). New servers that start before the server with the data elect
 * a leader among themselves, and a package starts a standalone server on each new host. Neither must lock that data out.
 */
final class UnusedHistory {
    private final ZabContext zab;
    private final StandaloneHistory standalone;

    /** The connected voters that have no znodes, and those that have the znodes of another ensemble. */
    private final Set<ServerId> bare = new TreeSet<>();

    private final Set<ServerId> foreign = new TreeSet<>();

    /** The foreign voters that know this server to be new, such as a standalone server that is growing into an ensemble. */
    private final Set<ServerId> inviting = new TreeSet<>();

    private boolean isServing;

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
        if (!zab.verifier().isVoter(from)) {
            return;
        }
        HistoryClaim claim = n.claim();
        HistoryClaim.Presence presence = claim == null ? null : claim.presence();
        boolean isForeign = claim != null
                && claim.ensemble().conflictsWith(zab.history().identity().id());
        forget(from);
        if (claim != null && presence != null && !claim.verified().equals(Zxid.NONE)) {
            if (!presence.hasZnodes()) {
                bare.add(from);
            } else if (isForeign) {
                foreign.add(from);
                if (presence.isRecipientNew()) {
                    inviting.add(from);
                }
            }
        }
        if (standalone.isMerging()) {
            boolean hasOtherHistory = (claim != null && isForeign && !claim.isBlank()) || standalone.conflictsWith(n);
            if (hasOtherHistory && isUnused()) {
                reason = "server " + from + " has other data";
            }
        } else if (!foreign.isEmpty() && isEnsembleUnused() && isUnused()) {
            reason = "server " + foreign.iterator().next() + " has other data";
        }
    }

    /** Forgets a disconnected voter. */
    void forget(ServerId peer) {
        bare.remove(peer);
        foreign.remove(peer);
        inviting.remove(peer);
    }

    /** Called after each step. What the voters reported before an election says nothing about the time after it. */
    void stepped(boolean isNowServing) {
        if (isNowServing != isServing) {
            bare.clear();
            foreign.clear();
            inviting.clear();
        }
        isServing = isNowServing;
    }

    /**
     * A server that only lags has no znodes either, and must not leave its ensemble for one foreign server. The exception is a server that
     * it would also have joined if it had never been started.
     */
    private boolean isEnsembleUnused() {
        return isServing
                || zab.verifier()
                        .isQuorum(voter -> voter.equals(zab.self()) || bare.contains(voter) || inviting.contains(voter))
                || zab.verifier().isQuorum(foreign::contains);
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
        foreign.clear();
        inviting.clear();
        zab.epochs().forgetCurrent();
        zab.history().discard(zab.out());
        return true;
    }

    private boolean isUnused() {
        History history = zab.history();
        if (!history.isTrusted()
                || history.lacksTree()
                || history.identity().id().recoveryEpoch() > 0
                || !history.tree().isBare()) {
            return false;
        }
        // An ensemble whose users have deleted all znodes is in use. On a standalone server, such znodes
        // only tested the installation.
        return (standalone.isMerging() || !history.tree().hasEverHadZnodes())
                && history.pending().stream().allMatch(UnusedHistory::isOfSession);
    }

    private static boolean isOfSession(Proposal proposal) {
        int type = proposal.txn().header().type();
        return type == OpCode.CREATE_SESSION || type == OpCode.CLOSE_SESSION || type == OpCode.ERROR;
    }
}
