package io.matriarch.wire.quorum;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.ServerId;
import org.jspecify.annotations.Nullable;

/**
 * The data of FOLLOWERINFO and OBSERVERINFO (ZAB-4).
 *
 * <pre>
 * serverid long | protocolVersion int | configVersion long | capabilities, Matriarch only
 * </pre>
 *
 * @param sid the learner's server id, which is not authenticated
 * @param protocolVersion {@link #PROTOCOL_VERSION}; a lower value means a release before 3.4, whose connection must be closed
 * @param configVersion the version of the learner's committed configuration
 * @param capabilities the capability bits; {@link Capabilities#NONE} for ZooKeeper
 * @param ensemble the ensemble that the learner's history belongs to, if known
 * @param directory the identity under which the learner is admitted; null if it records no admissions
 */
public record LearnerInfo(
        ServerId sid,
        int protocolVersion,
        long configVersion,
        int capabilities,
        EnsembleId ensemble,
        @Nullable Long directory) {
    /** A learner that records no admissions. */
    public LearnerInfo(ServerId sid, int protocolVersion, long configVersion, int capabilities, EnsembleId ensemble) {
        this(sid, protocolVersion, configVersion, capabilities, ensemble, null);
    }

    /** A learner without an ensemble ID. */
    public LearnerInfo(ServerId sid, int protocolVersion, long configVersion, int capabilities) {
        this(sid, protocolVersion, configVersion, capabilities, EnsembleId.NONE);
    }

    private static final int BYTES_OF_34 = 12;

    /** Whether the data comes from ZooKeeper 3.4, which omits the configuration version. */
    public static boolean isOf34(@Nullable Bytes data) {
        return data != null && data.length() == BYTES_OF_34;
    }

    /** The protocol version since ZooKeeper 3.4. */
    public static final int PROTOCOL_VERSION = 0x10000;

    /**
     * Decodes the packet's data as ZooKeeper does: missing trailing fields are 0, and extra bytes are ignored.
     *
     * @throws MalformedException if the server id is missing, as with unsupported observers before 3.4
     */
    public static LearnerInfo decode(@Nullable Bytes data) {
        if (data == null || data.length() < 8) {
            throw new MalformedException("learner without an id");
        }
        JuteReader in = new JuteReader(data);
        ServerId sid = new ServerId(in.readLong());
        int protocolVersion = in.remaining() >= 4 ? in.readInt() : 0;
        long configVersion = in.remaining() >= 8 ? in.readLong() : 0;
        int capabilities = data.length() > 20 ? Capabilities.decode(in) : Capabilities.NONE;
        EnsembleId ensemble = Capabilities.decodeEnsemble(in, capabilities);
        Long directory =
                capabilities != Capabilities.NONE && in.remaining() >= Long.BYTES ? Long.valueOf(in.readLong()) : null;
        return new LearnerInfo(sid, protocolVersion, configVersion, capabilities, ensemble, directory);
    }

    /** The packet's data: 20 bytes, 28 with capabilities, 36 with an ensemble ID, 44 with a directory. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(28);
        out.writeLong(sid.value());
        out.writeInt(protocolVersion);
        out.writeLong(configVersion);
        Capabilities.encode(out, capabilities);
        Capabilities.encodeEnsemble(out, capabilities, ensemble, directory != null);
        if (directory != null) {
            out.writeLong(directory);
        }
        return out.toBytes();
    }
}
