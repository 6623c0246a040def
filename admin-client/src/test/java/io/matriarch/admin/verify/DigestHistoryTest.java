package io.matriarch.admin.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.admin.verify.DigestDifference.Finding;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.txn.TxnDigest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DigestHistoryTest {
    private final List<DigestDifference> reported = new ArrayList<>();
    private final DigestHistory history = new DigestHistory(reported::add);
    private long zxid;

    @Test
    void passingDifferences_areAllCounted_andDoNotDisplaceALastingOne() {
        for (int i = 0; i < 1_000; i++) {
            compare(7, 0);
        }
        compare(7);
        history.markLasting();
        compare(0);
        assertThat(history.summary().count(Finding.PASSING)).isEqualTo(1_000);
        assertThat(history.summary().first()).hasSize(11).isEqualTo(reported);
        assertThat(reported.get(10).finding()).isEqualTo(Finding.ENDED);
    }

    @Test
    void matchDuringAComparison_leavesTheOutcomeToIt() {
        compare(7);
        history.startDeciding();
        compare(0);
        history.decide(Finding.ZNODES_DIFFER);
        assertThat(reported).containsExactly(new DigestDifference(new Zxid(1), new Zxid(1), 1, Finding.ZNODES_DIFFER));
    }

    @Test
    void decidedDifference_isExpectedOnlyUntilTheNextMatch() {
        compare(7);
        history.decide(Finding.ZNODES_EQUAL);
        compare(7, 7);
        assertThat(history.openSince()).isNull();
        compare(0, 7);
        assertThat(history.openSince()).isEqualTo(new Zxid(5));
        assertThat(history.summary().count(Finding.UNDECIDED)).isEqualTo(1);
    }

    private void compare(long... errors) {
        for (long error : errors) {
            zxid++;
            history.compare(new Zxid(zxid), 31 * zxid, new TxnDigest(TxnDigest.VERSION, 31 * zxid + error));
        }
    }
}
