package io.matriarch.core.zab;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.wire.Zxid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ZAB-R30: two servers with one id. */
class NamesakeClausesTest {
    private final PeerFixture leader = new PeerFixture(3, 3);

    /** Server 1 follows, and server 2; both have just been heard. */
    private ScriptedLearner led() {
        leader.elected();
        ScriptedLearner one = leader.learner(1).synchronizes(0, 0, Zxid.ZERO);
        leader.learner(2).synchronizes(0, 0, Zxid.ZERO);
        return one;
    }

    private boolean isClosed(ScriptedLearner learner) {
        return leader.effects(Effect.CloseLink.class).stream()
                .anyMatch(close -> close.link().equals(learner.link()));
    }

    @Test
    void whoComesSecondIsNotAnsweredWhileTheFirstSpeaks() {
        ScriptedLearner first = led();
        ScriptedLearner second = leader.learner(1).followerInfo(1);
        for (int i = 0; i < 20; i++) {
            leader.afterMillis(PeerFixture.TICK / 2);
            first.echoesLast();
        }
        assertThat(second.got()).isEmpty();
        assertThat(isClosed(first)).isFalse();
    }

    @Test
    void whoComesAgainIsAnsweredAtOnceWhenItsFormerLinkEnds() {
        ScriptedLearner first = led();
        ScriptedLearner again = leader.learner(1).followerInfo(1);
        first.disconnects();
        assertThat(again.got()).anyMatch(word -> word.startsWith("LEADERINFO"));
    }

    @Test
    void whoComesAgainAfterSilenceIsAnsweredAtOnce() {
        ScriptedLearner first = led();
        leader.afterMillis(PeerFixture.TICK);
        ScriptedLearner again = leader.learner(1).followerInfo(1);
        assertThat(again.got()).anyMatch(word -> word.startsWith("LEADERINFO"));
        assertThat(isClosed(first)).isTrue();
    }

    @Test
    void whoWaitsIsAnsweredWhenTheFirstFallsSilent() {
        ScriptedLearner first = led();
        ScriptedLearner again = leader.learner(1).followerInfo(1);
        assertThat(again.got()).isEmpty();
        leader.afterMillis(3 * PeerFixture.TICK / 2);
        assertThat(again.got()).anyMatch(word -> word.startsWith("LEADERINFO"));
        assertThat(isClosed(first)).isTrue();
    }

    @Test
    void whoWaitedInVainIsNamed() {
        ScriptedLearner first = led();
        ScriptedLearner second = leader.learner(1).followerInfo(1);
        leader.afterMillis(PeerFixture.TICK / 2);
        first.echoesLast();
        second.disconnects();
        assertThat(leader.effects(Effect.Trace.class))
                .extracting(trace -> trace.event().sentence())
                .filteredOn(text -> text.startsWith("two servers call themselves server 1, one at "))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"true, 199, false", "true, 200, true", "false, 99, false", "false, 100, true"})
    void theFirstCountsAsSilentAfterItsHeartbeatTimeoutOrElseAfterATick(
            boolean hasHeartbeats, int silentMillis, boolean isReplaced) {
        leader.with(new HeartbeatConfig(100, 200)).elected();
        ScriptedLearner first = hasHeartbeats ? leader.learner(1).ofOursWithHeartbeats() : leader.learner(1);
        first.synchronizes(0, 0, Zxid.ZERO);
        leader.learner(2).synchronizes(0, 0, Zxid.ZERO);
        leader.isUnawareFor(silentMillis).learner(1).followerInfo(1);
        assertThat(isClosed(first)).isEqualTo(isReplaced);
    }
}
