package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.HistoryClaim.Presence;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-21: when a voter without data takes part in an election. */
class EmptyVoterClausesTest {
    private static final EnsembleId ID = new EnsembleId(11);
    private static final Zxid OLDER = Zxid.of(2, 1);
    private static final Zxid NEWER = Zxid.of(2, 9);

    private static Presence sentTo(PeerFixture server, long sid) {
        List<Effect.SendNotification> sent = server.effects(Effect.SendNotification.class).stream()
                .filter(send -> send.to().value() == sid)
                .toList();
        return sent.get(sent.size() - 1).notification().claim().presence();
    }

    /** A server with data that has heard from the empty server. */
    private static HistoryClaim member(PeerFixture empty, Zxid last, boolean isRecipientNew) {
        long incarnation = empty.effects(Effect.SendNotification.class)
                .get(0)
                .notification()
                .claim()
                .presence()
                .incarnation();
        return new HistoryClaim(ID, false, last, null).with(new Presence(0, incarnation, isRecipientNew, true));
    }

    private static HistoryClaim empty(long incarnation, long heard) {
        return new HistoryClaim(EnsembleId.NONE, true, Zxid.ZERO, null)
                .with(new Presence(incarnation, heard, true, false));
    }

    private static List<Long> dialed(PeerFixture server) {
        return server.effects(Effect.ConnectToLeader.class).stream()
                .map(dial -> dial.leader().value())
                .toList();
    }

    private static List<Long> awaited(PeerFixture server) {
        return server.status().integrity().awaitedVoters().stream()
                .map(ServerId::value)
                .toList();
    }

    @Test
    void itDoesNotElectALeaderWhileAVoterIsMissing() {
        PeerFixture one = new PeerFixture(1, 3).refuses(3);
        one.claims(2, PeerState.LOOKING, 2, OLDER, member(one, OLDER, false)).afterMillis(10_000);

        assertThat(dialed(one)).isEmpty();
        assertThat(one.toldTo(2)).noneMatch(vote -> vote.startsWith("LOOKING (2,"));
        assertThat(awaited(one)).containsExactly(3L);
        assertThat(one.status().integrity().warnings())
                .singleElement()
                .asString()
                .contains("server 3", "initialize");
    }

    @Test
    void itDoesNotCompleteTheQuorumOfALeaderThatMayBeDeposed() {
        PeerFixture one = new PeerFixture(1, 3);
        one.claims(2, PeerState.LEADING, 2, OLDER, member(one, OLDER, false));
        assertThat(dialed(one)).isEmpty();

        one.claims(3, PeerState.FOLLOWING, 2, OLDER, member(one, OLDER, false));
        assertThat(dialed(one)).containsExactly(2L);
    }

    @Test
    void itVotesIfEveryMemberKnowsThatItIsNew() {
        PeerFixture one = new PeerFixture(1, 3).refuses(3);
        one.claims(2, PeerState.LOOKING, 2, OLDER, member(one, OLDER, true));

        assertThat(dialed(one)).containsExactly(2L);
    }

    @Test
    void aConfirmationFromBeforeItsStartDoesNotCount() {
        PeerFixture one = new PeerFixture(1, 3).refuses(3);
        HistoryClaim repeated = new HistoryClaim(ID, false, OLDER, null).with(new Presence(0, 42, true, true));
        one.claims(2, PeerState.LOOKING, 2, OLDER, repeated).afterMillis(1_000);

        assertThat(dialed(one)).isEmpty();
    }

    @Test
    void itVotesIfTheOperatorHasDeclaredItNew() {
        PeerFixture one = new PeerFixture(1, 3, new MemoryDisk().declaredNew()).refuses(3);
        one.claims(2, PeerState.LOOKING, 2, OLDER, member(one, OLDER, false));

        assertThat(dialed(one)).containsExactly(2L);
    }

    @Test
    void itStartsNoNewEnsembleAfterTheMemberWithDataHasGone() {
        PeerFixture one = new PeerFixture(1, 3);
        HistoryClaim two = member(one, OLDER, false);
        one.claims(2, PeerState.LOOKING, 2, OLDER, two).step(new Event.ElectionLinkDown(new ServerId(2)));
        one.refuses(2)
                .claims(
                        3,
                        PeerState.LOOKING,
                        3,
                        Zxid.ZERO,
                        empty(7, two.presence().heardIncarnation()));

        assertThat(dialed(one.afterMillis(1_000))).isEmpty();
        assertThat(awaited(one)).containsExactly(2L);
    }

    /** Three of five disks are gone. Server 2 and two empty servers would be a quorum. */
    @Test
    void withEveryVoterPresentItSupportsOnlyTheNewestHistory() {
        PeerFixture one = new PeerFixture(1, 5);
        HistoryClaim two = member(one, OLDER, false);
        long own = two.presence().heardIncarnation();
        one.claims(3, PeerState.LOOKING, 3, NEWER, member(one, NEWER, false))
                .claims(4, PeerState.LOOKING, 4, Zxid.ZERO, empty(7, own))
                .claims(5, PeerState.LOOKING, 5, Zxid.ZERO, empty(9, own))
                .claims(2, PeerState.LOOKING, 2, OLDER, two);
        assertThat(one.toldTo(2)).noneMatch(vote -> vote.startsWith("LOOKING (2,"));

        one.claims(3, PeerState.LOOKING, 3, NEWER, member(one, NEWER, false));
        assertThat(one.toldTo(2)).endsWith("LOOKING (3, (2,9), 2)");
    }

    /** Simulator seed 203328. */
    @Test
    void itDoesNotAdoptAVoteForItsOwnLostHistory() {
        PeerFixture one = new PeerFixture(1, 3).looks(2, 1, OLDER, 2).looks(3, 3, Zxid.ZERO, 0);

        assertThat(one.toldTo(2)).doesNotContain("LOOKING (1, (2,1), 2)");
    }

    /** Simulator seed 304377: the writes before the change needed only a quorum of the old members. */
    @Test
    void itWaitsForAVoterThatAPendingConfigurationRemoves() {
        Configuration pending =
                Configuration.of(5, List.of(PeerFixture.member(1, true), PeerFixture.member(2, true)), null);
        MemoryDisk disk = new MemoryDisk().configurations(PeerFixture.configuration(3, 3), pending);
        PeerFixture one = PeerFixture.reconfigurable(1, 3, disk);
        one.claims(2, PeerState.LOOKING, 2, OLDER, member(one, OLDER, false));

        assertThat(awaited(one)).containsExactly(3L);
    }

    /** Simulator seed 61000746: the others are a quorum of the old members, but a pending configuration leaves only one of them. */
    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
    void itVotesForAQuorumThatNeedsItOnceItHasHeardAllVoters(boolean isNeeded, boolean hasHeardAll, boolean votes) {
        PeerFixture one = new PeerFixture(1, 5);
        HistoryClaim plain = member(one, OLDER, false);
        HistoryClaim claim = plain.with(new Presence(0, plain.presence().heardIncarnation(), false, true, isNeeded));
        for (int round = 0; round < 2; round++) {
            for (long voter = hasHeardAll ? 2 : 3; voter <= 5; voter++) {
                one.claims(voter, PeerState.LOOKING, 5, OLDER, claim);
            }
        }

        assertThat(one.toldTo(5).contains("LOOKING (5, (2,1), 2)")).isEqualTo(votes);
    }

    /** Before it lost its configuration files too, it may have replaced server 2 by a server 4, and committed writes with that one. */
    @Test
    void itDoesNotAddItsVoteToThatOfZooKeeperServersThatAreAQuorum() {
        PeerFixture one = PeerFixture.reconfigurable(1, 3, new MemoryDisk());

        one.looks(2, 3, OLDER, 2).looks(3, 3, OLDER, 2).afterMillis(10_000);

        assertThat(one.toldTo(3)).isNotEmpty().doesNotContain("LOOKING (3, (2,1), 2)");
    }

    @Test
    void aServerReportsWhichVotersItsPendingConfigurationCannotDoWithout() {
        Configuration pending =
                Configuration.of(5, List.of(PeerFixture.member(1, true), PeerFixture.member(3, true)), null);
        PeerFixture three = PeerFixture.reconfigurable(
                3, 3, new MemoryDisk().epochs(1, 1).configurations(PeerFixture.configuration(3, 3), pending));

        assertThat(sentTo(three, 1).isRecipientNeeded()).isTrue();
        assertThat(sentTo(three, 2).isRecipientNeeded()).isFalse();
    }

    @Test
    void aDamagedVoterIsWaitedForBecauseItMayBeRepaired() {
        PeerFixture one = new PeerFixture(1, 3);
        one.claims(2, PeerState.LOOKING, 2, OLDER, member(one, OLDER, false))
                .claims(3, PeerState.LOOKING, 3, Zxid.NONE, member(one, Zxid.NONE, false));

        assertThat(awaited(one)).containsExactly(3L);
    }

    @Test
    void itWaitsInAnEnsembleOfZooKeeperServersToo() {
        PeerFixture one = new PeerFixture(1, 3).refuses(3).looks(2, 2, OLDER, 2).afterMillis(1_000);

        assertThat(dialed(one)).isEmpty();
    }

    @Test
    void itJoinsTheDataOfAStandaloneZooKeeperServer() {
        PeerFixture one = new PeerFixture(1, 3).refuses(3).looks(2, 2, Zxid.of(0, 7), 0);

        assertThat(dialed(one)).containsExactly(2L);
    }

    /** The looking ZooKeeper server does not repeat its vote in response to a vote for nobody. */
    @Test
    void itRemembersTheVoteOfAZooKeeperServerUntilTheLastVoterArrives() {
        PeerFixture one = new PeerFixture(1, 3).looks(2, 2, OLDER, 2).looks(3, 3, Zxid.ZERO, 0);

        assertThat(one.toldTo(3)).contains("LOOKING (2, (2,1), 2)");
    }

    @Test
    void aFounderConfirmsAVoterUntilItHasJoined() {
        PeerFixture three = new PeerFixture(3, 3).refuses(1).votesForUs(2);
        three.learner(2).ofOurs().followerInfo(0).ackEpoch(0, Zxid.ZERO).ackNewLeader();
        assertThat(three.status().isServing()).isTrue();

        three.claims(1, PeerState.LOOKING, 1, Zxid.ZERO, empty(7, 0));
        assertThat(sentTo(three, 1)).isEqualTo(new Presence(0, 7, true, false));

        three.claims(1, PeerState.LOOKING, 1, Zxid.ZERO, empty(9, 0));
        assertThat(sentTo(three, 1)).isEqualTo(new Presence(0, 9, true, false));

        three.learner(1).ofOursThatIsEmpty().synchronizes(0, 0, Zxid.ZERO);
        three.claims(1, PeerState.LOOKING, 1, Zxid.ZERO, empty(11, 0));
        assertThat(sentTo(three, 1)).isEqualTo(new Presence(0, 11, false, false));
    }

    @Test
    void aServerWithUnrecordedDataConfirmsNobody() {
        PeerFixture three = withData();

        assertThat(sentTo(three, 1).isRecipientNew()).isFalse();
    }

    private static PeerFixture withData() {
        return new PeerFixture(3, 3, new MemoryDisk().log(List.of(entry(1, 1))).epochs(1, 1));
    }

    @Test
    void aLeaderCountsAnEmptyZooKeeperServerOnlyWhenEveryVoterHasReported() {
        PeerFixture three = withData().elected();
        ScriptedLearner one = three.learner(1).followerInfo(0).ackEpoch(0, Zxid.ZERO);
        assertThat(one.got()).noneMatch(packet -> packet.startsWith("NEWLEADER"));
        assertThat(three.status().integrity().uncountedSentence()).startsWith("server 1 has no data");

        three.learner(2).followerInfo(0).ackEpoch(0, Zxid.ZERO);
        assertThat(three.status().integrity().uncountedVoters()).isEmpty();
        assertThat(one.got()).anyMatch(packet -> packet.startsWith("NEWLEADER"));
    }

    @Test
    void aLeaderWithOnlyAnEmptyFollowerStepsDownForANewerHistory() {
        PeerFixture three = withData().elected();
        three.learner(1).followerInfo(0).ackEpoch(0, Zxid.ZERO);
        three.learner(2).followerInfo(1).ackEpoch(1, Zxid.of(1, 5));

        assertThat(three.status().role()).isEqualTo(PeerState.LOOKING);
    }

    private static PeerFixture emptyIn(Configuration members) {
        return new PeerFixture(1, members.participants().size(), new MemoryDisk().configurations(members, members));
    }

    @Test
    void itWaitsForNobodyOnceEveryQuorumHasAVoterWithKnownData() {
        PeerFixture one = new PeerFixture(1, 5);
        HistoryClaim claim = member(one, OLDER, false);
        one.claims(2, PeerState.LOOKING, 2, OLDER, claim).claims(3, PeerState.LOOKING, 3, OLDER, claim);
        assertThat(awaited(one)).containsExactly(4L, 5L);

        assertThat(awaited(one.claims(4, PeerState.LOOKING, 4, OLDER, claim))).isEmpty();
    }

    /** Such a voter has completed no quorum and cannot be elected. */
    @Test
    void aVoterWithoutWeightIsNotAwaitedAndItsNewerHistoryDoesNotBlockTheElection() {
        PeerFixture one =
                emptyIn(Configuration.parse(PeerFixture.configuration(4, 4).text() + "\ngroup.1=1:2:3:4\nweight.4=0"));
        assertThat(awaited(one.looks(2, 2, OLDER, 2))).containsExactly(3L);

        one.looks(4, 4, NEWER, 2).looks(3, 3, Zxid.ZERO, 0).looks(2, 2, OLDER, 2);
        assertThat(one.toldTo(3)).endsWith("LOOKING (2, (2,1), 2)");
    }

    @Test
    void itStopsWaitingWhenTheVoterThatAPendingConfigurationRemovesResponds() {
        MemoryDisk disk = new MemoryDisk()
                .configurations(
                        PeerFixture.configuration(3, 3),
                        PeerFixture.configuration(2, 2).withVersion(5));
        PeerFixture one = PeerFixture.reconfigurable(1, 3, disk).looks(2, 2, OLDER, 2);

        assertThat(awaited(one.looks(3, 3, OLDER, 2))).isEmpty();
    }

    /** The empty server 1, which has kept the files of a reconfiguration that adds one server. */
    private static PeerFixture emptyWhileAddingTo(int members) {
        Configuration pending =
                PeerFixture.configuration(members + 1, members + 1).withVersion(NEWER.value());
        return PeerFixture.reconfigurable(
                1, members, new MemoryDisk().configurations(PeerFixture.configuration(members, members), pending));
    }

    /** Simulator seed 251914796. The added server cannot be elected. */
    @ParameterizedTest
    @CsvSource({"2, 2, 2, true", "2, 2, 3, true", "4, 3, 2, true", "4, 3, 3, false"})
    void aServerThatIsBeingAddedBlocksOnlyIfAnAbsentVoterMayHaveLedItsEpoch(
            int members, int running, int epochOfAdded, boolean votes) {
        PeerFixture one = emptyWhileAddingTo(members).looks(members + 1L, Long.MIN_VALUE, NEWER, epochOfAdded);
        for (long voter = 2; voter <= running; voter++) {
            one.looks(voter, 2, OLDER, 2);
        }

        assertThat(one.toldTo(2).contains("LOOKING (2, (2,1), 2)")).isEqualTo(votes);
    }

    @Test
    void theHistoryOfAServerThatIsBeingAddedCountsIfAQuorumIsEmpty() {
        PeerFixture one = emptyWhileAddingTo(3).looks(4, Long.MIN_VALUE, NEWER, 2);

        one.looks(3, 3, Zxid.ZERO, 0).looks(2, 2, OLDER, 2);

        assertThat(one.toldTo(2)).isNotEmpty().doesNotContain("LOOKING (2, (2,1), 2)");
    }

    @Test
    void anObserverWithDataDoesNotPutItInDoubt() {
        PeerFixture one = emptyIn(PeerFixture.configuration(3, 4));

        one.claims(4, PeerState.LOOKING, 4, OLDER, member(one, OLDER, false));

        assertThat(one.status().integrity().isEmptyMember()).isFalse();
    }

    /** Both can become voters later. */
    @ParameterizedTest
    @ValueSource(longs = {4, 5})
    void incarnationsAreRepeatedToObserversAndUnlistedServers(long sender) {
        PeerFixture one = emptyIn(PeerFixture.configuration(3, 4));

        one.claims(sender, PeerState.LOOKING, sender, Zxid.ZERO, empty(7, 0));

        assertThat(sentTo(one, sender).heardIncarnation()).isEqualTo(7);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOlderReleaseThatCannotVotePutsItInDoubtUnlessItIsBlank(boolean isBlank) {
        PeerFixture one = new PeerFixture(1, 3);

        one.claims(2, PeerState.LOOKING, 2, Zxid.NONE, new HistoryClaim(ID, isBlank, Zxid.NONE, null));

        assertThat(one.status().integrity().isEmptyMember()).isEqualTo(!isBlank);
    }

    @Test
    void aFounderDoesNotConfirmAVoterThatRanZooKeeperBefore() {
        PeerFixture three = new PeerFixture(3, 3);
        three.leadsWith(2);
        three.learner(1).synchronizes(0, 0, Zxid.ZERO);

        three.claims(1, PeerState.LOOKING, 1, Zxid.ZERO, empty(7, 0));

        assertThat(sentTo(three, 1).isRecipientNew()).isFalse();
    }

    /** A leader that started empty, with all of its members as followers. */
    private static PeerFixture founder(int members) {
        PeerFixture leader = PeerFixture.reconfigurable(members, members, new MemoryDisk());
        if (members > 1) {
            leader.leadsWith(LongStream.range(1, members).toArray());
        }
        assertThat(leader.afterMillis(1).status().isServing()).isTrue();
        return leader;
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "1, 3", "2, 3", "3, 5"})
    void unlistedServersThatHaveNeverJoinedAreConfirmed(int before, int after) {
        PeerFixture leader = founder(before);
        for (long sid = before + 1L; sid <= after; sid++) {
            leader.claims(sid, PeerState.LOOKING, sid, Zxid.ZERO, empty(100 + sid, 0));
        }

        for (long sid = before + 1L; sid <= after; sid++) {
            assertThat(sentTo(leader, sid).heardIncarnation()).isEqualTo(100 + sid);
            assertThat(sentTo(leader, sid).isRecipientNew()).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 2, true", "1, 3, true", "2, 3, false", "3, 5, false"})
    void anAddedServerJoinsTheRunningMembers(int before, int after, boolean isConfirmed) {
        PeerFixture added = new PeerFixture(after, after);
        HistoryClaim claim = member(added, OLDER, isConfirmed);
        for (long sid = 1; sid <= before; sid++) {
            added.claims(sid, sid == 1 ? PeerState.LEADING : PeerState.FOLLOWING, 1, OLDER, claim);
        }

        assertThat(dialed(added)).containsExactly(1L);
    }
}
