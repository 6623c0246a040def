package io.matriarch.core.peer;

import static io.matriarch.core.peer.Claims.ID;
import static io.matriarch.core.peer.Claims.OTHER;
import static io.matriarch.core.peer.Claims.directoryOf;
import static io.matriarch.core.peer.Claims.diskOf;
import static io.matriarch.core.peer.Claims.ensembleOf;
import static io.matriarch.core.peer.Claims.writesOf;
import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.z;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Id;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.quorum.ForwardedRequest;
import io.matriarch.wire.quorum.LeaderInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a leader records its learners, and passes the record on (ZAB-20, ZAB-21). */
class LeaderAdmissionsTest {
    private static final long SESSION = 0x100000000000001L;
    private static final Zxid LAST = z(1, 2);
    private static final Provenance WITHOUT_ONE = ensembleOf(3, 2, 3);
    private static final Provenance ALL = ensembleOf(3, 1, 2, 3);

    private static PeerFixture leader(Provenance provenance) {
        return new PeerFixture(3, 3, diskOf(3, provenance)).elected();
    }

    private static ScriptedLearner joins(PeerFixture leader, long sid) {
        return leader.learner(sid)
                .identifiedBy(leader.disk().ensemble(), directoryOf(sid))
                .synchronizes(1, 1, LAST);
    }

    private static ScriptedLearner empty(PeerFixture leader, long sid, long directory) {
        return leader.learner(sid).ofOursThatIsEmpty().identifiedBy(EnsembleId.NONE, directory);
    }

    private static LeaderInfo offeredTo(ScriptedLearner learner) {
        return LeaderInfo.decode(learner.packets(PacketType.LEADERINFO).get(0).data());
    }

    private static List<Provenance> changesOf(ScriptedLearner learner) {
        return learner.packets(PacketType.PROVENANCE).stream()
                .map(packet -> Provenance.decode(new JuteReader(requireNonNull(packet.data()))))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"discovery", "synchronization", "broadcast"})
    void theAdmissionIsTheFirstWriteAndAnEstablishedLeaderWaitsForIt(String phase) {
        PeerFixture three = leader(WITHOUT_ONE);
        if (phase.equals("broadcast")) {
            joins(three, 2);
        } else if (phase.equals("synchronization")) {
            three.learner(2).followerInfo(1).ackEpoch(1, LAST);
        }
        ScriptedLearner one = empty(three, 1, directoryOf(1)).followerInfo(0);
        three.forget().holdStorage();

        assertThat(one.ackEpoch(0, Zxid.ZERO).readsAll().got().contains("NEWLEADER (2,0)"))
                .isEqualTo(!phase.equals("broadcast"));
        assertThat(three.stored(1).disk().record().provenance()).isEqualTo(ALL);
        three.stored();
        assertThat(one.readsAll().got()).containsSubsequence("PROVENANCE (0,0)", "NEWLEADER (2,0)");
    }

    @Test
    void eachFollowerReceivesEachChangeOnce() {
        PeerFixture three = leader(WITHOUT_ONE);
        ScriptedLearner two = joins(three, 2);
        assertThat(offeredTo(two).provenance()).isEqualTo(WITHOUT_ONE);

        ScriptedLearner one = empty(three, 1, directoryOf(1)).followerInfo(0).ackEpoch(0, Zxid.ZERO);
        assertThat(changesOf(two)).containsExactly(ALL);

        assertThat(changesOf(one.ackNewLeader())).containsExactly(ALL);
        assertThat(changesOf(two)).containsExactly(ALL);
    }

    @Test
    void aFollowerReceivesTheAdmissionsThatItMissedWhileItSynchronized() {
        PeerFixture three = leader(WITHOUT_ONE);
        ScriptedLearner two = three.learner(2)
                .identifiedBy(ID, directoryOf(2))
                .followerInfo(1)
                .ackEpoch(1, LAST);
        joins(three, 1);

        assertThat(changesOf(two.ackNewLeader())).containsExactly(ALL);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void zooKeeperAndEarlierReleasesAreAdmittedButReceiveNoRecord(boolean isZooKeeper) {
        PeerFixture three = leader(ensembleOf(3, 3));
        ScriptedLearner two = isZooKeeper ? three.learner(2) : three.learner(2).identifiedBy(ID, null);
        two.synchronizes(1, 1, LAST);
        joins(three, 1);

        assertThat(offeredTo(two).provenance()).isNull();
        assertThat(two.got()).noneMatch(packet -> packet.startsWith("PROVENANCE") || packet.startsWith("ENSEMBLEID"));
        assertThat(three.disk().record().provenance().admissions().directories())
                .containsEntry(new ServerId(2), Admissions.UNKNOWN);
    }

    @Test
    void existingDataGetsAnIdWhenTheLastVoterFollows() {
        PeerFixture three = PeerFixture.withHistory(3, 3).elected();
        ScriptedLearner earlier = three.learner(2).withoutEnsembleId().synchronizes(1, 1, LAST);
        assertThat(three.disk().ensemble()).isEqualTo(EnsembleId.NONE);

        ScriptedLearner one = joins(three, 1);
        assertThat(earlier.packets(PacketType.ENSEMBLEID)).hasSize(1);
        joins(three, 4);

        EnsembleId id = three.disk().ensemble();
        assertThat(id.isKnown()).isTrue();
        assertThat(earlier.packets(PacketType.ENSEMBLEID))
                .map(QuorumPacket::zxid)
                .containsExactly(id.value());
        assertThat(changesOf(one)).map(Provenance::ensemble).endsWith(id);
    }

    @Test
    void existingDataGetsNoIdWhileAVoterRunsZooKeeper() {
        PeerFixture three = PeerFixture.withHistory(3, 3).elected();
        three.learner(2).synchronizes(1, 1, LAST);
        joins(three, 1);

        assertThat(three.disk().ensemble()).isEqualTo(EnsembleId.NONE);
    }

    @Test
    void inUnrecordedDataEveryVoterCountsAsAdmitted() {
        PeerFixture three = leader(Provenance.unrecorded(ID));
        joins(three, 2);

        Admissions known = three.disk().record().provenance().admissions();
        assertThat(known.directories().values()).containsExactly(0L, 0L, 0L);
        assertThat(known.isComplete()).isTrue();
    }

    @Test
    void theVotersAreRecordedOnlyOnceAQuorumHasTheHistory() {
        PeerFixture three = leader(ensembleOf(2, 1, 2));
        ScriptedLearner two = three.learner(2)
                .identifiedBy(ID, directoryOf(2))
                .followerInfo(1)
                .ackEpoch(1, LAST);
        assertThat(three.disk().record().provenance()).isEqualTo(ensembleOf(2, 1, 2, 3));

        assertThat(changesOf(two.ackNewLeader())).containsExactly(ensembleOf(2, 1, 2, 3), ALL);
        assertThat(three.disk().record().provenance()).isEqualTo(ALL);
    }

    @Test
    void aLearnerThatHasNotPromisedIsNotAdmitted() {
        PeerFixture three = leader(WITHOUT_ONE);
        empty(three, 1, directoryOf(1)).followerInfo(0);
        joins(three, 2);

        assertThat(three.disk().record().provenance()).isEqualTo(WITHOUT_ONE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anUnlistedServerIsNotAdmitted(boolean observes) {
        PeerFixture three = leader(ALL);
        joins(three, 2);
        ScriptedLearner four = empty(three, 4, directoryOf(4));

        assertThat((observes ? four.ofObservers() : four)
                        .synchronizes(0, 0, Zxid.ZERO)
                        .got())
                .contains("UPTODATE");
        assertThat(three.disk().record().provenance()).isEqualTo(ALL);
    }

    @ParameterizedTest
    @CsvSource({"101, DIFF", "7, SNAP", "0, SNAP"})
    void aReplacedDiskIsRefilledByASnapshotAndNotRecorded(long directory, String method) {
        PeerFixture three = leader(ALL);
        joins(three, 2);

        assertThat(empty(three, 1, directory).synchronizes(0, 0, Zxid.ZERO).got())
                .anyMatch(packet -> packet.startsWith(method));
        assertThat(three.disk().record().provenance()).isEqualTo(ALL);
    }

    @ParameterizedTest
    @CsvSource({"1, DIFF", "2, SNAP"})
    void aLearnerBeforeTheStartOfAForkReceivesASnapshot(int start, String method) {
        PeerFixture three = leader(ALL.forked(OTHER, Zxid.ZERO, z(1, start)));

        assertThat(three.learner(1).synchronizes(1, 1, z(1, 1)).got()).anyMatch(packet -> packet.startsWith(method));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEmptyZooKeeperServerCompletesAQuorumOnlyIfItIsNew(boolean isNew) {
        ScriptedLearner one =
                leader(isNew ? WITHOUT_ONE : ALL).learner(1).followerInfo(0).ackEpoch(0, Zxid.ZERO);

        assertThat(one.readsAll().got().contains("NEWLEADER (2,0)")).isEqualTo(isNew);
    }

    @Test
    void aLearnerOfAnotherEnsembleIsDropped() {
        assertThat(leader(ALL)
                        .learner(1)
                        .identifiedBy(OTHER, 7L)
                        .followerInfo(1)
                        .got())
                .containsExactly("CLOSED");
    }

    @Test
    void anEmptyLearnerMayHavePromisedAnEpochBeforeARecovery() {
        MemoryDisk disk = new MemoryDisk().epochs(5, 5).log(entries(5, 1, 1)).ofEnsemble(EnsembleId.ofRecovery(5, 42));

        assertThat(empty(new PeerFixture(3, 3, disk).elected(), 1, 7)
                        .followerInfo(2)
                        .got())
                .containsExactly("LEADERINFO (6,0)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEnsembleOfOneForksForAnObserverButNotForABackup(boolean isBackup) {
        PeerFixture alone = new PeerFixture(1, 1, diskOf(1, ALL));
        ScriptedLearner learner = isBackup ? alone.learner(9).identifiedBy(ID, null) : empty(alone, 9, 7);

        assertThat(learner.ofObservers().synchronizes(0, 0, Zxid.ZERO).got()).contains("UPTODATE");
        assertThat(offeredTo(learner).ensemble()).isEqualTo(alone.disk().ensemble());
        assertThat(alone.disk().record().provenance().equals(ALL)).isEqualTo(isBackup);
        assertThat(alone.disk().mark().equals(StandaloneMark.NONE)).isEqualTo(!isBackup);
    }

    @Test
    void aStandaloneServerStoresNoIdAndNoAdmissions() {
        assertThat(writesOf(PeerFixture.standalone(new MemoryDisk()).afterMillis(500)))
                .containsExactly("StoreAcceptedEpoch", "StoreStandaloneMark", "StoreCurrentEpoch");
    }

    @Test
    void aServerThatIsAloneByReconfigurationStaysAMember() {
        Configuration only = PeerFixture.configuration(1, 1).withVersion(LAST.value());
        PeerFixture one = PeerFixture.reconfigurable(1, 1, diskOf(1, ALL).configurations(only, only));

        assertThat(one.afterMillis(1).disk().mark()).isEqualTo(StandaloneMark.NONE);
        assertThat(one.disk().record().provenance())
                .isEqualTo(ALL.with(
                        ALL.admissions().withVoters(ensembleOf(1).admissions().voters())));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void theAdmissionsThatAnEarlierReleaseKeptForFormerVotersEnd(int voters) {
        PeerFixture three = new PeerFixture(3, voters, diskOf(3, ensembleOf(3, 1, 2, 3, 4, 5)));
        Admissions ofFormerVoter = ensembleOf(5, 1, 2, 3, 4, 5).admissions();
        Admissions known = Claims.lastOf(three).provenance().admissions();

        assertThat(known.admit(new ServerId(5), 7).conflictsWith(ofFormerVoter)).isFalse();
        assertThat(known).isEqualTo(ofFormerVoter.withVoters(ALL.admissions().voters()));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aJoiningVoterIsAdmittedBeforeTheReconfigurationIsLoggedOrSent(boolean observes) {
        PeerFixture two =
                PeerFixture.reconfigurable(2, 2, diskOf(2, ensembleOf(2, 1, 2))).elected();
        ScriptedLearner one = joins(two, 1);
        ScriptedLearner three = empty(two, 3, directoryOf(3));
        (observes ? three.ofObservers() : three).synchronizes(0, 0, Zxid.ZERO);
        one.forwards(SESSION, 0, new Request.CreateSession(1000)).ack(z(2, 1));
        two.forget();

        Request add = new Request.Reconfig("server.3=h:5:6:participant;0.0.0.0:2003", null, null, -1);
        Bytes data = new ForwardedRequest(SESSION, 1, add.opcode(), add.encode()).encode();
        one.sends(new QuorumPacket(PacketType.REQUEST, -1, data, List.of(new Id("super", ""))));

        assertThat(changesOf(one)).containsExactly(ensembleOf(2, 1, 2, 3));
        assertThat(one.got()).containsSubsequence("PROVENANCE (0,0)", "PROPOSAL (2,2)");
        assertThat(writesOf(two)).containsExactly("StoreConfiguration", "StoreAdmissions", "Append");
    }

    @Test
    void anAddedVoterIsFilledByASnapshot() {
        PeerFixture two = new PeerFixture(2, 3, diskOf(2, ensembleOf(2, 1, 2))).elected();

        assertThat(empty(two, 3, directoryOf(3)).synchronizes(0, 0, Zxid.ZERO).got())
                .contains("piece", "UPTODATE");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLeaderLearnsTheAdmissionsOfAFollowerOfItsOwnEnsemble(boolean isOwn) {
        PeerFixture three = leader(WITHOUT_ONE);
        three.claims(2, PeerState.LOOKING, 3, LAST, Claims.to(three, isOwn ? ALL : ALL.with(OTHER), LAST));

        assertThat(three.learner(2)
                        .identifiedBy(EnsembleId.NONE, directoryOf(2))
                        .synchronizes(1, 1, LAST)
                        .got())
                .contains("UPTODATE");
        assertThat(three.disk().record().provenance()).isEqualTo(isOwn ? ALL : WITHOUT_ONE);
    }

    @Test
    void anEnsembleOfOneClaimsTheIdThatItsFirstFollowerWillGet() {
        PeerFixture alone = new PeerFixture(1, 1, diskOf(1, ALL)).looks(2, 2, Zxid.ZERO, 0);
        EnsembleId claimed = Claims.lastOf(alone).ensemble();

        assertThat(alone.learner(3)
                        .identifiedBy(ID, directoryOf(3))
                        .followerInfo(1)
                        .got())
                .containsExactly("CLOSED");
        assertThat(offeredTo(empty(alone, 2, 7).followerInfo(0)).ensemble())
                .isEqualTo(claimed)
                .isNotEqualTo(ID);
    }

    @ParameterizedTest
    @CsvSource({"0, false, true", "5, false, false", "5, true, true"})
    void anAgreedConfigurationEndsTheMarkUnlessTheServerLeftPeersBehind(
            long version, boolean hadPeers, boolean isMarked) {
        Configuration only = PeerFixture.configuration(1, 1).withVersion(version);
        StandaloneMark mark = new StandaloneMark(1, hadPeers ? z(1, 1) : Zxid.NONE, Kind.ONLY_MEMBER);
        PeerFixture one = PeerFixture.reconfigurable(
                1, 1, diskOf(1, ALL).configurations(only, only).marked(mark));

        assertThat(one.disk().mark().epoch()).isEqualTo(isMarked ? 2 : -1);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 1})
    void theMarkEndsWhenAFollowerHasTheHistory(long epoch) {
        StandaloneMark mark = new StandaloneMark(epoch, Zxid.ZERO, Kind.STANDALONE);
        MemoryDisk disk =
                new MemoryDisk().log(entries(epoch, 1, 2)).epochs(epoch, epoch).marked(mark);
        ScriptedLearner one = empty(new PeerFixture(3, 3, disk).elected(), 1, 7)
                .followerInfo(0)
                .ackEpoch(0, Zxid.ZERO);
        assertThat(disk.mark()).isEqualTo(mark);

        one.ackNewLeader();

        assertThat(disk.mark()).isEqualTo(StandaloneMark.NONE);
    }
}
