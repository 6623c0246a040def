package io.matriarch.core.peer;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Oracle;
import io.matriarch.core.zab.role.ZabContext;

/** Polls the oracle, if one is configured, while this server may be the only one running. */
final class OraclePoller implements Component {
    /** The polling interval. It bounds how long a lone leader continues after the oracle's answer changes to no. */
    private static final int ASK_MILLIS = 100;

    private final ZabContext zab;
    private final boolean hasOracle;
    private final Oracle oracle;
    private boolean isAsked;
    private long nextNanos = Long.MIN_VALUE;

    OraclePoller(ZabContext zab, boolean hasOracle, Oracle oracle) {
        this.zab = zab;
        this.hasOracle = hasOracle;
        this.oracle = oracle;
    }

    /** Called when a role starts. */
    void entered(boolean isAlone) {
        oracle.setNeeded(isAlone);
    }

    @Override
    public void endStep(Role role) {
        if (!hasOracle) {
            return;
        }
        oracle.setNeeded(role.isAlone());
        if (isWanted() && !isAsked && (oracle.isSilent() || zab.now().isAtOrAfter(nextNanos))) {
            isAsked = true;
            zab.out().emit(new Effect.AskOracle());
        }
    }

    void answered(Now now, boolean isYes) {
        isAsked = false;
        nextNanos = now.plusMillis(ASK_MILLIS);
        oracle.recordResponse(isYes);
    }

    @Override
    public long deadlineNanos(Role role) {
        return isWanted() && !isAsked ? nextNanos : Long.MAX_VALUE;
    }

    /** Whether the oracle must be polled. It matters only with exactly two voters. */
    private boolean isWanted() {
        return hasOracle && oracle.isNeeded() && zab.verifier().voters().size() == 2;
    }
}
