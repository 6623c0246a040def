package io.matriarch.server.quorum;

import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/** The packets that a backup's certificate may send: those of a passive observer, which cannot influence the ensemble. */
final class BackupPackets {
    private BackupPackets() {}

    /** Returns what a backup would do with {@code packet} beyond copying data, or null if the packet is allowed. */
    static @Nullable String objection(QuorumPacket packet, boolean hasMemberId) {
        if (hasMemberId) {
            return "use the ID of a member";
        }
        Bytes data = packet.data();
        return switch (packet.type()) {
            case PacketType.OBSERVERINFO ->
                packet.zxid() == 0 && isPassive(LearnerInfo.decode(data)) ? null : "join as a server";
            case PacketType.ACKEPOCH ->
                AckEpoch.decode(data).epoch() == AckEpoch.DO_NOT_COUNT ? null : "accept an epoch";
            case PacketType.ACK -> new Zxid(packet.zxid()).counter() == 0 ? null : "acknowledge a proposal";
            case PacketType.PING -> data == null || data.length() == 0 ? null : "keep sessions alive";
            default -> "send " + PacketType.name(packet.type());
        };
    }

    /** A leader can adopt the ensemble ID of a learner, as it can its epoch. */
    private static boolean isPassive(LearnerInfo info) {
        return (info.capabilities() & ~Capabilities.IDENTIFIES) == 0
                && !info.ensemble().isKnown()
                && info.directory() == null;
    }
}
