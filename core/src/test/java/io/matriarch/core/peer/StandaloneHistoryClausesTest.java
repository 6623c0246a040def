package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.LogEntry;
import io.matriarch.core.tree.DataTree;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.HistoryClaim.Presence;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.txn.SetDataTxn;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ZAB-20: protection of a standalone history, and replacement of an unused history. */
class StandaloneHistoryClausesTest {
    private static final EnsembleId FORMER = new EnsembleId(11);
    private static final EnsembleId OTHER = new EnsembleId(13);
    private static final Zxid SHARED = Zxid.of(1, 1);

    private static MemoryDisk standalone(int writes) {
        return new MemoryDisk()
                .log(List.of(entry(1, 1), entry(1, 2)).subList(0, writes))
                .epochs(1, 1)
                .marked(new StandaloneMark(1, Zxid.ZERO, Kind.STANDALONE));
    }

    /** A member of ensemble FORMER that wrote one transaction standalone, in epoch 2. */
    private static PeerFixture formerMember() {
        return formerMember(Kind.STANDALONE);
    }

    private static PeerFixture formerMember(Kind kind) {
        MemoryDisk disk = new MemoryDisk()
                .log(List.of(entry(1, 1), entry(2, 1)))
                .epochs(2, 2)
                .ofEnsemble(FORMER)
                .marked(new StandaloneMark(2, SHARED, kind));
        return new PeerFixture(1, 3, disk);
    }

    private static EnsembleId idOf(PeerFixture server) {
        return server.status().integrity().ensemble();
    }

    private static HistoryClaim other(boolean hasZnodes) {
        return new HistoryClaim(OTHER, false, SHARED, null).with(new Presence(0, 0, false, hasZnodes));
    }

    @Test
    void aStandaloneServerStoresTheMarkBeforeItsEpochAndKeepsTheSharedZxid() {
        MemoryDisk disk = new MemoryDisk().log(List.of(entry(1, 1))).epochs(1, 1);
        PeerFixture server = PeerFixture.standalone(disk);

        assertThat(server.effects(Effect.StorageEffect.class))
                .map(effect -> effect.getClass().getSimpleName())
                .containsSubsequence("StoreStandaloneMark", "StoreCurrentEpoch");
        disk.log(List.of(entry(2, 1)));
        server.crashAndRestart();
        assertThat(disk.mark()).isEqualTo(new StandaloneMark(3, SHARED, Kind.STANDALONE));
    }

    @Test
    void exactCopiesGetTheSameIdAndOtherHistoriesAnother() {
        EnsembleId id = idOf(new PeerFixture(1, 3, standalone(1)));

        assertThat(id.isKnown()).isTrue();
        assertThat(idOf(new PeerFixture(2, 3, standalone(1)))).isEqualTo(id);
        assertThat(idOf(new PeerFixture(2, 3, standalone(2)))).isNotEqualTo(id);
    }

    private static EnsembleId forkOf(EnsembleId former, List<LogEntry> log) {
        return idOf(new PeerFixture(1, 3, standalone(0).log(log).ofEnsemble(former)));
    }

    @Test
    void theIdIsOddAndDependsOnlyOnTheContent() {
        assertThat(forkOf(EnsembleId.NONE, entries(1, 1, 3))).isEqualTo(forkOf(FORMER, entries(1, 1, 3)));
        assertThat(IntStream.rangeClosed(1, 20).mapToObj(count -> forkOf(EnsembleId.NONE, entries(1, 1, count))))
                .doesNotHaveDuplicates()
                .allMatch(id -> (id.value() & 1) == 1);
    }

    @Test
    void theIdCoversTheSessionsTheZnodesAndTheLastZxid() {
        Stream<List<LogEntry>> logs = Stream.of(
                List.of(Entries.opens(7, 1_000, z(1, 1))),
                List.of(Entries.opens(9, 1_000, z(1, 1))),
                List.of(entry(1, 1)),
                List.of(Entries.closes(7, z(1, 1))),
                List.of(Entries.opens(7, 1_000, z(1, 1)), Entries.closes(7, z(1, 2))));

        assertThat(logs.map(log -> forkOf(FORMER, log))).doesNotHaveDuplicates();
    }

    @Test
    void theIdKeepsTheRecoveryEpoch() {
        EnsembleId former = EnsembleId.ofRecovery(1, 42);

        assertThat(forkOf(former, entries(1, 1, 3))).isNotEqualTo(former).matches(id -> id.recoveryEpoch() == 1);
    }

    @Test
    void anEnsembleOfOneTakesARelatedIdAndLosesTheMarkToItsFirstFollower() {
        MemoryDisk disk =
                new MemoryDisk().log(List.of(entry(1, 1))).epochs(1, 1).ofEnsemble(FORMER);
        PeerFixture alone = new PeerFixture(1, 1, disk);
        assertThat(disk.mark()).isEqualTo(new StandaloneMark(2, SHARED, Kind.ONLY_MEMBER));

        alone.learner(2).ofOurs().followerInfo(0).ackEpoch(0, Zxid.ZERO).ackNewLeader();
        assertThat(disk.mark()).isEqualTo(StandaloneMark.NONE);
        assertThat(idOf(alone)).isNotEqualTo(FORMER).matches(FORMER::isRelatedTo);
    }

    @Test
    void aFormerMemberLeadsPeersThatHaveOnlyTheSharedPart() {
        PeerFixture one = formerMember().refuses(3);
        HistoryClaim prefix = Claims.to(one, Provenance.unrecorded(FORMER), SHARED);
        one.claims(2, PeerState.LOOKING, 2, SHARED, prefix);
        assertThat(one.status().integrity().foreignPeers()).isEmpty();

        one.claims(2, PeerState.LOOKING, 1, z(2, 1), prefix).afterMillis(500);

        assertThat(one.learner(2).withoutEnsembleId().synchronizes(1, 1, SHARED).got())
                .contains("piece", "UPTODATE");
    }

    /** The peer already votes for this server, so only its claim shows that it has another transaction 0x200000001. */
    @ParameterizedTest
    @EnumSource(names = {"STANDALONE", "ONLY_MEMBER"})
    void aFormerMemberSeparatesFromPeersThatHaveContinued(Kind kind) {
        Zxid own = Zxid.of(2, 1);
        PeerFixture one =
                formerMember(kind).claims(2, PeerState.LOOKING, 1, own, new HistoryClaim(FORMER, false, own, null));

        assertThat(one.afterMillis(1_000).status().role()).isEqualTo(PeerState.LOOKING);
        assertThat(one.status().integrity().foreignPeers()).containsValue(FORMER);
    }

    /** Their epoch would win the election, and their leader would truncate the standalone writes. */
    @ParameterizedTest
    @ValueSource(longs = {2, 3})
    void aFormerMemberSeparatesFromIdlePeersOnlyIfTheirEpochIsHigher(long peerEpoch) {
        PeerFixture one = formerMember().looks(2, 2, SHARED, peerEpoch).afterMillis(1_000);

        assertThat(one.effects(Effect.ConnectToLeader.class)).isEmpty();
        assertThat(one.status().integrity().foreignPeers()).hasSize(peerEpoch == 2 ? 0 : 1);
    }

    @Test
    void aStandaloneHistoryDoesNotVoteForAnEmptyZooKeeperServerWithAHigherEpoch() {
        PeerFixture one = new PeerFixture(1, 3, standalone(1)).looks(2, 2, Zxid.ZERO, 3);

        assertThat(one.afterMillis(1_000).effects(Effect.ConnectToLeader.class)).isEmpty();
    }

    @Test
    void anEnsembleOfOneStaysRelatedToItsIdWhenNewServersJoin() {
        PeerFixture one = formerMember(Kind.ONLY_MEMBER)
                .looks(2, 2, Zxid.ZERO, 0)
                .claims(3, PeerState.LEADING, 3, SHARED, other(false));

        assertThat(idOf(one)).matches(FORMER::isRelatedTo);
        assertThat(one.effects(Effect.ConnectToLeader.class)).isEmpty();
    }

    @Test
    void anEnsembleThatHasAlwaysHadOneMemberSharesNothing() {
        PeerFixture alone = new PeerFixture(1, 1);
        alone.disk().log(List.of(entry(1, 1)));

        assertThat(alone.crashAndRestart().disk().mark()).isEqualTo(new StandaloneMark(2, Zxid.NONE, Kind.ONLY_MEMBER));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, true", "2, false"})
    void dataOfAnOlderReleaseIsNotStandaloneIfAMemberOpenedASession(long server, boolean isStandalone) {
        long session = server << 56 | 7;
        LogEntry opens = Entries.opens(session, 1_000, Zxid.of(1, 2));
        MemoryDisk inLog = standalone(1).log(List.of(opens, Entries.closes(session, Zxid.of(1, 3))));
        MemoryDisk inSnapshot = new MemoryDisk().snapshot(opens.zxid(), List.of(entry(1, 1), opens));

        assertThat(isTreatedAsStandalone(inLog)).isEqualTo(isStandalone);
        assertThat(isTreatedAsStandalone(inSnapshot)).isEqualTo(isStandalone);
    }

    @Test
    void dataOfAnOlderReleaseIsStandaloneIfItsSnapshotListsOneServer() {
        Bytes member = Bytes.utf8(PeerFixture.configuration(1, 1).text());
        LogEntry lists = entry(0, 0, Zxid.of(1, 2), OpCode.SET_DATA, new SetDataTxn(DataTree.CONFIG, member, 1));

        assertThat(isTreatedAsStandalone(new MemoryDisk().snapshot(lists.zxid(), List.of(entry(1, 1), lists))))
                .isTrue();
    }

    @Test
    void dataOfAnOlderReleaseIsNotStandaloneIfItsSnapshotListsMembers() {
        Bytes members = Bytes.utf8(PeerFixture.configuration(3, 3).text());
        LogEntry lists = entry(0, 0, Zxid.of(1, 2), OpCode.SET_DATA, new SetDataTxn(DataTree.CONFIG, members, 1));

        assertThat(isTreatedAsStandalone(new MemoryDisk().snapshot(lists.zxid(), List.of(entry(1, 1), lists))))
                .isFalse();
    }

    private static boolean isTreatedAsStandalone(MemoryDisk disk) {
        disk.epochs(1, 1).marked(new StandaloneMark(1, Zxid.ZERO, Kind.GUESSED));
        return idOf(new PeerFixture(2, 3, disk)).isKnown();
    }

    private static void sendsSnapshot(ScriptedLeader leader, List<LogEntry> entries) {
        leader.snap(Zxid.of(5, 1), MemoryDisk.tree(entries)).newLeader(5);
    }

    @Test
    void itRefusesTheSnapshotOfZooKeeperServersWithAnotherHistoryAndThenStaysOut() {
        PeerFixture one = new PeerFixture(1, 3, standalone(1)).hearsOf(3, 5);
        sendsSnapshot(one.dialed().accepts().leaderInfo(5), List.of(entry(5, 1)));
        assertThat(one.effects(Effect.InstallSnapshot.class)).isEmpty();

        assertThat(one.forget().hearsOf(3, 5).effects(Effect.ConnectToLeader.class))
                .isEmpty();
        assertThat(one.effects(Effect.Trace.class))
                .anyMatch(trace -> trace.event().sentence().contains("belongs to another ensemble"));
    }

    @Test
    void itTakesTheSnapshotOfZooKeeperServersThatHaveContinuedACopy() {
        PeerFixture one = new PeerFixture(1, 3, standalone(1)).hearsOf(3, 5);
        ScriptedLeader three = one.dialed().accepts().leaderInfo(5);
        assertThat(three.got()).endsWith("ACKEPOCH -1 of -1");

        sendsSnapshot(three, List.of(entry(1, 1), entry(5, 1)));
        assertThat(one.effects(Effect.InstallSnapshot.class)).hasSize(1);
    }

    /** Members of an older release look standalone if their election journals were deleted. Each would keep another ID. */
    @Test
    void aHistoryThatOnlyLookedStandaloneLosesItsIdWhenItJoinsZooKeeperServers() {
        MemoryDisk disk = standalone(1).marked(new StandaloneMark(1, Zxid.ZERO, Kind.GUESSED));
        PeerFixture one = new PeerFixture(1, 3, disk).hearsOf(3, 5);
        assertThat(idOf(one).isKnown()).isTrue();

        sendsSnapshot(one.dialed().accepts().leaderInfo(5), List.of(entry(1, 1), entry(5, 1)));

        assertThat(idOf(one).isKnown()).isFalse();
        assertThat(disk.mark()).isEqualTo(StandaloneMark.NONE);
    }

    @Test
    void aFormerMemberDoesNotFollowZooKeeperServersThatHaveContinued() {
        assertThat(formerMember().hearsOf(3, 5).effects(Effect.ConnectToLeader.class))
                .isEmpty();
    }

    /** The data comes from a ZooKeeper ensemble, so nothing marks it. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void dataWithoutAnIdIsReplacedOnlyByASnapshotThatCanContinueIt(boolean isContinued) {
        PeerFixture one =
                new PeerFixture(1, 3, new MemoryDisk().log(List.of(entry(1, 1))).epochs(1, 1)).hearsOf(3, 5);
        sendsSnapshot(
                one.dialed().accepts().leaderInfo(5, OTHER),
                isContinued ? List.of(entry(1, 1), entry(5, 1)) : List.of(entry(5, 1)));

        assertThat(one.effects(Effect.InstallSnapshot.class)).hasSize(isContinued ? 1 : 0);
        assertThat(idOf(one).isKnown()).isTrue();
        assertThat(idOf(one).equals(OTHER)).isEqualTo(isContinued);
    }

    @Test
    void itFollowsZooKeeperServersThatStartedFromACopy() {
        PeerFixture one = new PeerFixture(1, 3, standalone(1))
                .says(3, PeerState.LEADING, 3, SHARED, 2)
                .says(2, PeerState.FOLLOWING, 3, SHARED, 2);

        assertThat(one.effects(Effect.ConnectToLeader.class)).hasSize(1);
        assertThat(one.dialed().accepts().leaderInfo(2).got()).endsWith("ACKEPOCH (1,1) of 1");
    }

    @Test
    void theEpochsOfAStandaloneServerThatWasNeverUsedAreDropped() {
        assertThat(new PeerFixture(1, 3, standalone(0)).toldTo(2)).containsExactly("LOOKING (1, (0,0), 0)");
    }

    @Test
    void aLeaderWithoutZnodesGivesWayToAVoterThatHasSome() {
        PeerFixture three = new PeerFixture(3, 3);
        three.leadsWith(2);
        three.claims(1, PeerState.LOOKING, 1, SHARED, other(false));
        assertThat(three.status().isServing()).isTrue();

        three.claims(1, PeerState.LOOKING, 1, SHARED, other(true));
        assertThat(three.status().role()).isEqualTo(PeerState.LOOKING);
        assertThat(three.status().currentEpoch()).isZero();
        assertThat(three.status().acceptedEpoch()).isEqualTo(1);
        assertThat(idOf(three)).isEqualTo(EnsembleId.NONE);
    }

    /** A standalone history, whose server confirms every other voter as new. */
    private static HistoryClaim grown(long heardIncarnation) {
        return new HistoryClaim(OTHER, false, SHARED, null).with(new Presence(0, heardIncarnation, true, true));
    }

    private static PeerFixture unusedMember() {
        return new PeerFixture(1, 3, new MemoryDisk().epochs(1, 1).ofEnsemble(FORMER));
    }

    private static long incarnationOf(PeerFixture server) {
        List<Effect.SendNotification> sent = server.effects(Effect.SendNotification.class);
        return sent.get(sent.size() - 1).notification().claim().presence().incarnation();
    }

    @Test
    void aLookingServerGivesWayToAStandaloneHistoryAlthoughItsFormerPeerIsDown() {
        PeerFixture one = unusedMember().refuses(3).claims(2, PeerState.LOOKING, 2, SHARED, grown(0));
        assertThat(one.effects(Effect.DiscardHistory.class)).hasSize(1);

        respondsInEachRound(one, 2, grown(incarnationOf(one))).afterMillis(500);

        assertThat(one.effects(Effect.ConnectToLeader.class)).isNotEmpty();
    }

    /** The former leader logged a create just before it would have given way too. */
    @Test
    void aServerThatHasGivenWayVotesAlthoughItsFormerPeerHasNot() {
        Provenance former = Claims.ensembleOf(3, 1, 3);
        PeerFixture one = new PeerFixture(1, 3, new MemoryDisk().epochs(1, 1).recorded(Claims.directoryOf(1), former))
                .claims(3, PeerState.LOOKING, 3, Zxid.ZERO, ofFormer(0, false))
                .claims(2, PeerState.LOOKING, 2, SHARED, grown(0));
        long incarnation = incarnationOf(one);

        respondsInEachRound(one, 3, Claims.to(one, former, SHARED));
        respondsInEachRound(one, 2, grown(incarnation)).afterMillis(500);

        assertThat(one.effects(Effect.DiscardHistory.class)).hasSize(1);
        assertThat(one.status().integrity().isEmptyMember()).isFalse();
        assertThat(one.effects(Effect.ConnectToLeader.class)).isNotEmpty();
    }

    /** The first response changes the empty server's own vote, which starts a new round. */
    private static PeerFixture respondsInEachRound(PeerFixture server, long from, HistoryClaim claim) {
        return server.claims(from, PeerState.LOOKING, from, SHARED, claim)
                .claims(from, PeerState.LOOKING, from, SHARED, claim);
    }

    private static HistoryClaim ofFormer(long heardIncarnation, boolean hasZnodes) {
        return new HistoryClaim(FORMER, false, SHARED, null).with(new Presence(0, heardIncarnation, false, hasZnodes));
    }

    /** Simulator seed 500611. */
    @Test
    void aLookingServerGivesWayOnlyIfAQuorumHasNoZnodes() {
        PeerFixture one = new PeerFixture(1, 3, new MemoryDisk().epochs(1, 1).ofEnsemble(FORMER));
        one.claims(2, PeerState.LOOKING, 2, SHARED, other(true));
        assertThat(one.effects(Effect.DiscardHistory.class)).isEmpty();

        HistoryClaim bare = new HistoryClaim(FORMER, true, Zxid.ZERO, null).with(new Presence(0, 0, false, false));
        one.claims(3, PeerState.LOOKING, 3, Zxid.ZERO, bare);
        assertThat(one.effects(Effect.DiscardHistory.class)).hasSize(1);
    }

    @Test
    void aHistoryWithZnodesNeverGivesWay() {
        PeerFixture one = new PeerFixture(1, 3, standalone(1)).claims(2, PeerState.LOOKING, 2, SHARED, other(true));

        assertThat(one.effects(Effect.DiscardHistory.class)).isEmpty();
    }

    @Test
    void aLearnerWithDataButWithoutTheLeadersIdReceivesASnapshot() {
        PeerFixture three = new PeerFixture(
                3,
                3,
                new MemoryDisk()
                        .log(List.of(entry(1, 1), entry(1, 2)))
                        .epochs(1, 1)
                        .ofEnsemble(FORMER));
        three.elected();

        assertThat(three.learner(1)
                        .withoutEnsembleId()
                        .followerInfo(1)
                        .ackEpoch(1, SHARED)
                        .got())
                .anyMatch(packet -> packet.startsWith("SNAP"));
    }

    @Test
    void itDoesNotAdoptAVoteForAZooKeeperServerThatAnEmptyServerPassesOn() {
        HistoryClaim blank = new HistoryClaim(EnsembleId.NONE, true, Zxid.ZERO, null);
        PeerFixture one = new PeerFixture(1, 3, standalone(1)).claims(2, PeerState.LOOKING, 3, Zxid.of(1, 5), blank);

        assertThat(one.afterMillis(500).effects(Effect.ConnectToLeader.class)).isEmpty();
    }

    @Test
    void aDiscardedHistoryIsNotAnnouncedWhenTheQuorumPortBecomesFree() {
        PeerFixture one = unusedMember().step(new Event.QuorumPortChecked("taken"));
        one.holdStorage().claims(2, PeerState.LOOKING, 2, SHARED, grown(0));

        one.stored(1).forget().step(new Event.QuorumPortChecked(null));

        assertThat(one.disk().currentEpoch()).isZero();
        assertThat(one.toldTo(2)).isEmpty();
    }

    @Test
    void anEnsembleOfOneJoinsItsCopiesThatHaveStartedFirst() {
        Zxid own = Zxid.of(2, 1);
        EnsembleId ofCopies = idOf(formerMember(Kind.ONLY_MEMBER)
                .claims(2, PeerState.LOOKING, 2, own, new HistoryClaim(FORMER, false, own, null)));

        PeerFixture one = formerMember(Kind.ONLY_MEMBER)
                .claims(3, PeerState.LEADING, 3, own, new HistoryClaim(ofCopies, false, own, null));

        assertThat(idOf(one)).isEqualTo(ofCopies).isNotEqualTo(FORMER);
        assertThat(one.effects(Effect.ConnectToLeader.class)).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"STANDALONE", "ONLY_MEMBER"})
    void aFormerMemberThatLoggedNothingAloneDoesNotWinByItsEpochButRejoins(Kind kind) {
        MemoryDisk disk = standalone(1).epochs(4, 4).ofEnsemble(FORMER).marked(new StandaloneMark(4, SHARED, kind, 2));
        Zxid later = Zxid.of(2, 1);
        HistoryClaim continued = new HistoryClaim(FORMER, false, later, null);
        PeerFixture one = new PeerFixture(1, 3, disk).refuses(3).claims(2, PeerState.LOOKING, 2, later, continued);
        assertThat(disk.currentEpoch()).isEqualTo(2);
        assertThat(disk.mark()).isEqualTo(StandaloneMark.NONE);

        // Its vote is needed, because server 3 is down.
        one.claims(2, PeerState.LOOKING, 2, later, continued).afterMillis(500);
        ScriptedLeader two = one.dialed().accepts().leaderInfo(5, FORMER);
        two.diff(later).sendsCommitted(List.of(entry(2, 1))).newLeader(5).upToDate();

        assertThat(one.status().isServing()).isTrue();
    }

    @Test
    void theMarkKeepsAnEpochInWhichTheFormerPeersWereIdle() {
        MemoryDisk disk = new MemoryDisk().log(List.of(entry(1, 1))).epochs(3, 3);
        PeerFixture.standalone(disk).crashAndRestart();

        assertThat(disk.mark()).isEqualTo(new StandaloneMark(5, SHARED, Kind.STANDALONE, 3));
    }

    /** A former member that has stored currentEpoch 3 as the leader, and crashed before a follower had its writes. */
    private static PeerFixture interruptedLeader() {
        PeerFixture one = formerMember().elected();
        one.learner(2).followerInfo(1).ackEpoch(1, SHARED);
        assertThat(one.disk().currentEpoch()).isEqualTo(3);
        return one.crashAndRestart();
    }

    /** Another copy that ran alone can have the same zxids, so the leader's last zxid proves nothing. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 5})
    void anInterruptedLeaderRefusesAHistoryWithoutItsWrites(long epoch) {
        PeerFixture one = interruptedLeader().hearsOf(3, 5);
        HistoryClaim former = Claims.to(one, Provenance.unrecorded(FORMER), Zxid.of(epoch, 1));
        one.claims(3, PeerState.LEADING, 3, former.verified(), former)
                .claims(2, PeerState.FOLLOWING, 3, former.verified(), former);

        assertThat(one.disk().last()).isEqualTo(Zxid.of(2, 1));
        assertThat(one.status().integrity().foreignPeers()).hasSize(2);
        assertThat(one.effects(Effect.ConnectToLeader.class)).isEmpty();
    }

    private static ScriptedLeader leaderOfSameFork(PeerFixture server) {
        Provenance fork = server.disk().record().provenance();
        return Claims.findsLeader(server, fork, z(5, 1)).leaderInfo(5, fork);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anInterruptedLeaderFollowsAPeerThatHasCaughtUp(boolean isSnapshot) {
        PeerFixture one = interruptedLeader();
        ScriptedLeader three = leaderOfSameFork(one);
        if (isSnapshot) {
            sendsSnapshot(three, List.of(entry(1, 1), entry(2, 1), entry(5, 1)));
        } else {
            three.diff(Zxid.of(2, 1)).newLeader(5);
        }
        assertThat(one.disk().mark()).isNotEqualTo(StandaloneMark.NONE);
        three.upToDate();

        assertThat(one.status().isServing()).isTrue();
        assertThat(one.disk().mark()).isEqualTo(StandaloneMark.NONE);
    }

    @Test
    void anEmptyLeaderDoesNotKeepTheIdOfAnInterruptedSynchronization() {
        PeerFixture three = new PeerFixture(3, 3, new MemoryDisk().ofEnsemble(FORMER));
        three.leadsWith(2);

        assertThat(idOf(three)).isNotEqualTo(FORMER);
    }

    @Test
    void aForeignNotificationSupersedesTheSendersReportOfALeader() {
        PeerFixture one = new PeerFixture(
                1, 5, new MemoryDisk().log(List.of(entry(1, 1))).epochs(1, 1).ofEnsemble(FORMER));
        HistoryClaim member = new HistoryClaim(FORMER, false, SHARED, null);
        LinkId link = one.claims(2, PeerState.FOLLOWING, 3, SHARED, member)
                .claims(3, PeerState.LEADING, 3, SHARED, member)
                .dialed()
                .link();

        one.forget().claims(3, PeerState.LOOKING, 3, SHARED, other(true));

        assertThat(one.effects(Effect.CloseLink.class))
                .map(Effect.CloseLink::link)
                .contains(link);
    }

    @Test
    void aNewServerStillVotesAfterTheServerThatConfirmedItHasRestarted() {
        PeerFixture one = new PeerFixture(1, 3).refuses(3);
        long incarnation = incarnationOf(one);
        respondsInEachRound(one, 2, grown(incarnation));

        HistoryClaim restarted = Claims.to(one, Claims.ensembleOf(3, 2, 3).with(OTHER), SHARED);
        respondsInEachRound(one, 2, restarted);
        assertThat(one.status().integrity().isEmptyMember()).isFalse();

        respondsInEachRound(one, 2, ofFormer(incarnation, true));
        assertThat(one.status().integrity().isEmptyMember()).isTrue();
    }

    @Test
    void anInterruptedLeaderOmitsItsIdForALeaderThatCouldAdoptIt() {
        PeerFixture one = interruptedLeader()
                .says(3, PeerState.LEADING, 3, z(2, 1), 5)
                .says(2, PeerState.FOLLOWING, 3, z(2, 1), 5);

        assertThat(one.dialed().accepts().greeting().ensemble()).isEqualTo(EnsembleId.NONE);
    }

    /** Simulator seed 22027: the leader has logged the writes, but has not applied them yet. */
    @Test
    void anInterruptedLeaderAcceptsAnOlderSnapshotThatItsWritesFollow() {
        PeerFixture one = interruptedLeader();
        ScriptedLeader three = leaderOfSameFork(one);
        three.snap(SHARED, MemoryDisk.tree(List.of(entry(1, 1)))).sendsCommitted(List.of(entry(2, 1)));
        three.newLeader(5).upToDate();

        assertThat(one.status().isServing()).isTrue();
    }
}
