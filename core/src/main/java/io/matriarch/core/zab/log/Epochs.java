package io.matriarch.core.zab.log;

import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * The persistent acceptedEpoch and currentEpoch.
 *
 * <p>Invariant: neither decreases within one history, and {@code current <= accepted} holds in memory and at every durable point (ZAB-18.12), because the
 * write queue stores them in the order in which they are set.
 *
 * <p>The next epoch can be reserved for a designated leader, so that it is already on disk when that leader offers it. During a
 * reservation, {@link #accepted} is one above the highest epoch actually promised ({@link #promisedBefore}).
 */
public final class Epochs {
    /** The highest epoch. An epoch is the upper 32 bits of a signed zxid (ZAB-5). */
    public static final long LAST = Integer.MAX_VALUE;

    private final DurabilityGate gate;
    private long accepted;
    private long current;
    private long storedCurrent;
    /** The leader for which {@link #accepted} is reserved; null if that epoch has been promised. */
    private @Nullable ServerId reservedFor;

    public Epochs(DurabilityGate gate, long accepted, long current) {
        this.gate = gate;
        this.accepted = accepted;
        this.current = current;
        this.storedCurrent = current;
    }

    /**
     * The acceptedEpoch: the highest epoch promised to a leader or reserved for one. A new leader must choose a higher one, unless this one
     * is reserved for it.
     */
    public long accepted() {
        return accepted;
    }

    /** The currentEpoch: the epoch of the last leader whose history this server adopted completely. Votes carry it. */
    public long current() {
        return current;
    }

    /**
     * Reserves the next epoch for the designated {@code leader} and stores it, so that the promise itself needs no fsync (ZAB-R1). A
     * reservation is not a promise. It ends with the next promise to any leader, or with a restart. The epoch then counts as promised, and
     * the next leader must choose a higher one.
     */
    public void reserveFor(ServerId leader) {
        if (accepted < LAST - 1) {
            accept(accepted + 1);
            reservedFor = leader;
        }
    }

    /**
     * The highest epoch for which {@code leader} must not count this server: one that is already promised, or reserved for another leader.
     */
    public long promisedBefore(ServerId leader) {
        return leader.equals(reservedFor) ? accepted - 1 : accepted;
    }

    public void accept(long epoch) {
        if (epoch < accepted) {
            throw new IllegalStateException("acceptedEpoch would decrease from " + accepted + " to " + epoch);
        }
        reservedFor = null;
        if (epoch > accepted) {
            accepted = epoch;
            gate.storeAcceptedEpoch(epoch);
        }
    }

    /** Resets currentEpoch, because the history that it describes is being discarded (ZAB-20). */
    public void forgetCurrent() {
        current = 0;
        storedCurrent = 0;
    }

    /** Returns to {@code epoch}, because the later ones belong to another history, and this server logged nothing in them (ZAB-20). */
    public void revertCurrent(long epoch) {
        if (epoch > current) {
            throw new IllegalStateException("currentEpoch " + current + " cannot be reverted to " + epoch);
        }
        current = epoch;
        storedCurrent = epoch;
        gate.storeCurrentEpoch(epoch);
    }

    /**
     * Sets currentEpoch after the history of {@code epoch} was adopted. It is not stored while the disk is behind that history, so a
     * restart then resumes in the last stored epoch.
     */
    public void enter(long epoch, History history) {
        if (epoch < current || epoch > accepted) {
            throw new IllegalStateException(
                    "currentEpoch would go from " + current + " to " + epoch + " with acceptedEpoch " + accepted);
        }
        String problem = history.whyUnusable();
        if (epoch == accepted && reservedFor != null) {
            problem = "it is only reserved, for server " + reservedFor;
        } else if (history.lastLogged().epoch() > epoch) {
            problem = "the log ends at " + history.lastLogged();
        }
        if (problem != null) {
            throw new IllegalStateException("cannot enter epoch " + epoch + ": " + problem);
        }
        current = epoch;
        if (!history.isDiskBehind() && epoch > storedCurrent) {
            storedCurrent = epoch;
            gate.storeCurrentEpoch(epoch);
        }
    }
}
