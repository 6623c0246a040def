package io.matriarch.wire.election;

import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * A Matriarch server's description of its own history, appended to its notifications (ELECTION-2.6). ZooKeeper ignores these
 * bytes. Their presence also announces that the sender understands {@link RepairMessage}.
 *
 * <pre>
 * magic int "MTRC" | ensemble long | blank boolean | verified long | disputes boolean
 * if it disputes: zxid long | digest long | epoch long | upheld boolean
 * </pre>
 *
 * @param isBlank whether the sender has never stored a transaction, and so has nothing to lose
 * @param verified the last transaction in the sender's tree; {@link Zxid#NONE} if its history is damaged or disputed
 * @param dispute the digest that the sender disagrees with, if any
 */
public record HistoryClaim(
        EnsembleId ensemble,
        boolean isBlank,
        Zxid verified,
        @Nullable Dispute dispute) {
    private static final int MAGIC = 0x4D545243;
    private static final int MIN_BYTES = 22;

    /**
     * A transaction whose digest did not match the sender's tree (DISK-R17).
     *
     * @param digest the digest of the sender's own tree after {@code zxid}
     * @param epoch the epoch of the leader that wrote the digest
     * @param isUpheld whether a quorum of voters has computed the same digest as the sender
     */
    public record Dispute(Zxid zxid, long digest, long epoch, boolean isUpheld) {
        /** Whether both servers computed the same digest after the same transaction. */
        public boolean agreesWith(@Nullable Dispute other) {
            return other != null && other.zxid.equals(zxid) && other.digest == digest;
        }
    }

    /** Returns null if the remaining bytes are not a claim. */
    static @Nullable HistoryClaim decode(JuteReader in) {
        if (in.remaining() < MIN_BYTES || in.readInt() != MAGIC) {
            return null;
        }
        EnsembleId ensemble = new EnsembleId(in.readLong());
        boolean isBlank = in.readBoolean();
        Zxid verified = new Zxid(in.readLong());
        Dispute dispute = in.readBoolean()
                ? new Dispute(new Zxid(in.readLong()), in.readLong(), in.readLong(), in.readBoolean())
                : null;
        return new HistoryClaim(ensemble, isBlank, verified, dispute);
    }

    void encode(JuteWriter out) {
        out.writeInt(MAGIC);
        out.writeLong(ensemble.value());
        out.writeBoolean(isBlank);
        out.writeLong(verified.value());
        out.writeBoolean(dispute != null);
        if (dispute != null) {
            out.writeLong(dispute.zxid.value());
            out.writeLong(dispute.digest);
            out.writeLong(dispute.epoch);
            out.writeBoolean(dispute.isUpheld);
        }
    }
}
