package io.matriarch.core.zab.log;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.disk.LogFormat;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.Txn;
import org.jspecify.annotations.Nullable;

/**
 * A transaction in both forms: the encoded bytes that are logged and sent, and the decoded record.
 *
 * @param decoded null while the proposal is {@link #packed}
 */
public record Proposal(LogEntry entry, @Nullable Txn decoded) {
    public static Proposal of(Txn txn) {
        return new Proposal(new LogEntry(txn.header().zxid(), txn.encode()), txn);
    }

    /**
     * Decodes the transaction in a PROPOSAL, INFORM or INFORMANDACTIVATE.
     *
     * @throws MalformedException if the packet has no valid transaction
     */
    public static Proposal in(QuorumPacket packet) {
        if (packet.type() == PacketType.INFORMANDACTIVATE) {
            return in(ActivationPackets.withoutDesignated(packet));
        }
        Bytes payload = packet.data();
        if (payload == null) {
            throw new MalformedException(
                    PacketType.name(packet.type()) + " " + new Zxid(packet.zxid()) + " without a transaction");
        }
        return decode(new Zxid(packet.zxid()), payload);
    }

    /** Throws MalformedException if the payload is invalid, is too large for the log, or has a different zxid. */
    public static Proposal decode(Zxid zxid, Bytes payload) {
        if (payload.length() > LogFormat.MAX_PAYLOAD_BYTES) {
            throw new MalformedException("transaction " + zxid + " of " + payload.length()
                    + " bytes; the log's limit is " + LogFormat.MAX_PAYLOAD_BYTES);
        }
        Txn txn = Txn.decode(payload);
        if (!txn.header().zxid().equals(zxid)) {
            throw new MalformedException(
                    "proposal " + zxid + " contains transaction " + txn.header().zxid());
        }
        return new Proposal(new LogEntry(zxid, payload), txn);
    }

    /** The decoded record. A packed proposal decodes it for each call. */
    public Txn txn() {
        return decoded == null ? Txn.decode(entry.payload()) : decoded;
    }

    /** Returns a form for a long wait in a buffer. The record of a multi or a closeSession can take several times its encoded size. */
    public Proposal packed() {
        int type = txn().header().type();
        return type == OpCode.MULTI || type == OpCode.CLOSE_SESSION ? new Proposal(entry, null) : this;
    }

    /** Reverses {@link #packed}. */
    public Proposal unpacked() {
        return decoded == null ? new Proposal(entry, txn()) : this;
    }

    public Zxid zxid() {
        return entry.zxid();
    }

    public static QuorumPacket packet(LogEntry entry) {
        return new QuorumPacket(PacketType.PROPOSAL, entry.zxid().value(), entry.payload(), null);
    }

    /** The packet that an observer receives for a committed entry, instead of PROPOSAL and COMMIT (ZAB-15). */
    public static QuorumPacket inform(LogEntry entry) {
        return new QuorumPacket(PacketType.INFORM, entry.zxid().value(), entry.payload(), null);
    }

    public static QuorumPacket commit(Zxid zxid) {
        return new QuorumPacket(PacketType.COMMIT, zxid.value(), null, null);
    }
}
