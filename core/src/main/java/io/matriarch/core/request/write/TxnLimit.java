package io.matriarch.core.request.write;

import io.matriarch.core.request.WriteRequest;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.txn.CloseSessionTxn;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.TxnBody;
import io.matriarch.wire.txn.TxnDigest;
import io.matriarch.wire.txn.TxnHeader;

/**
 * Limits the size of a transaction (ZAB-D16, ZOOKEEPER-4306). An oversized transaction could not be read from the wire or from the log,
 * which would stop the ensemble permanently. The leader therefore rejects it with BAD_ARGUMENTS, which every client knows and none retries.
 * A request within {@code jute.maxbuffer} can grow past the limit through sequence suffixes and, above all, through the auth scheme, which
 * expands to all of the client's identities.
 *
 * <p>A closeSession cannot be rejected, so its path list is omitted instead. Each server then deletes the ephemeral znodes that it knows.
 * These are the same on all servers after the same transactions.
 *
 * @param maxBytes the maximum size of a transaction, including its header and digest
 * @param report called for each rejected request
 */
public record TxnLimit(int maxBytes, Report report) {
    private static final int AROUND_BODY_BYTES = TxnHeader.SIZE_BYTES + TxnDigest.SIZE_BYTES;

    static final TxnLimit NONE = new TxnLimit(Integer.MAX_VALUE, (request, sizeBytes) -> {});

    /** A callback for rejected requests. */
    @FunctionalInterface
    public interface Report {
        /** Reports that {@code request} would have become a transaction of at least {@code sizeBytes}. */
        void refused(WriteRequest request, long sizeBytes);
    }

    int maxBodyBytes() {
        return maxBytes - AROUND_BODY_BYTES;
    }

    /** Whether a body of this size exceeds the limit. */
    boolean isExceededBy(long bodyBytes) {
        return bodyBytes > maxBodyBytes();
    }

    /** Returns {@code body} if it fits, and otherwise the body to propose instead. */
    TxnBody keep(WriteRequest request, TxnBody body) {
        long size = body.sizeBytes();
        if (!isExceededBy(size)) {
            return body;
        }
        if (body instanceof CloseSessionTxn) {
            return new CloseSessionTxn(null);
        }
        report.refused(request, AROUND_BODY_BYTES + size);
        return new ErrorTxn(ErrorCode.BAD_ARGUMENTS);
    }
}
