package io.matriarch.admin.verify;

import io.matriarch.admin.verify.DigestDifference.Finding;
import io.matriarch.core.tree.DigestCheck;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.TxnDigest;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares the digest of each transaction with the observer's, and groups mismatches into {@link DigestDifference}s.
 *
 * <p>A digest is a sum over all znodes (DISK-9), so one wrong znode makes all later digests differ by the same amount. Once a difference is
 * decided, that amount is expected, and only a change of it is a new difference.
 */
final class DigestHistory {
    /** The number of differences that are kept for each finding. The others are only counted. */
    private static final int MAX_KEPT = 10;

    private final Consumer<DigestDifference> listener;
    private final Map<Finding, Long> counts = new EnumMap<>(Finding.class);
    private final List<DigestDifference> kept = new ArrayList<>();
    private long compared;
    private long matched;
    private long withoutDigest;
    private @Nullable Zxid lastEqual;
    private FollowSummary.@Nullable Mismatch mismatch;

    /** The leader's digest minus the observer's, after the last transaction. */
    private long offset;

    private long expectedOffset;
    private @Nullable Open open;

    /** The stages of a difference that has no finding yet. */
    private enum Stage {
        NEW,
        LASTING,
        /** The znodes are being compared. A match does not end the difference, because the comparison decides it. */
        DECIDING
    }

    private static final class Open {
        final Zxid first;
        Zxid last;
        long transactions;
        Stage stage = Stage.NEW;

        Open(Zxid first) {
            this.first = first;
            this.last = first;
        }
    }

    /** {@code listener} receives each difference with its finding. Of the passing ones, it receives only those that are kept. */
    DigestHistory(Consumer<DigestDifference> listener) {
        this.listener = listener;
    }

    /** Compares the observer's digest after a transaction with the leader's. Returns whether they are equal. */
    boolean compare(Zxid zxid, long local, @Nullable TxnDigest leaders) {
        if (leaders == null || DigestCheck.Result.of(local, leaders) == DigestCheck.Result.NO_DIGEST) {
            withoutDigest++;
            return false;
        }
        compared++;
        offset = leaders.value() - local;
        if (offset == 0) {
            matched++;
            lastEqual = zxid;
            mismatch = null;
            expectedOffset = 0;
        } else if (mismatch == null) {
            mismatch = new FollowSummary.Mismatch(zxid, local, leaders.value());
        }
        if (offset != expectedOffset) {
            open = open == null ? new Open(zxid) : open;
            open.last = zxid;
            open.transactions++;
        } else if (open != null && open.stage != Stage.DECIDING) {
            decide(open.stage == Stage.NEW ? Finding.PASSING : Finding.ENDED);
        }
        return offset == 0;
    }

    /** Returns the first zxid of the difference that has no finding yet, or null. */
    @Nullable
    Zxid openSince() {
        return open == null ? null : open.first;
    }

    /** Marks the open difference as lasting. Also call it if a comparison of the znodes has failed. */
    void markLasting() {
        if (open != null && offset == expectedOffset) {
            decide(Finding.ENDED);
        } else if (open != null) {
            open.stage = Stage.LASTING;
        }
    }

    /** Keeps the open difference open until {@link #decide} or {@link #markLasting}. */
    void startDeciding() {
        if (open != null) {
            open.stage = Stage.DECIDING;
        }
    }

    /** Gives the open difference its finding, if there is one. */
    void decide(Finding finding) {
        if (open == null) {
            return;
        }
        DigestDifference difference = new DigestDifference(open.first, open.last, open.transactions, finding);
        open = null;
        expectedOffset = offset;
        boolean isKept = counts.merge(finding, 1L, Long::sum) <= MAX_KEPT;
        if (isKept) {
            kept.add(difference);
        }
        if (isKept || finding != Finding.PASSING) {
            listener.accept(difference);
        }
    }

    /** Ends the comparison of a tree that is being replaced. Nothing is expected of the next one. */
    void treeReplaced(Finding ofOpen) {
        decide(ofOpen);
        mismatch = null;
        offset = 0;
        expectedOffset = 0;
    }

    /** Returns the results so far. A difference that is still open counts as undecided. */
    FollowSummary.Digests summary() {
        Map<Finding, Long> all = new EnumMap<>(counts);
        List<DigestDifference> first = new ArrayList<>(kept);
        if (open != null) {
            all.merge(Finding.UNDECIDED, 1L, Long::sum);
            first.add(new DigestDifference(open.first, open.last, open.transactions, Finding.UNDECIDED));
        }
        return new FollowSummary.Digests(compared, matched, withoutDigest, lastEqual, mismatch, all, first);
    }
}
