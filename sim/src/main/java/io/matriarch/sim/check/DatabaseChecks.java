package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.core.port.Effect;

/** Checks the contents of a server's snapshots, and when it reloads its database. */
final class DatabaseChecks {
    private final int sid;
    private final DeliveredHistory history;
    private boolean isCut;

    DatabaseChecks(int sid, DeliveredHistory history) {
        this.sid = sid;
        this.history = history;
    }

    void restarted() {
        isCut = false;
    }

    /** Allows a reload, because a damaged history is loaded again after its repair. */
    void damaged() {
        isCut = true;
    }

    /** Allows a reload, because the tree was released. */
    void released() {
        isCut = true;
    }

    /** Checks an effect. A snapshot finishes several steps after it starts, so any committed content is already recorded as delivered. */
    void emitted(Effect effect) {
        if (effect instanceof Effect.Truncate || effect instanceof Effect.DiscardHistory) {
            isCut = true;
        } else if (effect instanceof Effect.ReloadDatabase) {
            require(
                    isCut,
                    Invariant.DATABASE_KEPT,
                    () -> "server " + sid + " reloads its database although nothing was truncated");
            isCut = false;
        } else if (effect instanceof Effect.FinishSnapshot finish) {
            require(
                    finish.zxid().counter() == 0 || finish.zxid().value() <= history.last(),
                    Invariant.SNAPSHOT_COMMITTED,
                    () -> "server " + sid + " keeps a snapshot at " + finish.zxid()
                            + ", but the last committed zxid is "
                            + Zxids.show(history.last()));
        }
    }
}
