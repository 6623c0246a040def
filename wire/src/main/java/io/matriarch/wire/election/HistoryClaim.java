package io.matriarch.wire.election;

import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.Zxid;
import org.jspecify.annotations.Nullable;

/**
 * A Matriarch server's description of its own history, appended to its notifications (ELECTION-2.6). ZooKeeper ignores these
 * bytes. Their presence also announces that the sender understands {@link RepairMessage}.
 *
 * <pre>
 * magic int "MTRC" | ensemble long | blank boolean | verified long | disputes boolean
 * if it disputes: zxid long | digest long | epoch long | upheld boolean
 * optional: incarnation long | heard incarnation long | recipient is new boolean | has znodes boolean
 * optional: recipient is needed boolean
 * optional: currentEpoch long | last logged long | provenance
 * optional: gives copies boolean | is a copy boolean
 * </pre>
 *
 * @param isBlank whether the sender has never stored a transaction, and so has nothing to lose
 * @param verified the last transaction in the sender's tree; {@link Zxid#NONE} if its history is damaged or disputed
 * @param dispute the digest that the sender disagrees with, if any
 * @param presence null from releases that do not send it
 * @param stored null from releases that record no admissions
 */
public record HistoryClaim(
        EnsembleId ensemble,
        boolean isBlank,
        Zxid verified,
        @Nullable Dispute dispute,
        @Nullable Presence presence,
        @Nullable Stored stored) {
    private static final int MAGIC = 0x4D545243;
    private static final int MIN_BYTES = 22;
    private static final int PRESENCE_BYTES = 18;

    /** A claim without a presence. */
    public HistoryClaim(EnsembleId ensemble, boolean isBlank, Zxid verified, @Nullable Dispute dispute) {
        this(ensemble, isBlank, verified, dispute, null, null);
    }

    /**
     * The facts from which an empty server decides whether it may vote (ZAB-21). They depend on the recipient.
     *
     * @param incarnation a random number for this run of the sender while it is empty; 0 once it has joined a leader
     * @param heardIncarnation the incarnation that the sender last heard from the recipient, or 0. It shows that the notification is recent
     * @param isRecipientNew whether the sender knows that the recipient has never acknowledged any of its history
     * @param hasZnodes whether the sender's tree holds more than that of a new database
     * @param isRecipientNeeded whether the sender's configurations, including a pending one, have no quorum without the recipient
     */
    public record Presence(
            long incarnation,
            long heardIncarnation,
            boolean isRecipientNew,
            boolean hasZnodes,
            boolean isRecipientNeeded) {
        /** A presence for a recipient that is not needed. */
        public Presence(long incarnation, long heardIncarnation, boolean isRecipientNew, boolean hasZnodes) {
            this(incarnation, heardIncarnation, isRecipientNew, hasZnodes, false);
        }
    }

    /**
     * The sender's own history. Its vote may describe that of another server.
     *
     * @param lastLogged {@link Zxid#NONE} if the history is damaged
     * @param givesCopies whether the sender responds to a {@link CopyMessage.Request}
     * @param isCopy whether the history is a provisional copy, which may lack writes that the sender has acknowledged
     */
    public record Stored(
            long currentEpoch, Zxid lastLogged, Provenance provenance, boolean givesCopies, boolean isCopy) {
        /** The history of a release without provisional copies. */
        public Stored(long currentEpoch, Zxid lastLogged, Provenance provenance) {
            this(currentEpoch, lastLogged, provenance, false, false);
        }
    }

    /** The sender's provenance, as far as its release reports one. */
    public Provenance provenance() {
        return stored == null ? Provenance.unrecorded(ensemble) : stored.provenance;
    }

    /** Returns a copy with the given presence. */
    public HistoryClaim with(Presence other) {
        return new HistoryClaim(ensemble, isBlank, verified, dispute, other, stored);
    }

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
        Presence presence = in.remaining() >= PRESENCE_BYTES
                ? new Presence(
                        in.readLong(),
                        in.readLong(),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.remaining() > 0 && in.readBoolean())
                : null;
        Stored stored = presence != null && in.remaining() > 0
                ? new Stored(
                        in.readLong(),
                        new Zxid(in.readLong()),
                        Provenance.decode(in),
                        in.remaining() > 0 && in.readBoolean(),
                        in.remaining() > 0 && in.readBoolean())
                : null;
        return new HistoryClaim(ensemble, isBlank, verified, dispute, presence, stored);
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
        if (presence != null) {
            out.writeLong(presence.incarnation);
            out.writeLong(presence.heardIncarnation);
            out.writeBoolean(presence.isRecipientNew);
            out.writeBoolean(presence.hasZnodes);
            out.writeBoolean(presence.isRecipientNeeded);
            if (stored != null) {
                out.writeLong(stored.currentEpoch);
                out.writeLong(stored.lastLogged.value());
                stored.provenance.encode(out);
                out.writeBoolean(stored.givesCopies);
                out.writeBoolean(stored.isCopy);
            }
        }
    }
}
