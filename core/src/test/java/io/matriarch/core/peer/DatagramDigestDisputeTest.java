package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.poll.LeaderElection;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.core.zab.ZabFixture;
import io.matriarch.core.zab.role.Snapshots;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** DISK-R17 with electionAlg 0 to 2, whose datagrams cannot carry a dispute. */
class DatagramDigestDisputeTest {
    private final List<Effect> effects = new ArrayList<>();
    private final ZabContext zab = ZabFixture.zab(effects::add, new Now(0, 0));
    private final DigestDispute dispute = new DigestDispute(
            zab,
            new LeaderElection(zab.membership(), zab.out(), new Random(1)),
            new Snapshots(zab, 100, 0, new Random(1)));

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLeadersTreeWinsAtOnce(boolean isLeader) {
        PeerFixture one = new PeerFixture(1, 3);
        if (isLeader) {
            one.leadsWith(2);
        } else {
            one.follows(3, 5);
        }
        dispute.next(one.peer().roles.role());
        Txn txn = Txn.decode(entry(5, 1).payload());
        zab.history()
                .tree()
                .apply(new Txn(txn.header(), txn.body(), new TxnDigest(TxnDigest.VERSION, 42)), TreeListener.NONE);
        zab.history().digestAlarm().applied(5, true, zab.out());
        assertThat(dispute.isOpen()).isTrue();

        dispute.begin();

        assertThat(dispute.isOpen()).isFalse();
        assertThat(zab.history().isTrusted()).isEqualTo(isLeader);
    }
}
