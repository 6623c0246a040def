package io.matriarch.wire.quorum;

import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;

/**
 * The protocol extensions that a Matriarch server announces after the standard fields of LearnerInfo and LEADERINFO (ZAB-4). ZooKeeper
 * ignores these eight bytes: magic int "MTRC", bits int. A peer that does not send them has no capabilities.
 */
public final class Capabilities {
    /** No capabilities, as for every ZooKeeper server. */
    public static final int NONE = 0;

    private static final int MAGIC = 0x4D545243;
    private static final int SIZE_BYTES = 8;

    private Capabilities() {}

    /** Reads the capability bits after the standard fields. Returns {@link #NONE} if they are absent. */
    static int decode(JuteReader in) {
        if (in.remaining() < SIZE_BYTES || in.readInt() != MAGIC) {
            return NONE;
        }
        return in.readInt();
    }

    /** Writes the trailer. Writes nothing for {@link #NONE}, so that the record is identical to ZooKeeper's. */
    static void encode(JuteWriter out, int bits) {
        if (bits != NONE) {
            out.writeInt(MAGIC);
            out.writeInt(bits);
        }
    }

    /** Reads the ensemble ID that may follow the capability bits. */
    static EnsembleId decodeEnsemble(JuteReader in, int bits) {
        return bits == NONE || in.remaining() < Long.BYTES ? EnsembleId.NONE : new EnsembleId(in.readLong());
    }

    /** Writes the ensemble ID after the capability bits, if there are both. An unknown ID is written only if more fields follow. */
    static void encodeEnsemble(JuteWriter out, int bits, EnsembleId ensemble, boolean hasMore) {
        if (bits != NONE && (ensemble.isKnown() || hasMore)) {
            out.writeLong(ensemble.value());
        }
    }
}
