package io.matriarch.wire;

/**
 * The identity of an ensemble: a random number that its servers store next to their data (ZAB-20).
 *
 * @param value 0 if the identity is unknown
 */
public record EnsembleId(long value) {
    /** No identity: a ZooKeeper server, or a server that has not received one yet. */
    public static final EnsembleId NONE = new EnsembleId(0);

    /** The bits in which relatives differ. A recovery ID keeps some random bits, because two recoveries can have one epoch. */
    private static final long VARIABLE_BITS = 0xFFFF_FFFEL;

    private static final long VARIABLE_RECOVERY_BITS = 0x7_FFFEL;

    /**
     * Returns the ID of an ensemble that was recovered from a minority in {@code epoch}. Such an ID is even and has the epoch in its high
     * half, so the epoch reaches every later member together with the ID. All other IDs are odd.
     */
    public static EnsembleId ofRecovery(long epoch, int random) {
        return new EnsembleId(Zxid.of(epoch, random & ~1).value());
    }

    /** The epoch in which the ensemble was recovered from a minority, or 0 if it was not. */
    public long recoveryEpoch() {
        return (value & 1) == 0 ? new Zxid(value).epoch() : 0;
    }

    /** Whether {@code epoch} is from before the recovery, and so belongs to a former member. Epoch 0 is that of an empty server. */
    public boolean isFormerEpoch(long epoch) {
        return epoch > 0 && epoch < recoveryEpoch();
    }

    public boolean isKnown() {
        return value != 0;
    }

    /** Whether both identities are known and differ. */
    public boolean conflictsWith(EnsembleId other) {
        return isKnown() && other.isKnown() && value != other.value;
    }

    /** Returns another ID with the same high half and parity, and so with the same recovery epoch. */
    public EnsembleId relative(int hash) {
        return new EnsembleId((value & ~variableBits()) | (hash & variableBits()));
    }

    /** Whether the IDs are known, and are equal or {@link #relative}s. An ensemble of one that grows stays related to its backups. */
    public boolean isRelatedTo(EnsembleId other) {
        return isKnown() && other.isKnown() && ((value ^ other.value) & ~variableBits()) == 0;
    }

    private long variableBits() {
        return recoveryEpoch() > 0 ? VARIABLE_RECOVERY_BITS : VARIABLE_BITS;
    }

    // The generated methods use invokedynamic, which is slow to link during startup.
    @Override
    public boolean equals(Object other) {
        return other instanceof EnsembleId that && that.value == value;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(value);
    }

    /** Sixteen hexadecimal digits. */
    @Override
    public String toString() {
        String digits = Long.toHexString(value);
        return "0".repeat(16 - digits.length()) + digits;
    }
}
