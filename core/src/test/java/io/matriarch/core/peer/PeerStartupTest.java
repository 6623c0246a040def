package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.matriarch.core.database.MemoryBudget;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.request.KeeperStatus;
import io.matriarch.core.request.ZnodeConfig;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests what a server derives from its settings and its recovered state when it starts. */
class PeerStartupTest {
    private final PeerFixture one = PeerFixture.withHistory(1, 3);
    private final PeerConfig config = one.defaultConfig(PeerFixture.INIT_LIMIT);

    @Test
    void aServerWhoseQuorumPortIsTakenNeverVotesForItself() {
        one.restartWith(config, one.disk().recovered()).step(new Event.QuorumPortChecked("taken"));
        assertThat(one.effects(Effect.SendNotification.class))
                .extracting(send -> send.notification().leader())
                .isNotEmpty()
                .doesNotContain(new ServerId(1));
    }

    @Test
    void aRestartedServerAdoptsTheRoundOfTheLeaderThatItJoins() {
        ServerId three = new ServerId(3);
        long round = 17;
        one.step(new Event.NotificationReceived(
                three, new Notification(PeerState.LEADING, three, z(1, 2), round, 2, Notification.VERSION, "")));
        one.dialed().accepts().leaderInfo(2).disconnects();
        assertThat(one.status().round()).isEqualTo(round + 1);
    }

    @Test
    void aLogBeyondAcceptedEpochStopsTheServerBeforeItVotes() {
        one.restartWith(
                config, new MemoryDisk().epochs(1, 1).log(entries(2, 1, 1)).recovered());
        assertThatIllegalStateException()
                .isThrownBy(() -> one.step(new Event.TimePassed()))
                .withMessageContainingAll("0x200000001", "acceptedEpoch");
    }

    @Test
    void aNonMemberStartsOnlyIfReconfigurationIsEnabled() {
        Configuration others = PeerFixture.configuration(3, 3);
        MemoryDisk disk = new MemoryDisk().configurations(others, others);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new PeerFixture(4, 3, disk))
                .withMessageContaining("server 4");
        assertThat(PeerFixture.reconfigurable(4, 3, disk).toldTo(1)).isNotEmpty();
    }

    @Test
    void sessionTimeoutsDefaultToZooKeepersRange() {
        assertThat(config.clients().minSessionTimeoutMillis()).isEqualTo(2 * PeerFixture.TICK);
        assertThat(config.clients().maxSessionTimeoutMillis()).isEqualTo(20 * PeerFixture.TICK);
    }

    /** An even ID would mark the result of a recovery (ZAB-20). */
    @Test
    void newEnsemblesGetDistinctOddIds() {
        assertThat(LongStream.range(0, 8).mapToObj(PeerStartupTest::idOfNewEnsemble))
                .doesNotHaveDuplicates()
                .allMatch(id -> id.value() % 2 != 0);
    }

    private static EnsembleId idOfNewEnsemble(long seed) {
        PeerFixture leader = new PeerFixture(3, 3, new MemoryDisk(), ObserverConfig.DEFAULT, seed);
        leader.leadsWith(1);
        return leader.status().integrity().ensemble();
    }

    @Test
    void keeperFlagsAreWithheldUntilTheOtherVotersAreKnown() {
        KeeperStatus keeper =
                one.with(ZnodeConfig.DEFAULT.withKeeper(true)).status().keeper();
        assertThat(keeper.flags()).isEmpty();
        assertThat(keeper.reason()).contains("server 2", "server 3");
    }

    @Test
    void aRecoveredTreeAtItsMemoryLimitIsReported() {
        one.with(new MemoryBudget(1L << 30, one.peer().tree().heapBytes()));
        assertThat(one.traced(TraceEvent.Warning.class))
                .singleElement()
                .matches(warning -> warning.text().contains("-Xmx"));
    }
}
