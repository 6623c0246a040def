package io.matriarch.core.peer;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Oracle;
import io.matriarch.core.quorum.QuorumVerifier;

/** Polls the oracle, if one is configured, while this server may be the only one running. */
final class OraclePoller {
    /** The polling interval. It bounds how long a lone leader continues after the oracle's answer changes to no. */
    private static final int ASK_MILLIS = 100;

    private final boolean hasOracle;
    private final Oracle oracle;
    private final QuorumVerifier verifier;
    private final EffectSink out;
    private boolean isAsked;
    private long nextNanos = Long.MIN_VALUE;

    OraclePoller(boolean hasOracle, Oracle oracle, QuorumVerifier verifier, EffectSink out) {
        this.hasOracle = hasOracle;
        this.oracle = oracle;
        this.verifier = verifier;
        this.out = out;
    }

    /** Called when a role starts. */
    void entered(boolean isAlone) {
        oracle.setNeeded(isAlone);
    }

    /** Called at the end of each step. */
    void stepped(Now now, Role role) {
        if (!hasOracle) {
            return;
        }
        oracle.setNeeded(role.isAlone());
        if (isWanted() && !isAsked && (oracle.isSilent() || now.isAtOrAfter(nextNanos))) {
            isAsked = true;
            out.emit(new Effect.AskOracle());
        }
    }

    void answered(Now now, boolean isYes) {
        isAsked = false;
        nextNanos = now.plusMillis(ASK_MILLIS);
        oracle.recordResponse(isYes);
    }

    long deadlineNanos() {
        return isWanted() && !isAsked ? nextNanos : Long.MAX_VALUE;
    }

    /** Whether the oracle must be polled. It matters only with exactly two voters. */
    private boolean isWanted() {
        return hasOracle && oracle.isNeeded() && verifier.voters().size() == 2;
    }
}
