package io.matriarch.wire.txn;

import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.client.OpCode;
import org.jspecify.annotations.Nullable;

/**
 * A transaction as carried by PROPOSAL and INFORM and stored in the log (ZAB-6). It consists of a {@link TxnHeader}, a body and an optional
 * {@link TxnDigest}, and fills the whole buffer. Servers may hold different but equivalent encodings of one transaction (ZAB-6.3), so never
 * compare logs byte by byte.
 *
 * @param header the session, zxid, time and type
 * @param body the change
 * @param digest the digest of the tree after the transaction; null if the leader provides none
 */
public record Txn(TxnHeader header, TxnBody body, @Nullable TxnDigest digest) {
    /** Rejects a transaction that other servers could not read. */
    public Txn {
        if (!body.isBodyOf(header.type()) || header.type() == OpCode.CHECK) {
            throw new IllegalArgumentException("invalid transaction: " + OpCode.name(header.type()) + " with " + body);
        }
        if (digest != null && body instanceof CloseSessionTxn close && close.paths() == null) {
            // ZooKeeper would read the digest as a list of paths (ZAB-6.4).
            throw new IllegalArgumentException("a closeSession without a body must not have a digest");
        }
    }

    /**
     * Decodes a whole buffer. Accepts every format in ZAB-6: creates from before 3.4, a closeSession without a body (its digest, if any, is
     * dropped), and arbitrary bytes in the failed parts of a multi.
     *
     * @throws MalformedException if the transaction is malformed, has an unknown type, or is a top-level check
     */
    public static Txn decode(Bytes bytes) {
        JuteReader in = new JuteReader(bytes);
        TxnHeader header = TxnHeader.decode(in);
        if (header.type() == OpCode.CHECK) {
            throw new MalformedException("check outside of a multi in transaction " + header.zxid());
        }
        TxnBody body = TxnBody.decode(header.type(), in);
        return new Txn(header, body, digest(in, body));
    }

    /** The data of a PROPOSAL, and the payload of a log record. */
    public Bytes encode() {
        JuteWriter out = new JuteWriter(Math.toIntExact(sizeBytes()));
        encode(out);
        return out.toBytes();
    }

    /** Returns the size of the result of {@link #encode()}. */
    public long sizeBytes() {
        return TxnHeader.SIZE_BYTES + body.sizeBytes() + (digest == null ? 0 : TxnDigest.SIZE_BYTES);
    }

    /** Writes the encoded transaction to {@code out}. */
    public void encode(JuteWriter out) {
        header.encode(out);
        body.encode(out);
        if (digest != null) {
            digest.encode(out);
        }
    }

    private static @Nullable TxnDigest digest(JuteReader in, TxnBody body) {
        int rest = in.remaining();
        if (rest == 0 || (body instanceof CloseSessionTxn close && close.paths() == null)) {
            return null;
        }
        if (rest < TxnDigest.SIZE_BYTES) {
            throw new MalformedException(rest + " unexpected bytes after the transaction", in.position());
        }
        return TxnDigest.decode(in);
    }
}
