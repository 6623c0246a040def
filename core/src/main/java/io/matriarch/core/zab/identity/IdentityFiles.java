package io.matriarch.core.zab.identity;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.Zxid;

/**
 * The stored facts from which {@link StartRules} derives a server's state.
 *
 * @param isCopy whether the history is marked as a provisional copy
 * @param last the last zxid in the log or snapshot
 * @param isBlank whether the server has never stored a transaction
 */
record IdentityFiles(
        Provenance provenance, StandaloneMark mark, boolean isCopy, long currentEpoch, Zxid last, boolean isBlank) {
    /** Whether the server has never joined a leader, and holds no copy. */
    boolean isEmpty() {
        return currentEpoch == 0 && isBlank;
    }

    /** Whether the server ran alone in its current epoch. */
    boolean isMarked() {
        return mark.epoch() >= currentEpoch;
    }

    /** The last zxid from before the server ran alone. */
    Zxid sharedUpTo() {
        return mark.sharedUpTo().equals(Zxid.NONE) ? Zxid.ZERO : mark.sharedUpTo();
    }

    IdentityFiles with(Provenance other, boolean isStillCopy) {
        return new IdentityFiles(other, mark, isStillCopy, currentEpoch, last, isBlank);
    }
}
