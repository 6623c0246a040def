package io.matriarch.server.quorum;

import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/** The size limit of a field that another server sends, which follows from this server's jute.maxbuffer (ZAB-1). */
record FieldLimit(int juteMaxBuffer) {
    /** A cap, because twice the largest jute.maxbuffer would overflow an int. */
    private static final int MAX_BYTES = Integer.MAX_VALUE - 1024;

    int bytes() {
        return (int) Math.max(QuorumPacket.DEFAULT_LENGTH_LIMIT, Math.min(MAX_BYTES, 2L * juteMaxBuffer));
    }

    /**
     * Explains a field above the limit, in words that follow the sender's name. Returns null if no setting would make the packet valid.
     *
     * @param packetType SNAP for a field of the snapshot that follows that packet
     */
    @Nullable
    String explain(int packetType, long sizeBytes) {
        String what = switch (packetType) {
            case PacketType.PROPOSAL, PacketType.INFORM, PacketType.INFORMANDACTIVATE -> "a transaction";
            case PacketType.SNAP -> "a snapshot with a znode or ACL";
            case PacketType.REQUEST -> "a client's request";
            case PacketType.PING -> "a list of sessions";
            default -> null;
        };
        return what == null || sizeBytes > MAX_BYTES
                ? null
                : "sent " + what + " of " + sizeBytes + " bytes, but this server has jute.maxbuffer=" + juteMaxBuffer
                        + " and accepts " + bytes() + " bytes from other servers. Raise -Djute.maxbuffer on this server"
                        + " to the largest value that any server has or had, or else to " + sizeBytes
                        + ", and restart it";
    }
}
