package io.matriarch.core.zab.log;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import java.util.TreeSet;

/** The ensemble that this server's history belongs to, and the servers that it is shared with (ZAB-20 to ZAB-22). */
public final class EnsembleIdentity {
    private static final long ODD_MULTIPLIER = 0x9E3779B97F4A7C15L;

    private final DurabilityGate gate;
    private final Newcomers newcomers = new Newcomers();
    private EnsembleId id;
    private StandaloneMark mark;
    private boolean isShared;
    private boolean isLeaderUnverified;
    private boolean hasRefusedHistory;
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
        unmark();
    }

    /** Stores the mark of a history that is unshared in {@code epoch}. The files that only imply a mark stop doing so in the next epoch. */
    public void preserveMark(long epoch) {
        mark(mark.epoch() >= epoch ? mark : new StandaloneMark(epoch, Zxid.NONE, StandaloneMark.Kind.ONLY_MEMBER));
    }

    /** Removes the mark, because this server is an ordinary member again. */
    public void unmark() {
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

    /** Takes an ID that is derived from the history's content, so that only exact copies share it. A recovery epoch stays (ZAB-22). */
    public void separate(Zxid last, DataTree tree) {
        adopt(derivedId(last, tree));
    }

    /** The ID that {@link #separate} takes. */
    public EnsembleId derivedId(Zxid last, DataTree tree) {
        long hash = mix(mix(0, last.value()), tree.digest());
        for (long session : new TreeSet<>(tree.sessions().keySet())) {
            hash = mix(hash, session);
        }
        return idOf(hash);
    }

    private EnsembleId idOf(long hash) {
        long recoveryEpoch = id.recoveryEpoch();
        return recoveryEpoch > 0 ? EnsembleId.ofRecovery(recoveryEpoch, (int) hash) : new EnsembleId(hash | 1);
    }

    private static long mix(long hash, long value) {
        long product = (hash ^ value) * ODD_MULTIPLIER;
        return product ^ (product >>> Integer.SIZE);
    }

    /** Records whether only a snapshot can show if the leader continues this standalone history. */
    public void setLeaderUnverified(boolean isUnverified) {
        isLeaderUnverified = isUnverified;
    }

    public boolean isLeaderUnverified() {
        return isLeaderUnverified;
    }

    /** Records that a leader with the ID {@code leader} sent another history, from which this one now separates. */
    public void refuseHistory(EnsembleId leader, Zxid last, EnsembleId derived) {
        hasRefusedHistory = true;

        // The leader may have received the derived ID from this server, without the history.
        adopt(derived.equals(leader) ? idOf(mix(derived.value(), last.value())) : derived);
    }

    public boolean hasRefusedHistory() {
        return hasRefusedHistory;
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
