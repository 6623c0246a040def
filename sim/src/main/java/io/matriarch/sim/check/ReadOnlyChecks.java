package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.peer.PeerStatus;
import io.matriarch.core.port.Effect;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/** Checks that a read-only server does not change its tree, log or epochs (ZAB-D20). */
final class ReadOnlyChecks {
    private final int sid;
    private final boolean isAllowed;

    private @Nullable State state;

    /** The state that must not change. */
    private record State(Zxid logged, Zxid committed, Zxid applied, long accepted, long current, long digest) {}

    /**
     * Creates the checks.
     * @param isAllowed whether read-only mode is enabled
     */
    ReadOnlyChecks(int sid, boolean isAllowed) {
        this.sid = sid;
        this.isAllowed = isAllowed;
    }

    void restarted() {
        state = null;
    }

    /** Checks an effect. Called before {@link #stepped} for the same step. */
    void emitted(Effect effect) {
        require(
                state == null || (!(effect instanceof Effect.Append) && !(effect instanceof Effect.Truncate)),
                Invariant.READ_ONLY,
                () -> "server " + sid + ", read-only, writes: " + effect);
    }

    /** Resets the state when the server stops looking or leaves read-only mode. */
    void ended() {
        state = null;
    }

    void stepped(PeerStatus status, DataTree tree) {
        if (!status.isReadOnly()) {
            state = null;
            return;
        }
        require(isAllowed, Invariant.READ_ONLY, () -> "server " + sid + " is read-only although that mode is disabled");
        State now = new State(
                status.lastLogged(),
                status.lastCommitted(),
                status.lastApplied(),
                status.acceptedEpoch(),
                status.currentEpoch(),
                tree.digest());
        State before = state;
        require(
                before == null || before.equals(now),
                Invariant.READ_ONLY,
                () -> "server " + sid + ", read-only, goes from " + before + " to " + now);
        state = now;
    }
}
