package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Provenance;
import org.jspecify.annotations.Nullable;

/**
 * The data of LEADERINFO (ZAB-4): protocolVersion int, followed by Matriarch's capabilities. ZooKeeper reads only the first four bytes.
 *
 * @param protocolVersion {@link LearnerInfo#PROTOCOL_VERSION}
 * @param capabilities the capability bits; {@link Capabilities#NONE} for ZooKeeper
 * @param ensemble the leader's ensemble, if known
 * @param provenance null unless both servers record admissions
 */
public record LeaderInfo(
        int protocolVersion,
        int capabilities,
        EnsembleId ensemble,
        @Nullable Provenance provenance) {
    /** A leader that records no admissions. */
    public LeaderInfo(int protocolVersion, int capabilities, EnsembleId ensemble) {
        this(protocolVersion, capabilities, ensemble, null);
    }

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
        EnsembleId ensemble = Capabilities.decodeEnsemble(in, capabilities);
        boolean hasMore = capabilities != Capabilities.NONE && in.remaining() >= Long.BYTES;
        return new LeaderInfo(protocolVersion, capabilities, ensemble, hasMore ? Provenance.decode(in) : null);
    }

    /** The packet's data: 4 bytes, 12 with capabilities, 20 with an ensemble ID, and then the provenance. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(16);
        out.writeInt(protocolVersion);
        Capabilities.encode(out, capabilities);
        Capabilities.encodeEnsemble(out, capabilities, ensemble, provenance != null);
        if (provenance != null) {
            provenance.encode(out);
        }
        return out.toBytes();
    }
}
