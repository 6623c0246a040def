package io.matriarch.admin.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.port.TraceEvent.DecisionRule;
import io.matriarch.core.port.TraceEvent.VoteRule;
import io.matriarch.server.journal.JournalEntry;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.PeerState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the analysis of journals: grouping into elections, clock alignment and reasons. */
class ElectionsTest {
    private static final List<ServerId> VOTERS = List.of(new ServerId(1), new ServerId(2), new ServerId(3));

    /** Writes a journal, in milliseconds. */
    private static final class Diary {
        private final long sid;
        private final long aheadMillis;
        private final List<TimedEvent> moments = new ArrayList<>();

        Diary(long sid, long aheadMillis) {
            this.sid = sid;
            this.aheadMillis = aheadMillis;
        }

        Diary at(long millis, Record event) {
            moments.add(new TimedEvent(sid, (millis + aheadMillis) * 1000, event));
            return this;
        }

        Diary looks(long millis, long epoch, long zxid) {
            return at(millis, new TraceEvent.ElectionStarted(5, vote(epoch, zxid, sid), "start"));
        }

        Diary serves(long millis, long epoch) {
            return at(millis, new TraceEvent.PhaseEntered("broadcast", epoch));
        }

        Diary follows(long millis, long leader, DecisionRule rule) {
            return at(millis, new TraceEvent.LeaderDecided(vote(1, 7, leader), PeerState.FOLLOWING, rule, 1));
        }

        Diary leads(long millis, long epoch) {
            at(millis - 1, new TraceEvent.LeaderDecided(vote(1, 7, sid), PeerState.LEADING, DecisionRule.ALL_HEARD, 1));
            return at(millis, new TraceEvent.LeaderEstablished(epoch, new Zxid(7), 1));
        }

        Diary loses(long millis, long leader, long heardMillis) {
            at(millis, new TraceEvent.LeaderLost(new ServerId(leader), heardMillis, "reset"));
            return at(millis, new TraceEvent.RoleChanged(PeerState.FOLLOWING, PeerState.LOOKING, "reset"));
        }

        Diary starts(long millis) {
            return at(millis, new JournalEntry.Started(new ServerId(sid), new Zxid(7), 1, 1));
        }

        Journal journal() {
            JournalEntry.Roster roster = new JournalEntry.Roster(new ServerId(sid), "test", VOTERS, List.of());
            return new Journal(sid, "server" + sid, roster, moments, List.of());
        }
    }

    private static TraceEvent.Vote vote(long epoch, long zxid, long leader) {
        return new TraceEvent.Vote(epoch, new Zxid(zxid), new ServerId(leader), 5);
    }

    private static List<Election> in(Diary... diaries) {
        return Elections.in(List.of(diaries).stream().map(Diary::journal).toList());
    }

    private static Diary one() {
        return new Diary(1, 0);
    }

    private static Diary two() {
        return new Diary(2, 0);
    }

    @Test
    void serversAreGroupedByEpochDespiteClockSkew() {
        List<Election> elections = in(
                one().starts(0)
                        .looks(1, 1, 7)
                        .follows(3, 2, DecisionRule.ALL_HEARD)
                        .serves(5, 2),
                new Diary(2, 3_600_000).starts(0).looks(1, 1, 7).leads(4, 2));

        assertThat(elections).hasSize(1);
        assertThat(elections.get(0).leader()).isEqualTo(2);
        assertThat(elections.get(0).epoch()).isEqualTo(2);
    }

    @Test
    void waitOfAWinnerWithoutJournal_isUnknown() {
        Diary follower = one().starts(0)
                .looks(1, 1, 7)
                .follows(3, 2, DecisionRule.ALL_HEARD)
                .serves(5, 2);

        assertThat(new Reasons(in(follower).get(0)).waitSentence())
                .startsWith("Unknown")
                .contains("server 2");
        assertThat(new Reasons(in(follower, two().starts(0).looks(1, 1, 7).leads(4, 2))
                                .get(0))
                        .waitSentence())
                .startsWith("None");
    }

    @Test
    void skewedClocks_areAlignedByExchangedVotes() {
        List<Election> elections = in(
                one().starts(0)
                        .looks(1, 1, 7)
                        .at(1, new JournalEntry.Told(new ServerId(2), PeerState.LOOKING, vote(1, 7, 1)))
                        .at(4, new TraceEvent.VoteReceived(new ServerId(2), PeerState.LOOKING, vote(1, 7, 2)))
                        .follows(5, 2, DecisionRule.ALL_HEARD)
                        .serves(9, 2),
                new Diary(2, -5000)
                        .starts(0)
                        .looks(2, 1, 7)
                        .at(2, new JournalEntry.Told(new ServerId(1), PeerState.LOOKING, vote(1, 7, 2)))
                        .at(3, new TraceEvent.VoteReceived(new ServerId(1), PeerState.LOOKING, vote(1, 7, 1)))
                        .leads(8, 2));

        Clocks.Offset second = elections.get(0).offsets().get(2L);
        assertThat(second.aheadMicros()).isEqualTo(-5_000_000);
        assertThat(second.errorMicros()).isEqualTo(3000);
        assertThat(elections.get(0).endMicros()).isEqualTo(8000);
    }

    @Test
    void consistentClocks_areNotAdjusted() {
        List<Election> elections = in(
                one().starts(0)
                        .looks(1, 1, 7)
                        .at(1, new JournalEntry.Told(new ServerId(2), PeerState.LOOKING, vote(1, 7, 1)))
                        .at(40, new TraceEvent.VoteReceived(new ServerId(2), PeerState.LOOKING, vote(1, 7, 2)))
                        .serves(50, 2),
                two().starts(0)
                        .looks(2, 1, 7)
                        .at(2, new JournalEntry.Told(new ServerId(1), PeerState.LOOKING, vote(1, 7, 2)))
                        .at(3, new TraceEvent.VoteReceived(new ServerId(1), PeerState.LOOKING, vote(1, 7, 1)))
                        .leads(48, 2));

        assertThat(elections.get(0).offsets().get(2L)).isEqualTo(new Clocks.Offset(0, 39_000));
    }

    @Test
    void lateJoiner_isNotAParticipant() {
        Election election = in(
                        one().starts(0)
                                .looks(1, 1, 7)
                                .follows(3, 2, DecisionRule.ALL_HEARD)
                                .serves(5, 2),
                        two().starts(0).looks(1, 1, 7).leads(4, 2),
                        new Diary(3, 0)
                                .starts(900)
                                .looks(901, 1, 7)
                                .follows(902, 2, DecisionRule.LEADER_WORD)
                                .serves(905, 2))
                .get(0);

        assertThat(election.participants()).extracting(ServerEpisode::sid).containsExactly(1L, 2L);
        assertThat(election.later()).extracting(ServerEpisode::sid).containsExactly(3L);
        assertThat(ElectionText.of(election, 100))
                .contains("  Later      server 3 joined at +905.00 ms, after looking for 5.00 ms.");
    }

    @Test
    void oneLookingServerInAServingEnsemble_isNotAnElection() {
        List<Election> elections = in(
                one().starts(0)
                        .looks(1, 1, 7)
                        .follows(3, 2, DecisionRule.ALL_HEARD)
                        .serves(5, 2),
                two().starts(0).looks(1, 1, 7).leads(4, 2),
                new Diary(3, 0).starts(900).looks(901, 1, 7));

        assertThat(elections).hasSize(1);
        assertThat(ElectionText.of(elections.get(0), 100))
                .contains("  Later      server 3 started looking at +900.00 ms, and recorded no join.");
    }

    @Test
    void lookingServerWithoutPeers_isAnUnfinishedElection() {
        List<Election> elections = in(one().starts(0)
                .looks(1, 1, 7)
                .follows(3, 2, DecisionRule.ALL_HEARD)
                .serves(5, 2)
                .loses(100, 2, 20)
                .looks(100, 1, 7));

        assertThat(elections).hasSize(2);
        assertThat(elections.get(1).epoch()).isNull();
        assertThat(ElectionText.of(elections.get(1), 100))
                .contains(
                        "  Quorum     No journal shows a quorum for any vote.",
                        "  Wait       No decision was" + " reached.");
    }

    @Test
    void stoppingServer_startsNoElection() {
        List<Election> elections = in(one().starts(0)
                .looks(1, 1, 7)
                .follows(3, 2, DecisionRule.ALL_HEARD)
                .serves(5, 2)
                .loses(100, 2, 20)
                .at(100, new JournalEntry.Stopped("asked to stop")));

        assertThat(elections).hasSize(1);
    }

    @Test
    void outageStartsAtTheLeadersLastActivity() {
        Election election = in(
                        one().loses(100, 3, 30)
                                .looks(100, 1, 7)
                                .follows(103, 2, DecisionRule.ALL_HEARD)
                                .serves(109, 2),
                        two().loses(101, 3, 11).looks(101, 1, 7).leads(108, 2))
                .get(0);

        assertThat(Phase.lastSignMicros(election)).isEqualTo(90_000);
        assertThat(Phase.of(election).get(0)).isEqualTo(new Phase(Phase.NOTICING, 90_000, 100_000));
        assertThat(ElectionText.of(election, 100).get(1))
                .isEqualTo("  no leader for 8.00 ms after detection, at most 18.0 ms in total");
    }

    @Test
    void aServerThatHasBeenStartingForLongShowsNoOutage() {
        Election election = in(
                        one().starts(0)
                                .looks(1, 1, 7)
                                .follows(103, 2, DecisionRule.ALL_HEARD)
                                .serves(109, 2),
                        two().loses(101, 3, 11).looks(101, 1, 7).leads(108, 2))
                .get(0);

        assertThat(Phase.lastSignMicros(election)).isEqualTo(90_000);
        assertThat(Phase.of(election).get(0)).isEqualTo(new Phase(Phase.NOTICING, 90_000, 101_000));
    }

    @Test
    void followerThatWasCutOffEarlier_doesNotDateTheLeadersDeath() {
        Election election = in(
                        one().loses(100, 3, 30).looks(100, 1, 7).serves(660_109, 2),
                        two().loses(660_101, 3, 11).looks(660_101, 1, 7).leads(660_108, 2))
                .get(0);

        assertThat(Phase.lastSignMicros(election)).isEqualTo(660_090_000);
    }

    @Test
    void reasonForLosing_namesTheFirstDifference() {
        Election election = in(
                        one().starts(0)
                                .looks(1, 1, 5)
                                .follows(103, 2, DecisionRule.ALL_HEARD)
                                .serves(109, 2),
                        two().starts(0)
                                .looks(1, 1, 7)
                                .at(2, new TraceEvent.VoteReceived(new ServerId(3), PeerState.LOOKING, vote(0, 9, 3)))
                                .leads(108, 2))
                .get(0);

        assertThat(new Reasons(election).others())
                .containsExactly(
                        new Reasons.Other(1, "its vote (1, 0x5, 1) lacked 2 transactions that the leader had"),
                        new Reasons.Other(3, "its vote (0, 0x9, 3) had an older epoch"));
    }

    @Test
    void aBetterVoteThatWasDeferredIsExplainedByTheAgreement() {
        ServerId three = new ServerId(3);
        Election election = in(two().starts(0)
                        .looks(1, 1, 7)
                        .at(2, new TraceEvent.VoteReceived(three, PeerState.LOOKING, vote(1, 7, 3)))
                        .at(2, new TraceEvent.VoteDeferred(three, vote(1, 7, 3), new ServerId(2)))
                        .leads(8, 2))
                .get(0);

        assertThat(new Reasons(election).others().get(1).reason()).contains("(1, 0x7, 3)", "server 2", "quorum");
    }

    @Test
    void leaderThatSteppedDown_suppliesTheTrigger() {
        Election election = in(
                        one().starts(0)
                                .looks(0, 1, 7)
                                .leads(5, 2)
                                .at(
                                        50,
                                        new TraceEvent.RoleChanged(
                                                PeerState.LEADING, PeerState.LOOKING, "lost its quorum"))
                                .looks(50, 2, 7)
                                .at(
                                        60,
                                        new TraceEvent.VoteChanged(
                                                vote(2, 7, 1),
                                                vote(2, 7, 2),
                                                VoteRule.HIGHER_SERVER_ID,
                                                new ServerId(2)))
                                .serves(70, 3),
                        two().starts(0)
                                .looks(0, 1, 7)
                                .serves(6, 2)
                                .loses(52, 1, 2)
                                .looks(52, 1, 7)
                                .leads(69, 3))
                .get(1);

        assertThat(new Reasons(election).trigger())
                .containsExactly(
                        "Server 1 was the previous leader. It stepped down: lost its quorum.",
                        "Server 2 detected the loss first, at +2.00 ms: reset (last contact 2 ms earlier).");
        assertThat(Phase.lastSignMicros(election)).isEqualTo(50_000);
    }

    @Test
    void aLeaderThatIsNamedNeedsNoVotes() {
        Election election = in(
                        one().starts(0)
                                .looks(0, 1, 7)
                                .leads(5, 2)
                                .at(50, new TraceEvent.LeadHandedOver(new ServerId(2), new Zxid(9)))
                                .at(
                                        52,
                                        new TraceEvent.RoleChanged(
                                                PeerState.LEADING, PeerState.LOOKING, "handed over to server 2"))
                                .serves(60, 3),
                        two().starts(0)
                                .looks(0, 1, 7)
                                .serves(6, 2)
                                .loses(51, 1, 1)
                                .at(58, new TraceEvent.LeaderEstablished(3, new Zxid(9), 6)))
                .get(1);

        assertThat(ElectionText.of(election, 100))
                .contains(
                        "  Quorum     No election: the previous leader transferred leadership to server 2.",
                        "  Others     server 1: it was not the target of the transfer.")
                .anyMatch(line -> line.startsWith(
                        "  Trigger    Server 1 was the previous leader. It stepped down:" + " handed over"))
                .anyMatch(line -> line.endsWith("1       transferred leadership to server 2, last committed zxid 0x9"));
        assertThat(Phase.of(election)).extracting(Phase::name).containsExactly(Phase.SYNCHRONIZATION);
    }

    // --- journals that are not whole ---------------------------------------------------------------------------------

    private static final String ROSTER =
            "{\"atMicros\":1,\"kind\":\"roster\",\"sid\":1,\"version\":\"t\",\"voters\":[1],\"observers\":[]}\n";

    @Test
    void tornAndUnknownLines_areSkippedAndReported() throws IOException {
        Journal journal = Journal.read(
                ROSTER + "{\"atMicros\":2,\"kin\nnothing\n{\"atMicros\":3,\"kind\":\"ofTheFuture\"}\n"
                        + "{\"atMicros\":4,\"kind\":\"stopped\",\"reason\":\"x\",\"more\":7}\n{\"kind\":\"end\"}\n",
                "zk1:2181");

        assertThat(journal.moments()).containsExactly(new TimedEvent(1, 4, new JournalEntry.Stopped("x")));
        assertThat(journal.notes())
                .containsExactly("has 3 entries that were skipped: incomplete or from another release");
    }

    @Test
    void truncatedResponse_isReported() throws IOException {
        assertThat(Journal.read(ROSTER, "zk1:2181").notes()).containsExactly("returned a truncated journal");
    }

    @Test
    void invalidJournal_isRejectedWithItsText() {
        assertThatThrownBy(() -> Journal.read("A standalone server has no elections.\n", "zk1:2181"))
                .isInstanceOf(IOException.class)
                .hasMessage("zk1:2181 returned no election journal; its response was: A standalone server has no"
                        + " elections.");
    }

    @Test
    void clockJumpBetweenElections_doesNotBackdateTheNextOne() throws IOException {
        Journal journal = Journal.read(
                ROSTER + "{\"atMicros\":1000000,\"kind\":\"stopped\",\"reason\":\"a\"}\n"
                        + "{\"atMicros\":700000000,\"kind\":\"clockSet\",\"byMillis\":660000}\n"
                        + "{\"atMicros\":700000100,\"kind\":\"stopped\",\"reason\":\"b\"}\n",
                "zk1:2181");

        assertThat(journal.moments().get(2).micros()).isEqualTo(700_000_100);
    }

    @Test
    void clockJump_doesNotShiftLaterEvents() throws IOException {
        Journal journal = Journal.read(
                ROSTER + "{\"atMicros\":1000000,\"kind\":\"stopped\",\"reason\":\"a\"}\n"
                        + "{\"atMicros\":6000000,\"kind\":\"clockSet\",\"byMillis\":5000}\n"
                        + "{\"atMicros\":6000100,\"kind\":\"stopped\",\"reason\":\"b\"}\n{\"kind\":\"end\"}",
                "zk1:2181");

        assertThat(journal.moments().get(2).micros()).isEqualTo(1_000_100);
        assertThat(journal.notes()).containsExactly("had its clock adjusted by 5000 ms at 1970-01-01 00:00:06.000");
    }
}
