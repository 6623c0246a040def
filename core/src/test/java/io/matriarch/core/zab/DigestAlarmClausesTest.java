package io.matriarch.core.zab;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.database.DatabaseLoader;
import io.matriarch.core.peer.MemoryDisk;
import io.matriarch.core.peer.PeerFixture;
import io.matriarch.core.peer.ScriptedLeader;
import io.matriarch.core.peer.ScriptedLearner;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.port.StoredState;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.tree.DataTree;
import io.matriarch.core.tree.TreeListener;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-6.2 and DISK-R17: what follows when the tree is not the one that a transaction's digest tells of. */
class DigestAlarmClausesTest {
    private static final long WRONG = 42;

    /** The notification with which server 1 polls the voters. It counts in no election. */
    private static final String NO_VOTE = "LOOKING (1, -1, -1)";

    private static final String OWN_VOTE = "LOOKING (1, (2,1), 2)";

    private static LogEntry withDigest(LogEntry entry, long digest) {
        Txn txn = Txn.decode(entry.payload());
        TxnDigest claimed = new TxnDigest(TxnDigest.VERSION, digest);
        return new LogEntry(entry.zxid(), new Txn(txn.header(), txn.body(), claimed).encode());
    }

    private static MemoryDisk oneAndTwo() {
        return new MemoryDisk().epochs(1, 1).log(entries(1, 1, 2));
    }

    private static PeerFixture follower() {
        return new PeerFixture(1, 3, oneAndTwo());
    }

    private static List<TraceEvent.DigestMismatch> alarms(PeerFixture server) {
        return server.effects(Effect.Trace.class).stream()
                .map(Effect.Trace::event)
                .filter(TraceEvent.DigestMismatch.class::isInstance)
                .map(TraceEvent.DigestMismatch.class::cast)
                .toList();
    }

    private static ScriptedLeader leaderSaysWrong(PeerFixture follower) {
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfoOfOurs(2);
        leader.diff(z(1, 2)).newLeader(2).upToDate();
        follower.forget();
        return leader.sendsCommitted(List.of(withDigest(entry(2, 1), WRONG)));
    }

    @Test
    void aRightDigestIsNoAlarm() {
        PeerFixture follower = follower();
        ScriptedLeader leader = follower.follows(3, 2);
        leader.sendsCommitted(List.of(rightFirstOfEpochTwo()));
        assertThat(follower.status().digestMismatches()).isZero();
        assertThat(alarms(follower)).isEmpty();
        assertThat(follower.status().isServing()).isTrue();
    }

    @Test
    void aLearnerThatAQuorumDisagreesWithKeepsACopyAndTakesASnapshot() {
        PeerFixture follower = follower();
        assertThat(leaderSaysWrong(follower).got()).endsWith("CLOSED");
        assertThat(alarms(follower)).extracting(TraceEvent.DigestMismatch::zxid).containsExactly(z(2, 1));
        assertThat(follower.status().digestMismatches()).isEqualTo(1);
        assertThat(follower.status().role()).isEqualTo(PeerState.LOOKING);
        assertThat(follower.toldTo(2)).as("a vote that counts nowhere").endsWith("LOOKING (1, -1, -1)");
        follower.forget().says(2, PeerState.FOLLOWING, 3, Zxid.ZERO, 2).says(3, PeerState.LEADING, 3, Zxid.ZERO, 2);
        ScriptedLeader again = follower.dialed().accepts().leaderInfo(2);
        assertThat(again.got()).endsWith("ACKEPOCH -1 of -1");
        again.snap(z(2, 1), MemoryDisk.tree(entries(1, 1, 3))).newLeader(2).upToDate();
        assertThat(follower.status().isServing()).isTrue();
        assertThat(follower.effects(Effect.InstallSnapshot.class))
                .singleElement()
                .matches(Effect.InstallSnapshot::isConflicting);
    }

    @Test
    void aServerWhoseDigestsDifferAgainAfterTheSnapshotStopsServingAndRetriesLater() {
        PeerFixture follower = follower();
        leaderSaysWrong(follower);
        othersKeepTheirLeader(follower);
        ScriptedLeader again = follower.dialed().accepts().leaderInfoOfOurs(2);
        again.snap(z(2, 1), MemoryDisk.tree(entries(1, 1, 3))).newLeader(2).upToDate();

        again.sendsCommitted(List.of(withDigest(entry(2, 2), WRONG)));
        othersKeepTheirLeader(follower);

        assertThat(follower.status().isServing()).isFalse();
        assertThat(follower.effects(Effect.ConnectToLeader.class)).isEmpty();
        othersKeepTheirLeader(follower.afterMillis(10_500));
        assertThat(follower.dialed().accepts().leaderInfoOfOurs(2).got()).endsWith("ACKEPOCH -1 of -1");
    }

    private static void othersKeepTheirLeader(PeerFixture follower) {
        follower.forget().says(2, PeerState.FOLLOWING, 3, Zxid.ZERO, 2).says(3, PeerState.LEADING, 3, Zxid.ZERO, 2);
    }

    private static List<String> warnings(PeerFixture server) {
        return server.effects(Effect.Trace.class).stream()
                .map(Effect.Trace::event)
                .filter(TraceEvent.Warning.class::isInstance)
                .map(TraceEvent::sentence)
                .toList();
    }

    @Test
    void aZooKeeperLeadersDigestsAreCountedAndLoggedOnce() {
        PeerFixture follower = follower();

        follower.follows(3, 2).sendsCommitted(List.of(withDigest(entry(2, 1), WRONG), withDigest(entry(2, 2), WRONG)));

        assertThat(follower.status().isServing()).isTrue();
        assertThat(follower.status().digestMismatches()).isEqualTo(2);
        assertThat(warnings(follower)).singleElement().asString().contains("0x200000001", "ensemble verify");
    }

    /** Sends wrong digests one second apart, so that the follower polls the voters. */
    private static void keepsDiffering(PeerFixture follower, ScriptedLeader leader, int first, int last) {
        for (int counter = first; counter <= last; counter++) {
            leader.sendsCommitted(List.of(withDigest(entry(2, counter), WRONG)));
            idles(follower, leader, 1);
        }
    }

    private static void idles(PeerFixture follower, ScriptedLeader leader, int seconds) {
        for (int pings = 0; pings < 10 * seconds; pings++) {
            follower.afterMillis(100);
            leader.pings(0);
        }
    }

    @Test
    void aDifferingTreeIsNotReplacedWhileTheLeaderMayStillCountAnAck() {
        PeerFixture follower = follower();
        ScriptedLeader leader = follower.follows(3, 2);
        keepsDiffering(follower, leader, 1, 3);
        leader.proposes(withDigest(entry(2, 4), WRONG));

        othersKeepTheirLeader(follower);
        assertThat(follower.status().isServing()).isTrue();

        leader.commits(z(2, 4));
        idles(follower, leader, 1);
        assertThat(follower.toldTo(2)).contains(NO_VOTE);
        othersKeepTheirLeader(follower);
        assertThat(follower.status().isServing()).isFalse();
    }

    @Test
    void aTreeThatKeepsDifferingFromAZooKeeperLeadersIsReplacedOncePerEpoch() {
        PeerFixture follower = follower();
        keepsDiffering(follower, follower.follows(3, 2), 1, 3);
        assertThat(follower.toldTo(2)).endsWith("LOOKING (1, -1, -1)");

        othersKeepTheirLeader(follower);
        assertThat(follower.status().isServing()).isFalse();
        othersKeepTheirLeader(follower);
        ScriptedLeader again = follower.dialed().accepts().leaderInfo(2);
        again.snap(z(2, 3), MemoryDisk.tree(entries(1, 1, 3))).newLeader(2).upToDate();
        assertThat(follower.effects(Effect.InstallSnapshot.class))
                .singleElement()
                .matches(Effect.InstallSnapshot::isConflicting);

        keepsDiffering(follower, again, 4, 8);
        othersKeepTheirLeader(follower);
        assertThat(follower.status().isServing()).isTrue();
    }

    @Test
    void aTreeIsNotReplacedWhileAVoterIsMissingOrInDoubtItself() {
        PeerFixture follower = follower();
        keepsDiffering(follower, follower.follows(3, 2), 1, 3);

        follower.says(3, PeerState.LEADING, 3, Zxid.ZERO, 2);
        follower.claims(2, PeerState.FOLLOWING, 3, Zxid.ZERO, verified(Zxid.NONE));
        follower.claims(2, PeerState.LOOKING, 2, z(2, 3), verified(z(2, 3)));
        follower.says(3, PeerState.LEADING, 3, Zxid.ZERO, 2);
        assertThat(follower.status().isServing()).isTrue();

        follower.claims(2, PeerState.FOLLOWING, 3, Zxid.ZERO, verified(z(2, 3)));
        assertThat(follower.status().isServing()).isFalse();
    }

    @Test
    void oneMismatchReplacesATreeOnlyIfTheDigestMatchesOnAnotherServer() {
        PeerFixture follower = follower();
        keepsDiffering(follower, follower.follows(3, 2), 1, 1);

        othersKeepTheirLeader(follower);
        assertThat(follower.status().isServing()).isTrue();

        follower.claims(2, PeerState.FOLLOWING, 3, Zxid.ZERO, verified(z(2, 1)));
        assertThat(follower.status().isServing()).isFalse();
    }

    @Test
    void aDigestOfAnEarlierLeaderIsAHint_andTheCurrentLeadersIsProof() {
        PeerFixture follower = follower();
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfoOfOurs(2);

        leader.diff(z(1, 3))
                .sendsCommitted(List.of(withDigest(entry(1, 3), WRONG)))
                .newLeader(2)
                .upToDate();
        assertThat(follower.status().isServing()).isTrue();

        leader.sendsCommitted(List.of(withDigest(entry(2, 1), WRONG)));
        assertThat(follower.peer().status().integrity().disputedZxid()).isEqualTo(z(2, 1));
    }

    @Test
    void aDisputeThatOnlyALaggingVoterHearsIsAdjourned() {
        PeerFixture follower = follower();
        leaderSaysWrong(follower);

        follower.claims(2, PeerState.LOOKING, 2, z(1, 2), verified(z(1, 2))).afterMillis(1_000);
        assertThat(follower.toldTo(2)).endsWith("LOOKING (1, -1, -1)");

        follower.afterMillis(1_500);
        assertThat(follower.toldTo(2)).endsWith("LOOKING (1, (2,1), 2)");
    }

    @Test
    void twoVotersThatKnowThatTheirTreesDifferWaitForTheThird() {
        PeerFixture follower = follower();
        leaderSaysWrong(follower);

        follower.forget()
                .claims(3, PeerState.LOOKING, 3, z(2, 1), verified(z(2, 1)))
                .afterMillis(30_000);

        assertThat(follower.toldTo(3)).containsOnly("LOOKING (1, -1, -1)");
        assertThat(warnings(follower)).anyMatch(text -> text.contains("Start the missing voters"));
    }

    @Test
    void anOutvotedLeaderStepsDownAndItsVoteDoesNotCount() {
        PeerFixture leader = new PeerFixture(3, 3, oneAndTwo());
        ScriptedLearner two = leader.leadsWith(2).get(0);
        leader.client().connects(1000);
        two.ack(z(2, 1));

        leader.claims(1, PeerState.LOOKING, 1, Zxid.NONE, disputing(7, false));
        assertThat(leader.status().isServing())
                .as("one follower is not a quorum")
                .isTrue();

        leader.claims(1, PeerState.LOOKING, 1, z(2, 1), disputing(7, true));
        assertThat(leader.status().role()).isEqualTo(PeerState.LOOKING);
        assertThat(leader.toldTo(2)).endsWith("LOOKING (3, -1, -1)");
    }

    @Test
    void appendsCarryTheLastTransactionWhoseDigestMatched() {
        PeerFixture follower = follower();

        follower.follows(3, 2)
                .sendsCommitted(List.of(rightFirstOfEpochTwo(), withDigest(entry(2, 2), WRONG), entry(2, 3)));

        assertThat(follower.effects(Effect.Append.class))
                .extracting(Effect.Append::verified)
                .containsExactly(Zxid.NONE, z(2, 1), z(2, 1));
    }

    @Test
    void onlyALeaderWithoutPeersRecordsThatItsOwnDigestMatched() {
        PeerFixture leader = new PeerFixture(3, 3, oneAndTwo());
        ScriptedLearner two = leader.leadsWith(2).get(0);
        leader.client().connects(1000);
        two.ack(z(2, 1));
        leader.client().connects(1000);
        assertThat(leader.effects(Effect.Append.class))
                .extracting(Effect.Append::verified)
                .containsExactly(Zxid.NONE, Zxid.NONE);

        PeerFixture alone = PeerFixture.standalone(oneAndTwo());
        alone.client().connects(1000);
        alone.client().connects(1000);
        assertThat(alone.effects(Effect.Append.class))
                .extracting(Effect.Append::verified)
                .containsExactly(Zxid.NONE, z(2, 1));
    }

    private static LogEntry rightFirstOfEpochTwo() {
        DataTree expected = MemoryDisk.tree(entries(1, 1, 2));
        expected.apply(Txn.decode(entry(2, 1).payload()), TreeListener.NONE);
        return withDigest(entry(2, 1), expected.digest());
    }

    private static HistoryClaim verified(Zxid zxid) {
        return new HistoryClaim(EnsembleId.NONE, false, zxid, null);
    }

    private static HistoryClaim disputing(long digest, boolean isUpheld) {
        return new HistoryClaim(
                EnsembleId.NONE, false, Zxid.NONE, new HistoryClaim.Dispute(z(2, 1), digest, 2, isUpheld));
    }

    @Test
    void aTreeThatSharesNoZnodeWithTheLeadersSnapshotIsKept() {
        PeerFixture follower = follower();

        follower.turnsTo(3)
                .accepts()
                .leaderInfo(2)
                .snap(z(2, 0), new DataTree())
                .newLeader(2);

        assertThat(follower.effects(Effect.InstallSnapshot.class))
                .singleElement()
                .matches(Effect.InstallSnapshot::isConflicting);
    }

    @Test
    void theLeaderAloneCannotReplaceAFollowersTree() {
        PeerFixture follower = follower();
        leaderSaysWrong(follower);

        follower.forget().claims(3, PeerState.LEADING, 3, z(1, 2), verified(z(2, 1)));
        follower.claims(2, PeerState.FOLLOWING, 3, z(1, 2), verified(z(1, 2))).afterMillis(30_000);

        assertThat(follower.effects(Effect.ConnectToLeader.class))
                .as("server 2 has not applied the transaction")
                .isEmpty();
        assertThat(follower.peer().status().integrity().disputedZxid()).isEqualTo(z(2, 1));
    }

    @Test
    void followersThatAgreeKeepTheirTreeAndElectAnotherLeader() {
        PeerFixture follower = follower();
        leaderSaysWrong(follower);
        long digest = follower.peer().tree().digest();

        follower.forget().claims(2, PeerState.LOOKING, 2, Zxid.NONE, disputing(digest, false));
        follower.claims(3, PeerState.LOOKING, 3, z(2, 1), verified(z(2, 1)));
        assertThat(follower.toldTo(2)).as("the old leader has the higher ID").containsOnly("LOOKING (1, (2,1), 2)");

        follower.elected().learner(2).ofOurs().synchronizes(2, 2, z(2, 1));
        assertThat(follower.status().isServing()).isTrue();
        assertThat(follower.effects(Effect.InstallSnapshot.class)).isEmpty();
        assertThat(follower.effects(Effect.FinishSnapshot.class))
                .as("a restart does not replay the wrong digest")
                .hasSize(1);
    }

    @Test
    void followersWithDifferentTreesAreNoQuorum() {
        PeerFixture follower = follower();
        leaderSaysWrong(follower);

        follower.claims(2, PeerState.LOOKING, 2, Zxid.NONE, disputing(7, false));

        assertThat(follower.peer().status().integrity().disputedZxid()).isEqualTo(z(2, 1));
    }

    @Test
    void theServerWhoseDigestWasRejectedStopsVoting() {
        PeerFixture former = new PeerFixture(3, 3, oneAndTwo().epochs(2, 2).log(List.of(rightFirstOfEpochTwo())));

        former.forget().claims(2, PeerState.LOOKING, 2, z(2, 1), disputing(7, true));

        assertThat(former.toldTo(1)).endsWith("LOOKING (3, -1, -1)");
    }

    @Test
    void replayRejectsAMismatchAtTheRecordThatThisServerHadVerified() {
        DatabaseLoader loader = new DatabaseLoader();
        loader.verifiedAt(z(1, 2));
        loader.snapshotStarted(Zxid.ZERO);

        loader.logEntry(withDigest(entry(1, 1), WRONG));

        assertThatThrownBy(() -> loader.logEntry(withDigest(entry(1, 2), WRONG)))
                .isInstanceOf(MalformedException.class)
                .hasMessageContainingAll("digest", "0x100000001");
    }

    @Test
    void replayCountsAnyOtherMismatch() {
        DatabaseLoader loader = new DatabaseLoader();
        loader.verifiedAt(Zxid.NONE);
        loader.snapshotStarted(Zxid.ZERO);

        loader.logEntry(withDigest(entry(1, 1), WRONG));
        loader.finished(new StoredState(1, 1, true, EnsembleId.NONE, null));

        assertThat(loader.recovered().tree().digestMismatches()).isEqualTo(1);
    }

    @Test
    void aLeaderWhoseTreeIsNotWhatItProposedResignsAndDoesNotVote() {
        PeerFixture leader = new PeerFixture(3, 3, oneAndTwo());
        ScriptedLearner two = leader.leadsWith(2).get(0);
        leader.client().connects(1000);
        leader.peer().tree().apply(Txn.decode(entry(1, 9).payload()), TreeListener.NONE);

        two.ack(z(2, 1));

        assertThat(alarms(leader)).hasSize(1);
        assertThat(leader.status().role()).isEqualTo(PeerState.LOOKING);
        assertThat(leader.toldTo(2)).endsWith("LOOKING (3, -1, -1)");
    }

    @Test
    void r17_whatASnapshotOfApachesMayHoldAlreadyIsNotCompared() {
        PeerFixture follower = follower();
        ScriptedLeader leader = follower.turnsTo(3).accepts().leaderInfo(2);
        leader.snap(z(2, 1), MemoryDisk.tree(entries(1, 1, 3)));
        leader.sendsCommitted(List.of(withDigest(entry(2, 2), WRONG)))
                .newLeader(2)
                .upToDate();
        assertThat(follower.status().digestMismatches()).isZero();
        leader.sendsCommitted(List.of(withDigest(entry(2, 3), WRONG)));
        assertThat(follower.status().digestMismatches()).isEqualTo(1);
    }

    private static PeerFixture inDispute(int voters) {
        PeerFixture follower = new PeerFixture(1, voters, oneAndTwo());
        leaderSaysWrong(follower);
        return follower;
    }

    private static PeerFixture adjourned() {
        return inDispute(3)
                .claims(2, PeerState.LOOKING, 2, z(1, 2), verified(z(1, 2)))
                .afterMillis(2_000);
    }

    @Test
    void onlyATrustedTreeWithoutAMismatchIsClaimedAsVerified() {
        assertThat(List.of(
                        follower(),
                        inDispute(3),
                        new PeerFixture(1, 3, oneAndTwo().distrusted())))
                .map(server -> server.effects(Effect.SendNotification.class)
                        .get(0)
                        .notification()
                        .claim()
                        .verified())
                .containsExactly(z(1, 2), Zxid.NONE, Zxid.NONE);
    }

    @Test
    void anOpenDisputePollsRepeatedlyAndWarnsOnlyIfItLasts() {
        PeerFixture follower = inDispute(3).forget().afterMillis(3_000);
        assertThat(follower.toldTo(2)).hasSizeGreaterThan(2).containsOnly(NO_VOTE);
        assertThat(warnings(follower)).isEmpty();

        assertThat(warnings(follower.afterMillis(30_000))).hasSize(1);
    }

    @Test
    void lookingZooKeeperServersDoNotCountForTheLeadersTree() {
        PeerFixture follower = inDispute(3).looks(2, 3, z(2, 1), 2).looks(3, 3, z(2, 1), 2);

        assertThat(follower.status().integrity().disputedZxid()).isEqualTo(z(2, 1));
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
    void oneOfFiveVotersDecidesADisputeOnlyIfAQuorumHasUpheldTheSameTree(
            boolean isSame, boolean isUpheld, boolean decides) {
        PeerFixture follower = inDispute(5);
        long digest = isSame ? follower.peer().tree().digest() : 7;

        follower.claims(2, PeerState.LOOKING, 2, Zxid.NONE, disputing(digest, isUpheld));

        assertThat(follower.toldTo(4)).endsWith(decides ? OWN_VOTE : NO_VOTE);
    }

    @ParameterizedTest
    @CsvSource({"LOOKING, 3, true", "LEADING, 2, true", "FOLLOWING, 3, false"})
    void aDisputeIsNotAdjournedWhileTheLaggingVoterFollowsTheDisputedLeader(
            PeerState state, long leader, boolean isAdjourned) {
        PeerFixture follower = inDispute(3).claims(2, state, leader, z(1, 2), verified(z(1, 2)));

        assertThat(follower.afterMillis(1_999).toldTo(2)).containsOnly(NO_VOTE);
        assertThat(follower.afterMillis(1).toldTo(2)).endsWith(isAdjourned ? OWN_VOTE : NO_VOTE);
    }

    @Test
    void aDisputeIsNotAdjournedForAVoterWithAThirdTree() {
        PeerFixture follower = inDispute(3).claims(2, PeerState.LOOKING, 2, Zxid.NONE, disputing(7, false));

        assertThat(follower.afterMillis(5_000).toldTo(2)).containsOnly(NO_VOTE);
    }

    @Test
    void anAdjournedDisputeIsReportedUntilItIsUpheldAndTheElectionThenContinues() {
        PeerFixture follower = adjourned();
        long round = follower.status().round();
        assertThat(follower.status().integrity().disputedZxid()).isEqualTo(z(2, 1));
        assertThat(warnings(follower)).singleElement().asString().contains("0x200000001");

        follower.forget()
                .claims(
                        2,
                        PeerState.LOOKING,
                        2,
                        Zxid.NONE,
                        disputing(follower.peer().tree().digest(), false));

        assertThat(follower.status().integrity().disputedZxid()).isNull();
        assertThat(follower.status().round()).isEqualTo(round);
        assertThat(warnings(follower)).singleElement().asString().contains("keeps its tree");
    }

    @Test
    void aServerThatLosesAnAdjournedDisputeWithdrawsItsVote() {
        PeerFixture follower = adjourned();

        othersKeepTheirLeader(follower);

        assertThat(follower.toldTo(2)).endsWith(NO_VOTE);
        assertThat(warnings(follower)).singleElement().asString().contains("quorum disagrees", "snapshot");
    }

    @Test
    void responsesToPollsDoNotPostponeTheSecondSnapshotOfAnEpoch() {
        PeerFixture follower = inDispute(3);
        othersKeepTheirLeader(follower);
        ScriptedLeader again = follower.dialed().accepts().leaderInfoOfOurs(2);
        again.snap(z(2, 1), MemoryDisk.tree(entries(1, 1, 3))).newLeader(2).upToDate();
        again.sendsCommitted(List.of(withDigest(entry(2, 2), WRONG)));

        for (int second = 0; second < 10; second++) {
            othersKeepTheirLeader(follower);
            assertThat(follower.status().integrity().disputedZxid()).isEqualTo(z(2, 2));
            follower.afterMillis(1_000);
        }

        assertThat(follower.status().integrity().disputedZxid()).isNull();
    }

    @Test
    void timeAloneDoesNotMakeAMismatchLasting_butTwoMoreDoAndAreFollowedByAPoll() {
        PeerFixture follower = follower();
        ScriptedLeader leader = follower.follows(3, 2);
        keepsDiffering(follower, leader, 1, 1);
        idles(follower, leader, 20);
        othersKeepTheirLeader(follower);
        assertThat(follower.status().isServing()).isTrue();

        keepsDiffering(follower, leader, 2, 3);

        assertThat(follower.effects(Effect.SendNotification.class))
                .map(poll -> poll.to().value())
                .containsExactly(2L, 3L);
    }

    /** Two followers in doubt would otherwise keep triggering each other's polls. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJoiningVoterResetsThePollBackoffButAPollingVoterDoesNot(boolean isJoining) {
        PeerFixture follower = follower();
        ScriptedLeader leader = follower.follows(3, 2);
        keepsDiffering(follower, leader, 1, 1);
        idles(follower, leader, 20);

        follower.forget().claims(2, PeerState.LOOKING, 2, isJoining ? z(1, 2) : Zxid.NONE, verified(Zxid.NONE));
        idles(follower, leader, 1);

        assertThat(follower.toldTo(3).contains(NO_VOTE)).isEqualTo(isJoining);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aConfirmationOfTheLeaderExpiresWithTheNextPollOrWhenAVoterIsLooking(boolean isPolled) {
        PeerFixture follower = follower();
        ScriptedLeader leader = follower.follows(3, 2);
        keepsDiffering(follower, leader, 1, 3);
        follower.says(3, PeerState.LEADING, 3, Zxid.ZERO, 2);
        if (isPolled) {
            idles(follower, leader, 5);
        } else {
            follower.looks(2, 2, z(2, 3), 2);
        }

        follower.forget().says(2, PeerState.FOLLOWING, 3, Zxid.ZERO, 2);
        assertThat(follower.status().isServing()).isTrue();

        follower.says(3, PeerState.LEADING, 3, Zxid.ZERO, 2);
        assertThat(follower.status().isServing()).isFalse();
        assertThat(warnings(follower)).singleElement().asString().contains("keeps differing", "snapshot");
    }

    /** Simulator seed 76005177. Server 2 may have this server's tree, and has only matched its own digests since. */
    @ParameterizedTest
    @CsvSource({"LOOKING, 2, false", "LEADING, 2, false", "FOLLOWING, 3, true"})
    void aMatchInALaterEpochCountsOnlyUnderTheDisputedLeader(PeerState state, long leader, boolean isLost) {
        PeerFixture follower = adjourned().claims(3, PeerState.LOOKING, 3, z(2, 1), verified(z(2, 1)));

        follower.claims(2, state, leader, z(3, 1), verified(z(3, 1)));

        assertThat(warnings(follower))
                .filteredOn(text -> text.contains("quorum disagrees"))
                .hasSize(isLost ? 1 : 0);
    }

    /** Simulator seed 76007223. */
    @Test
    void anIgnoredVoteStillShowsThatItsSenderNoLongerLeads() {
        PeerFixture follower = adjourned().claims(2, PeerState.LEADING, 2, z(3, 0), verified(z(1, 2)));
        ScriptedLeader two = follower.dialed().accepts();

        follower.claims(2, PeerState.LOOKING, 3, z(3, 0), verified(z(1, 2)));

        assertThat(two.got()).endsWith("CLOSED");
    }

    /** Simulator seed 78000608. The leader's tree changed after it had computed the digest. */
    @Test
    void aLeaderThatDisputesItsOwnDigestWithTheSameTreeCanBeElected() {
        PeerFixture follower = inDispute(3);
        HistoryClaim same = disputing(follower.peer().tree().digest(), true);
        follower.claims(3, PeerState.LOOKING, 3, Zxid.NONE, same);

        follower.claims(3, PeerState.LOOKING, 3, z(2, 1), same);

        assertThat(follower.toldTo(3)).endsWith("LOOKING (3, (2,1), 2)");
    }
}
