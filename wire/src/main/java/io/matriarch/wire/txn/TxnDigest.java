package io.matriarch.wire.txn;

import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;

/**
 * The digest of the tree after a transaction (ZAB-6.2), in 12 bytes: version int, treeDigest long.
 *
 * @param version the version of the algorithm, currently {@link #VERSION}; only digests of the same version are comparable
 * @param value the digest
 */
public record TxnDigest(int version, long value) {
    /** The version of the algorithm in DISK-9. */
    public static final int VERSION = 2;

    /** Encoded length. */
    public static final int SIZE_BYTES = 12;

    static TxnDigest decode(JuteReader in) {
        int version = in.readInt();
        return new TxnDigest(version, in.readLong());
    }

    void encode(JuteWriter out) {
        out.writeInt(version);
        out.writeLong(value);
    }
}
