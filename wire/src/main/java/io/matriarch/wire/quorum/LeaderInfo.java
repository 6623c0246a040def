package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import org.jspecify.annotations.Nullable;

/**
 * The data of LEADERINFO (ZAB-4): protocolVersion int, followed by Matriarch's capabilities. ZooKeeper reads only the first four bytes.
 *
 * @param protocolVersion {@link LearnerInfo#PROTOCOL_VERSION}
 * @param capabilities the capability bits; {@link Capabilities#NONE} for ZooKeeper
 * @param ensemble the leader's ensemble, if known
 */
public record LeaderInfo(int protocolVersion, int capabilities, EnsembleId ensemble) {
    /** A leader without an ensemble ID. */
    public LeaderInfo(int protocolVersion, int capabilities) {
        this(protocolVersion, capabilities, EnsembleId.NONE);
    }

    /**
     * Reads the packet's data.
     *
     * @throws MalformedException if there is no version
     */
    public static LeaderInfo decode(@Nullable Bytes data) {
        if (data == null) {
            throw new MalformedException("LEADERINFO without data");
        }
        JuteReader in = new JuteReader(data);
        int protocolVersion = in.readInt();
        int capabilities = Capabilities.decode(in);
        return new LeaderInfo(protocolVersion, capabilities, Capabilities.decodeEnsemble(in, capabilities));
    }

    /** The packet's data: 4 bytes, 12 with capabilities, 20 with an ensemble ID. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(16);
        out.writeInt(protocolVersion);
        Capabilities.encode(out, capabilities);
        Capabilities.encodeEnsemble(out, capabilities, ensemble);
        return out.toBytes();
    }
}
