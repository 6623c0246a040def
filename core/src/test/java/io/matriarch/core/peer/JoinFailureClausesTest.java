package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how long a voter tries to join the elected server (ELECTION-F14), and how it records a failure (ELECTION-3.3). */
class JoinFailureClausesTest {
    private static final int FAILOVER_MILLIS = HeartbeatConfig.DEFAULT.maxMillis();
    private static final int STANDARD_MILLIS = 2_000;
    private static final Zxid LAST = z(1, 2);
    private static final HistoryClaim MATRIARCH = new HistoryClaim(EnsembleId.NONE, false, LAST, null);

    private final PeerFixture one = PeerFixture.withHistory(1, 3).with(HeartbeatConfig.DEFAULT);

    /** Server 2 wins while server 3 is down. A null claim makes it a ZooKeeper server. */
    private ScriptedLeader electTwo(HistoryClaim claim) {
        return one.refuses(3).claims(2, PeerState.LOOKING, 2, z(2, 1), claim).dialed();
    }

    private void assertGivesUpAfter(int millis, ScriptedLeader silent) {
        silent.accepts();
        one.afterMillis(millis - 1);
        assertThat(silent.got()).doesNotContain("CLOSED");
        one.afterMillis(1);
        assertThat(silent.got()).endsWith("CLOSED");
    }

    private void refuseConnectionsFor(int millis) {
        for (int passed = 0; passed < millis; passed += 20) {
            one.dialed().disconnects();
            one.afterMillis(20);
        }
    }

    @Test
    void aFormerFollowerGivesUpEarlyOnAMatriarchServer() {
        one.follows(3, 2).disconnects();
        assertGivesUpAfter(FAILOVER_MILLIS, electTwo(MATRIARCH));
    }

    @Test
    void aFormerLeaderGivesUpEarlyOnAMatriarchServer() {
        one.leadsWith(2).get(0).disconnects();
        one.afterMillis(2 * PeerFixture.TICK);
        assertGivesUpAfter(FAILOVER_MILLIS, electTwo(MATRIARCH));
    }

    @Test
    void aZooKeeperServerGetsTheStandardTimeout() {
        one.follows(3, 2).disconnects();
        assertGivesUpAfter(STANDARD_MILLIS, electTwo(null));
    }

    @Test
    void refusedConnectionsExtendTheNextTimeout() {
        one.follows(3, 2).disconnects();
        electTwo(MATRIARCH);
        refuseConnectionsFor(FAILOVER_MILLIS);
        assertGivesUpAfter(STANDARD_MILLIS, electTwo(MATRIARCH));
    }

    @Test
    void eachFailureIsReportedWithItsCause_andJoiningResetsTheCount() {
        one.hearsOf(3, 2).dialed().accepts();
        one.afterMillis(STANDARD_MILLIS).hearsOf(3, 2);
        refuseConnectionsFor(STANDARD_MILLIS);
        one.hearsOf(3, 2).dialed().accepts().leaderInfo(2).disconnects();
        one.hearsOf(3, 2).afterMillis(STANDARD_MILLIS);

        List<TraceEvent.LeaderUnreachable> reports = one.traced(TraceEvent.LeaderUnreachable.class);
        assertThat(reports).extracting(TraceEvent.LeaderUnreachable::failures).containsExactly(1, 2, 1);
        assertThat(reports.get(0).problem()).contains("accepts connections");
        assertThat(reports.get(1).problem()).contains("reset");
    }
}
