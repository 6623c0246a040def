package io.matriarch.core.zab.log;

import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** ZAB-6.2: the dispute that a server reports, from a digest mismatch until its tree is replaced. */
class DigestAlarmTest {
    private final List<Effect> effects = new ArrayList<>();
    private final DataTree tree = new DataTree();
    private final DigestAlarm alarm = new DigestAlarm(true, tree);

    private void applyWrongDigest(long epoch) {
        Txn txn = Txn.decode(entry(epoch, 1).payload());
        tree.apply(new Txn(txn.header(), txn.body(), new TxnDigest(TxnDigest.VERSION, 42)), TreeListener.NONE);
    }

    private void openDispute() {
        applyWrongDigest(1);
        assertThat(alarm.applied(1, true, effects::add)).contains(z(1, 1).toString());
    }

    @Test
    void aHintIsReportedToPeersAndLoggedOnce() {
        assertThat(alarm.isInDoubt()).isFalse();
        applyWrongDigest(1);
        assertThat(alarm.applied(1, false, effects::add)).isNull();
        assertThat(alarm.applied(2, false, effects::add)).isNull();
        assertThat(effects).hasSize(1);
        assertThat(alarm.isInDoubt()).isTrue();
        assertThat(alarm.dispute()).isEqualTo(new HistoryClaim.Dispute(z(1, 1), tree.digest(), 1, false));
    }

    @Test
    void aDisabledAlarmIgnoresMismatches() {
        DigestAlarm disabled = new DigestAlarm(false, tree);
        applyWrongDigest(1);
        assertThat(disabled.applied(1, true, effects::add)).isNull();
        assertThat(disabled.isInDoubt()).isFalse();
        assertThat(disabled.dispute()).isNull();
    }

    @Test
    void anUpheldDisputeIsReportedUntilALaterEpochHasAMismatch() {
        openDispute();
        alarm.uphold();
        assertThat(alarm.dispute()).isEqualTo(new HistoryClaim.Dispute(z(1, 1), tree.digest(), 1, true));
        applyWrongDigest(2);
        assertThat(alarm.dispute()).isEqualTo(new HistoryClaim.Dispute(z(2, 1), tree.digest(), 2, false));
    }

    @Test
    void aNewTreeClosesTheDisputeButKeepsTheMismatchCount() {
        openDispute();
        alarm.treeTaken(new DataTree());
        assertThat(alarm.isOpen()).isFalse();
        assertThat(alarm.dispute()).isNull();
        assertThat(alarm.mismatches()).isEqualTo(1);
    }
}
