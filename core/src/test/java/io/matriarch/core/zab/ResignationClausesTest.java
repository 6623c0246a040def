package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.z;
import static io.matriarch.core.peer.PeerFixture.TICK;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.leader.PreferredLeader;
import io.matriarch.core.zab.role.ResignationDelay;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import org.junit.jupiter.api.Test;

/** A leader that is configured not to lead, and cannot transfer its leadership, steps down for an election (ELECTION-3.13). */
class ResignationClausesTest {
    private static final int STABLE = PreferredLeader.STABLE_TICKS;

    private final PeerFixture leader =
            new PeerFixture(3, 3).with(new Standing(0, false)).elected();

    private static ScriptedLearner joins(ScriptedLearner learner) {
        return learner.synchronizes(0, 0, Zxid.ZERO);
    }

    private static void pass(PeerFixture server, int ticks, ScriptedLearner... learners) {
        for (int tick = 0; tick < ticks && !hasResigned(server); tick++) {
            server.afterMillis(TICK);
            for (ScriptedLearner learner : learners) {
                learner.echoesLast();
            }
        }
    }

    private static boolean hasResigned(PeerFixture server) {
        return server.effects(Effect.Trace.class).stream()
                .anyMatch(trace -> trace.event() instanceof TraceEvent.RoleChanged change
                        && change.reason().contains("matriarch.leader.stands"));
    }

    @Test
    void itStepsDownWhenZooKeeperServersHaveBeenAQuorumForTenTicks() {
        ScriptedLearner one = joins(leader.learner(1));
        pass(leader, 3 * STABLE, one);
        ScriptedLearner two = joins(leader.learner(2));

        pass(leader, STABLE - 1, one, two);
        assertThat(hasResigned(leader)).isFalse();

        pass(leader, 2, one, two);
        assertThat(hasResigned(leader)).isTrue();
    }

    @Test
    void anOrdinaryLeaderStays() {
        PeerFixture ordinary = new PeerFixture(3, 3).elected();

        pass(ordinary, 2 * STABLE, joins(ordinary.learner(1)), joins(ordinary.learner(2)));

        assertThat(hasResigned(ordinary)).isFalse();
    }

    @Test
    void aFollowerThatMustNotLeadEitherDoesNotCount() {
        pass(
                leader,
                2 * STABLE,
                joins(leader.learner(1)),
                joins(leader.learner(2).ofOursThatTransfers(0, false)));

        assertThat(hasResigned(leader)).isFalse();
    }

    @Test
    void itProposesNothingMore_andWaitsUntilTheOthersHaveItsWholeHistory() {
        ScriptedLearner one = joins(leader.learner(1));
        ScriptedLearner two = joins(leader.learner(2));
        pass(leader, STABLE - 1, one, two);
        leader.afterMillis(TICK - 1);
        one.forwards(1, 0, new Request.CreateSession(1000)).ack(z(1, 1));
        leader.afterMillis(1);

        assertThat(one.forwards(2, 0, new Request.CreateSession(1000)).got()).doesNotContain("PROPOSAL (1,2)");
        assertThat(hasResigned(leader)).isFalse();

        two.ack(z(1, 1));
        assertThat(hasResigned(leader)).isTrue();
    }

    @Test
    void itResumesIfTheOthersDoNotCatchUp() {
        ScriptedLearner one = joins(leader.learner(1));
        ScriptedLearner two = joins(leader.learner(2));
        pass(leader, STABLE - 1, one, two);
        leader.afterMillis(TICK - 1);
        one.forwards(1, 0, new Request.CreateSession(1000)).ack(z(1, 1));
        leader.afterMillis(1);
        one.forwards(2, 0, new Request.CreateSession(1000));

        pass(leader, 3, one, two);

        assertThat(one.got()).contains("PROPOSAL (1,2)");
        assertThat(hasResigned(leader)).isFalse();
    }

    @Test
    void theDelayDoublesUntilAnotherServerHasLed() {
        ResignationDelay delay = new ResignationDelay(true);
        delay.resigned();
        delay.resigned();
        assertThat(delay.factor()).hasValue(4);

        delay.followed();
        assertThat(delay.factor()).hasValue(1);
        assertThat(new ResignationDelay(false).factor()).isEmpty();
    }
}
