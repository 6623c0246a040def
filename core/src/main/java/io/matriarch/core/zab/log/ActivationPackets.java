package io.matriarch.core.zab.log;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes the two packets that commit a reconfiguration and name the designated leader (ZAB-14).
 *
 * <pre>
 * COMMITANDACTIVATE: designated leader id long
 * INFORMANDACTIVATE: designated leader id long, then the data of the proposal
 * </pre>
 */
public final class ActivationPackets {
    private ActivationPackets() {}

    public static QuorumPacket commit(Zxid zxid, ServerId designated) {
        return new QuorumPacket(PacketType.COMMITANDACTIVATE, zxid.value(), data(designated, null), null);
    }

    public static QuorumPacket inform(Proposal proposal, ServerId designated) {
        Bytes data = data(designated, proposal.entry().payload());
        return new QuorumPacket(PacketType.INFORMANDACTIVATE, proposal.zxid().value(), data, null);
    }

    /** Returns the designated leader. Throws MalformedException if the packet has none. */
    public static ServerId designatedIn(QuorumPacket packet) {
        return new ServerId(new JuteReader(required(packet)).readLong());
    }

    /** Converts an INFORMANDACTIVATE to the INFORM that it contains. */
    public static QuorumPacket withoutDesignated(QuorumPacket packet) {
        Bytes data = required(packet);
        return new QuorumPacket(PacketType.INFORM, packet.zxid(), data.slice(Long.BYTES, data.length()), null);
    }

    private static Bytes required(QuorumPacket packet) {
        Bytes data = packet.data();
        if (data == null || data.length() < Long.BYTES) {
            throw new MalformedException(PacketType.name(packet.type()) + " without a designated leader");
        }
        return data;
    }

    private static Bytes data(ServerId designated, @Nullable Bytes proposal) {
        JuteWriter out = new JuteWriter(Long.BYTES + (proposal == null ? 0 : proposal.length()));
        out.writeLong(designated.value());
        if (proposal != null) {
            out.writeRaw(proposal);
        }
        return out.toBytes();
    }
}
