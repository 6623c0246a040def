package io.matriarch.core.zab.leader;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.ZabFixture;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnHeader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A proposal or commit that violates a precondition of {@link CommitTracker} fails before it is logged or announced. */
class CommitPreconditionsTest {
    private static final Now NOW = new Now(0, 0);

    private final List<Effect> effects = new ArrayList<>();
    private final ZabContext zab = ZabFixture.zab(effects::add, NOW);
    private final History history = zab.history();
    private final CommitTracker tracker = new CommitTracker(
            zab.membership(),
            history,
            zab.gate(),
            zab.out(),
            new LearnerLinks(
                    zab.membership(),
                    zab.limits(),
                    zab.clock(),
                    zab.packets(),
                    zab.history(),
                    zab.out(),
                    new Leader(zab, false)),
            new CommitTracker.Listener() {
                @Override
                public void proposing(Proposal proposal) {}

                @Override
                public void committing(Proposal proposal) {}

                @Override
                public void committed(Zxid newest) {
                    history.commitThrough(NOW, newest);
                }

                @Override
                public void needsProposal() {}
            });

    @Test
    void aLeaderDoesNotProposeInAnEpochThatItHasLeft() {
        history.enterEpoch(6);
        assertThatIllegalStateException()
                .isThrownBy(() -> tracker.propose(proposal(z(5, 1), OpCode.SET_DATA)))
                .withMessageContainingAll("0x500000001", "0x600000000");
        assertThat(effects).isEmpty();
    }

    @Test
    void onlyOneReconfigurationIsPending() {
        tracker.propose(proposal(z(5, 1), OpCode.RECONFIG));
        tracker.propose(proposal(z(5, 2), OpCode.SET_DATA));
        assertThatIllegalStateException()
                .isThrownBy(() -> tracker.propose(proposal(z(5, 3), OpCode.RECONFIG)))
                .withMessageContainingAll("0x500000003", "0x500000001");
    }

    @Test
    void acksDoNotCommitAProposalOfAnEarlierEpoch() {
        history.append(proposal(z(4, 1), OpCode.SET_DATA));
        tracker.propose(proposal(z(5, 1), OpCode.SET_DATA));
        assertThatIllegalStateException()
                .isThrownBy(() -> tracker.loggedThrough(z(5, 1)))
                .withMessageContainingAll("0x400000001", "0x500000001");
        assertThat(history.appliedCount()).isZero();
    }

    private static Proposal proposal(Zxid zxid, int type) {
        return Proposal.of(new Txn(new TxnHeader(1, 1, zxid, 0, type), new SetDataTxn("/a", Bytes.EMPTY, 1), null));
    }
}
