package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.zab.learner.LeaderTimeout;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import org.junit.jupiter.api.Test;

/** A follower's side of short heartbeats ({@link LeaderTimeout}). */
class LeaderTimeoutClausesTest {
    private static final int TIMEOUT = 100;

    private final PeerFixture follower = new PeerFixture(1, 3).with(new HeartbeatConfig(TIMEOUT, TIMEOUT));

    /** We follow server 3, whose last heartbeat, the first, came now. */
    private ScriptedLeader led() {
        ScriptedLeader leader = follower.turnsTo(3).accepts();
        leader.leaderInfoOfOurs(1)
                .diff(follower.status().lastLogged())
                .newLeader(1)
                .upToDate();
        follower.forget();
        return leader.beats(1, TIMEOUT);
    }

    private boolean isFollowing() {
        return follower.status().role() == PeerState.FOLLOWING;
    }

    private void writes(ScriptedLeader leader) {
        leader.proposes(entry(1, 1));
    }

    @Test
    void weAskForThemIfWeKnowThem() {
        int always = Capabilities.EMPTY | Capabilities.SHARES_SECRET;
        assertThat(capabilitiesAsked(follower)).isEqualTo(191 | Capabilities.KEEPS_ALIVE | always);
        assertThat(capabilitiesAsked(new PeerFixture(1, 3))).isEqualTo(183 | always);
    }

    private static int capabilitiesAsked(PeerFixture server) {
        server.turnsTo(3).accepts();
        return server.effects(Effect.SendPacket.class).stream()
                .filter(send -> send.packet().type() == PacketType.FOLLOWERINFO)
                .mapToInt(send -> LearnerInfo.decode(send.packet().data()).capabilities())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aHeartbeatIsAnsweredWhenWhatCameBeforeItIsOnDisk() {
        ScriptedLeader leader = led();
        assertThat(leader.got()).containsExactly("PING -1");
        follower.forget().holdStorage();
        writes(leader);
        leader.beats(2, TIMEOUT).beats(3, TIMEOUT);
        assertThat(leader.got()).isEmpty();
        follower.stored();
        assertThat(leader.got())
                .as("the newest answers for all")
                .containsOnlyOnce("PING -3")
                .doesNotContain("PING -2");
    }

    @Test
    void aCompletedFsyncReleasesTheHeartbeatResponseButNoAck() {
        ScriptedLeader leader = led();
        follower.forget().holdStorage();
        writes(leader);
        leader.beats(2, TIMEOUT);
        follower.step(new Event.DiskProgressed());
        assertThat(leader.got()).containsExactly("PING -2");
    }

    @Test
    void aLeaderWithoutHeartbeatsForItsWholeBoundIsLost() {
        led();
        follower.afterMillis(TIMEOUT - 1);
        assertThat(isFollowing()).isTrue();
        follower.afterMillis(1);
        assertThat(isFollowing()).isFalse();
        assertThat(follower.effects(Effect.Trace.class))
                .extracting(Effect.Trace::event)
                .anyMatch(event -> event instanceof TraceEvent.RoleChanged changed
                        && changed.reason().contains("no heartbeat from the leader for 100 ms"));
    }

    /** A leader with a hanging disk goes on proposing, and pings as ever. */
    @Test
    void nothingElseThatALeaderSaysStandsForAHeartbeat() {
        ScriptedLeader leader = led();
        follower.afterMillis(TIMEOUT - 1);
        writes(leader);
        leader.pings(7);
        follower.afterMillis(1);
        assertThat(isFollowing()).isFalse();
    }

    @Test
    void eachHeartbeatBringsItsOwnBound() {
        ScriptedLeader leader = led();
        follower.afterMillis(TIMEOUT - 1);
        leader.beats(2, 3 * TIMEOUT);
        follower.afterMillis(3 * TIMEOUT - 1);
        assertThat(isFollowing()).isTrue();
        follower.afterMillis(1);
        assertThat(isFollowing()).isFalse();
    }

    @Test
    void withoutHeartbeatsSyncLimitCountsAsEver() {
        ScriptedLeader leader = follower.turnsTo(3).accepts();
        leader.leaderInfoOfOurs(1)
                .diff(follower.status().lastLogged())
                .newLeader(1)
                .upToDate();
        follower.afterMillis(PeerFixture.TICK * PeerFixture.SYNC_LIMIT - 1);
        assertThat(isFollowing()).isTrue();
        follower.afterMillis(1);
        assertThat(isFollowing()).isFalse();
    }

    // --- stalls of our own -------------------------------------------------------------------------------------------

    /** What came meanwhile has not been read yet. */
    @Test
    void whoWasAwayItselfLooksFirstWhetherAHeartbeatCame() {
        ScriptedLeader leader = led();
        follower.isAwayFor(2 * TIMEOUT);
        assertThat(isFollowing()).isTrue();
        leader.beats(2, TIMEOUT);
        follower.afterMillis(TIMEOUT - 1);
        assertThat(isFollowing()).isTrue();
        follower.isAwayFor(TIMEOUT).afterMillis(TIMEOUT / 4 - 1);
        assertThat(isFollowing()).isTrue();
        follower.afterMillis(1);
        assertThat(isFollowing()).as("but not for long").isFalse();
    }

    /** It could not do better than the leader, and one disk may serve both. */
    @Test
    void whoseOwnDiskHangsWaitsForIt() {
        ScriptedLeader leader = led();
        follower.holdStorage();
        writes(leader);
        follower.afterMillis(3 * TIMEOUT);
        assertThat(isFollowing()).isTrue();
        follower.stored();
        assertThat(isFollowing()).isFalse();
    }

    @Test
    void whoseOwnDiskAnswersAfterAnotherHeartbeatStays() {
        ScriptedLeader leader = led();
        follower.holdStorage();
        writes(leader);
        follower.afterMillis(2 * TIMEOUT);
        leader.beats(2, TIMEOUT);
        follower.stored();
        assertThat(isFollowing()).isTrue();
    }

    // --- whether the leader's machine is there (ZAB-R29) -------------------------------------------------------------

    private static final int LONG = 5_000;
    private static final int ANSWER = 200;
    private static final int PAUSE = 500;

    private int questions() {
        int questions = follower.effects(Effect.ProbeHost.class).size();
        follower.forget();
        return questions;
    }

    /** Sends no heartbeat, but what keeps {@code syncLimit} from running out. */
    private void isQuietFor(ScriptedLeader leader, int millis) {
        for (int left = millis; left > 0; left -= TIMEOUT) {
            leader.pings(7);
            follower.afterMillis(Math.min(left, TIMEOUT));
        }
    }

    @Test
    void aMachineThatDoesNotAnswerTwiceIsGone() {
        ScriptedLeader leader = led().beats(2, LONG, TIMEOUT);
        follower.forget().afterMillis(TIMEOUT - 1);
        assertThat(questions()).isZero();
        follower.afterMillis(1);
        assertThat(questions()).isEqualTo(1);
        isQuietFor(leader, ANSWER);
        assertThat(questions()).isEqualTo(1);
        isQuietFor(leader, ANSWER - 1);
        assertThat(isFollowing()).isTrue();
        follower.afterMillis(1);
        assertThat(isFollowing()).isFalse();
    }

    @Test
    void aLeaderWhoseMachineAnswersIsWaitedForAndItsMachineIsAskedAgain() {
        ScriptedLeader leader = led().beats(2, LONG, TIMEOUT);
        follower.forget().afterMillis(TIMEOUT);
        for (int silent = TIMEOUT; silent + PAUSE < LONG; silent += PAUSE) {
            assertThat(questions()).isEqualTo(1);
            isQuietFor(leader.machineAnswers(false), PAUSE);
        }
        assertThat(isFollowing()).isTrue();
        isQuietFor(leader.machineAnswers(false), PAUSE);
        assertThat(isFollowing()).as("but not for ever").isFalse();
    }

    @Test
    void aLeaderWhoseProcessIsGoneIsLostAtOnce() {
        ScriptedLeader leader = led().beats(2, LONG, TIMEOUT);
        leader.machineAnswers(true);
        assertThat(isFollowing()).as("nobody asked").isTrue();
        follower.afterMillis(TIMEOUT);
        leader.machineAnswers(true);
        assertThat(isFollowing()).isFalse();
    }

    @Test
    void nobodyAsksOnAMachineAtRestOrAnApacheServer() {
        led();
        follower.afterMillis(TIMEOUT);
        assertThat(isFollowing()).isFalse();
        assertThat(questions()).isZero();
        ScriptedLeader apache = follower.turnsTo(3).accepts();
        apache.leaderInfo(2).diff(follower.status().lastLogged()).newLeader(2).upToDate();
        follower.afterMillis(PeerFixture.TICK * PeerFixture.SYNC_LIMIT - 1);
        assertThat(isFollowing()).isTrue();
        assertThat(questions()).isZero();
    }

    // --- a machine with too much to do -------------------------------------------------------------------------------

    /** Timers ring every 50 ms; some come late by so much, and heartbeats as ever. */
    private void isLate(ScriptedLeader leader, int lateMillis, int times) {
        for (int i = 0; i < times; i++) {
            follower.isAwayFor(50 + lateMillis);
            leader.beats(2 + i, TIMEOUT);
        }
    }

    /** The leader's heartbeats may wait for a processor as often as our timers do. */
    @Test
    void whoseOwnTimersComeLateWaitsLongerForTheLeader() {
        isLate(led(), 25, 4);
        follower.afterMillis(TIMEOUT + 10 * 25 - 1);
        assertThat(isFollowing()).isTrue();
        follower.afterMillis(1);
        assertThat(isFollowing()).as("but not for ever").isFalse();
    }

    /** It has allowed for the same lateness, where one machine carries both. */
    @Test
    void whoseLeaderAsksForMorePatienceAddsNoneToIt() {
        ScriptedLeader leader = led();
        isLate(leader, 25, 4);
        leader.beats(6, 390);
        follower.afterMillis(389);
        assertThat(isFollowing()).isTrue();
        follower.afterMillis(1);
        assertThat(isFollowing()).isFalse();
    }

    @Test
    void whoseTimersAreLateNowAndThenWaitsNoLonger() {
        isLate(led(), 25, 3);
        follower.afterMillis(TIMEOUT);
        assertThat(isFollowing()).isFalse();
    }

    /** It says nothing of what comes. */
    @Test
    void whoWasPausedOnceWaitsNoLongerAfterwards() {
        isLate(led(), 300, 1);
        follower.afterMillis(TIMEOUT - 1);
        assertThat(isFollowing()).isTrue();
        follower.afterMillis(1);
        assertThat(isFollowing()).isFalse();
    }
}
