package io.matriarch.core.zab.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Now;
import io.matriarch.core.request.WriteRequest;
import io.matriarch.core.request.write.TxnPreparation;
import io.matriarch.core.session.SessionTracker;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.zab.ZabFixture;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.client.Request;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** ZAB-5: the last transaction id of an epoch. */
class CounterRollOverTest {
    private static final Now NOW = new Now(0, 0);

    private final List<Effect> effects = new ArrayList<>();
    private final RoleExit exit = new RoleExit();

    /** What a standalone leader proposes with, whose next transaction comes after {@code start}. */
    private Proposer proposerAfter(Zxid start) {
        ZabContext zab = ZabFixture.zab(effects::add, NOW);
        zab.history().takeSnapshot(NOW, new DataTree(), start);
        LearnerLinks links = new LearnerLinks(
                zab.membership(),
                zab.limits(),
                zab.clock(),
                zab.packets(),
                zab.history(),
                zab.out(),
                new Leader(zab, false));
        return new Proposer(
                new TxnPreparation(zab.history().tree(), false),
                zab.history(),
                zab.clock(),
                new LeaderSessions(zab.self(), new SessionTracker(NOW, 100), false, zab.clock()),
                new CommitTracker(
                        zab.membership(), zab.history(), zab.gate(), zab.out(), links, new NothingCommitted()),
                links,
                exit,
                start);
    }

    /** The disk of this server never answers. */
    private static final class NothingCommitted implements CommitTracker.Listener {
        @Override
        public void proposing(Proposal proposal) {}

        @Override
        public void committing(Proposal proposal) {
            throw new AssertionError(proposal);
        }

        @Override
        public void committed(Zxid newest) {
            throw new AssertionError(newest);
        }

        @Override
        public void needsProposal() {
            throw new AssertionError();
        }
    }

    private static WriteRequest write(long sessionId) {
        return new WriteRequest(
                sessionId, 0, OpCode.CREATE_SESSION, new Request.CreateSession(1000).encode(), List.of());
    }

    private List<Zxid> logged() {
        return effects.stream()
                .filter(Effect.Append.class::isInstance)
                .map(effect -> ((Effect.Append) effect).entry().zxid())
                .toList();
    }

    @Test
    void theLastCounterIsUsedAndTheNextWriteEndsTheEpoch() {
        Proposer proposer = proposerAfter(Zxid.of(5, Zxid.LAST_COUNTER - 1));
        proposer.propose(write(1), null, false);
        assertThat(logged()).containsExactly(Zxid.of(5, 0xFFFFFFFEL));
        assertThat(exit.isDue()).isFalse();
        proposer.propose(write(2), null, false);
        assertThat(exit.isDue()).isTrue();
        proposer.propose(write(3), null, false);
        assertThat(logged()).as("(5,0xFFFFFFFF) is never proposed").hasSize(1);
    }

    /** Simulator seed 590: a held sync completes at once, and that releases the next write of another client. */
    @Test
    void aRequestThatArrivesWhileResumingWaitsForTheHeldOnes() {
        Proposer proposer = proposerAfter(Zxid.of(5, 7));
        List<String> order = new ArrayList<>();
        proposer.hold();
        proposer.inTurn(null, () -> proposer.inTurn(null, () -> order.add("released")));
        proposer.inTurn(null, () -> order.add("held"));
        proposer.resume(Zxid.of(6, 0));
        assertThat(order).containsExactly("held", "released");
    }

    @Test
    void anEpochBeginsWithCounterOne() {
        proposerAfter(Zxid.of(6, 0)).propose(write(1), null, false);
        assertThat(logged()).containsExactly(Zxid.of(6, 1));
    }
}
