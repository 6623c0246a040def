package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.session.SessionRules;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.LeaseWait;
import io.matriarch.wire.client.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

/** After a restore, no session is created until the former owners of ephemeral znodes would have expired. */
class LeaseWaitTest {
    private static final int EPHEMERAL = 1;
    private static final int SHORT_MILLIS = 400;
    private static final int LONG_MILLIS = 1_000;
    private static final int GRAIN_MILLIS = 10;

    private final PeerFixture server = PeerFixture.standalone(
                    new MemoryDisk().log(entries(1, 1, 3)).epochs(1, 1))
            .withSessionGrain(GRAIN_MILLIS);

    private long owner(int timeoutMillis) {
        return server.client()
                .connects(timeoutMillis)
                .asks(1, ScriptedClient.create("/lock" + timeoutMillis, EPHEMERAL))
                .sessionId();
    }

    private void restore() {
        server.step(new Event.RestoreRequested(new DataTree()));
    }

    private static List<TraceEvent> traces(PeerFixture server) {
        return server.effects(Effect.Trace.class).stream()
                .map(Effect.Trace::event)
                .toList();
    }

    private static void assertNewSessionAfter(PeerFixture server, int millis) {
        ScriptedClient rival = server.client().connects(SHORT_MILLIS);
        server.afterMillis(millis - 1);
        assertThat(rival.sessionId()).isZero();
        assertThat(traces(server)).noneMatch(TraceEvent.DatabaseRestored.class::isInstance);
        server.afterMillis(2 * GRAIN_MILLIS);
        assertThat(rival.sessionId()).isNotZero();
    }

    @Test
    void lastsForTheLongestTimeoutOfAnOwner_andThenTheRestoreIsReported() {
        owner(SHORT_MILLIS);
        owner(LONG_MILLIS);
        server.client().connects(2 * LONG_MILLIS);
        restore();
        assertNewSessionAfter(server, LONG_MILLIS);
        assertThat(traces(server)).contains(new TraceEvent.DatabaseRestored(z(4, 0)));
    }

    @Test
    void formerSessionsAreReportedAsExpiredMeanwhile_andTheReservedOneCannotBeResumed() {
        long former = owner(LONG_MILLIS);
        restore();
        for (long session : List.of(former, LeaseWait.SESSION_ID)) {
            assertThat(server.client().resumes(session, SHORT_MILLIS).answers()).containsExactly("CLOSED");
        }
        assertNewSessionAfter(server, LONG_MILLIS);
    }

    @Test
    void isSkippedWithoutEphemeralZnodes() {
        server.client().connects(LONG_MILLIS).asks(1, ScriptedClient.create("/persistent", 0));
        restore();
        assertThat(server.client().connects(SHORT_MILLIS).sessionId()).isNotZero();
    }

    @Test
    void isSkippedOnRequest() {
        owner(LONG_MILLIS);
        server.step(new Event.RestoreRequested(new DataTree(), false));
        assertThat(server.client().connects(SHORT_MILLIS).sessionId()).isNotZero();
    }

    @Test
    void startsAgainAfterARestart() {
        owner(LONG_MILLIS);
        restore();
        assertNewSessionAfter(server.afterMillis(LONG_MILLIS / 2).crashAndRestart(), LONG_MILLIS);
    }

    @Test
    void carriesOverToASecondRestore() {
        owner(LONG_MILLIS);
        restore();
        PeerFixture restarted = server.crashAndRestart();
        assertNewSessionAfter(restarted.step(new Event.RestoreRequested(new DataTree())), LONG_MILLIS);
    }

    @Test
    void coversAnOwnerWhoseZnodeIsNotCommittedYet() {
        ScriptedClient late = server.client().connects(LONG_MILLIS);
        server.holdStorage();
        late.asks(1, ScriptedClient.create("/lock", EPHEMERAL));
        assertThat(server.peer().tree().ephemeralCount()).isZero();
        restore();
        server.stored();
        assertThat(LeaseWait.millis(server.peer().tree())).isEqualTo(LONG_MILLIS);
    }

    @Test
    void coversATimeoutThatWasRaisedOnReconnect() {
        server.client().resumes(owner(SHORT_MILLIS), LONG_MILLIS);
        restore();
        assertNewSessionAfter(server, LONG_MILLIS);
    }

    @Test
    void aTimeoutOfManyMinutesDoesNotDelayTheReportBeyondFive() {
        DataTree waiting = server.peer().tree();
        LeaseWait.begin(waiting, 3_600_000);
        restore();
        server.afterMillis(300_000);
        assertThat(traces(server)).contains(new TraceEvent.DatabaseRestored(z(4, 0)));
        assertThat(LeaseWait.isInProgress(server.peer().tree())).isTrue();
    }

    @Test
    void aFollowerHoldsLocalSessionsToo() {
        PeerFixture follower = new PeerFixture(1, 3, new SessionRules(true, true, false));
        DataTree restored = new DataTree();
        LeaseWait.begin(restored, LONG_MILLIS);
        ScriptedLeader leader = follower.hearsOf(2, 9).dialed().accepts();
        leader.leaderInfo(9).snap(z(9, 0), restored).newLeader(9).upToDate();

        ScriptedClient client = follower.client().connects(SHORT_MILLIS);
        assertThat(client.sessionId()).isZero();

        leader.proposes(Entries.closes(LeaseWait.SESSION_ID, z(9, 1))).commits(z(9, 1));
        follower.afterMillis(1);
        assertThat(client.sessionId()).isNotZero();
    }

    @Test
    void theLeaderRefusesASessionFromAFollowerThatDoesNotKnowTheWait() {
        PeerFixture leader = new PeerFixture(3, 3);
        ScriptedLearner follower = leader.leadsWith(2, 1).get(0);
        LeaseWait.begin(leader.peer().tree(), LONG_MILLIS);
        follower.forwards(0x77, 0, new Request.CreateSession(SHORT_MILLIS)).ack(z(1, 1));
        assertThat(leader.status().lastCommitted()).isEqualTo(z(1, 1));
        assertThat(leader.peer().tree().hasSession(0x77)).isFalse();
    }
}
