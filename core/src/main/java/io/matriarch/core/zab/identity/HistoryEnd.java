package io.matriarch.core.zab.identity;

import io.matriarch.wire.Zxid;

/** The end of a history, ordered as in an election: by currentEpoch, then by the last zxid. */
public record HistoryEnd(long epoch, Zxid zxid) {
    /** The end of a history that is damaged or was not reported. */
    static final HistoryEnd UNKNOWN = new HistoryEnd(-1, Zxid.NONE);

    boolean isKnown() {
        return !zxid.equals(Zxid.NONE);
    }

    boolean isAfter(HistoryEnd other) {
        return epoch == other.epoch ? zxid.isAfter(other.zxid) : epoch > other.epoch;
    }
}
