package io.matriarch.core.zab.log;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.wire.EnsembleId;

/** The ensemble that this server's history belongs to, and the servers that it is shared with (ZAB-20 to ZAB-22). */
public final class EnsembleIdentity {
    private final DurabilityGate gate;
    private final Newcomers newcomers = new Newcomers();
    private EnsembleId id;
    private StandaloneMark mark;
    private boolean isShared;
    private EnsembleId spare = EnsembleId.NONE;

    EnsembleIdentity(DurabilityGate gate, EnsembleId stored, StandaloneMark mark) {
        this.gate = gate;
        this.id = stored;
        this.mark = mark;
    }

    public Newcomers newcomers() {
        return newcomers;
    }

    public StandaloneMark mark() {
        return mark;
    }

    /** Stores {@code other}. */
    public void mark(StandaloneMark other) {
        mark = other;
        gate.storeStandaloneMark(other);
    }

    /** Removes the mark, because a server that can become a voter has received the history in the marked epoch. */
    public void shared() {
        isShared = true;
        if (!mark.equals(StandaloneMark.NONE)) {
            mark(StandaloneMark.NONE);
        }
    }

    /** Whether {@link #shared} was called since this process started. */
    public boolean isShared() {
        return isShared;
    }

    /** Forgets the ID and the mark, whose files are removed with the history. */
    void discarded() {
        id = EnsembleId.NONE;
        mark = StandaloneMark.NONE;
    }

    public EnsembleId id() {
        return id;
    }

    /** Sets the random ID that {@link #create} uses. A server without one, such as a standalone server, creates none. */
    public void setSpare(EnsembleId random) {
        spare = random;
    }

    /** Gives the ensemble a new ID. */
    public void create() {
        adopt(spare);
    }

    /** Stores {@code other}. Promises made after this call wait until it is durable. */
    public void adopt(EnsembleId other) {
        if (!other.equals(id)) {
            id = other;
            gate.storeEnsembleId(other);
        }
    }
}
