package io.matriarch.admin.verify;

import io.matriarch.wire.Zxid;

/**
 * A run of consecutive transactions whose digests differed from the observer's.
 *
 * @param first the first of these transactions
 * @param last the last one
 */
public record DigestDifference(Zxid first, Zxid last, long transactions, Finding finding) {
    /** The finding about a difference. */
    public enum Finding {
        /** The digests soon matched again, which proves the trees equal. */
        PASSING,
        /** The difference lasted, but the digests matched again before the znodes could be compared. */
        ENDED,
        /** The difference lasted, and the znodes were equal. The leader's digest was wrong. */
        ZNODES_EQUAL,
        /** The difference lasted, and the znodes differed. */
        ZNODES_DIFFER,
        /** No digest had matched since a fuzzy snapshot, which was then replaced (DISK-7). */
        FUZZY_SNAPSHOT,
        /** The znodes could not all be compared. */
        UNDECIDED
    }
}
