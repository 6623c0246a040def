package io.matriarch.core.peer;

import static io.matriarch.core.peer.Claims.ID;
import static io.matriarch.core.peer.Claims.OTHER;
import static io.matriarch.core.peer.Claims.directoryOf;
import static io.matriarch.core.peer.Claims.diskOf;
import static io.matriarch.core.peer.Claims.ensembleOf;
import static io.matriarch.core.peer.Claims.findsLeader;
import static io.matriarch.core.peer.Claims.hears;
import static io.matriarch.core.peer.Claims.lastOf;
import static io.matriarch.core.peer.Claims.writesOf;
import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.HistoryOrigin.DirectoryRecord;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.quorum.PacketType;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A voter among servers that record admissions: its votes, its greeting, and what it stores as a follower (ZAB-20, ZAB-21). */
class RecordedVoterTest {
    private static final Zxid LAST = z(1, 2);
    private static final Provenance ALL = ensembleOf(3, 1, 2, 3);
    private static final Provenance FORK = ALL.forked(OTHER, LAST, z(2, 1));
    private static final Provenance SPLIT = ALL.with(Admissions.NONE.admit(new ServerId(3), 7));

    private static PeerFixture member() {
        return new PeerFixture(1, 3, diskOf(1, ALL));
    }

    private static List<Long> awaited(PeerFixture server) {
        return server.status().integrity().awaitedVoters().stream()
                .map(ServerId::value)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anEmptyVoterVotesAndReportsItsDirectoryOnlyIfItWasNeverAdmitted(boolean isNew) {
        Provenance known = isNew ? ensembleOf(3, 2, 3) : ALL;
        PeerFixture one = hears(new PeerFixture(1, 3), 2, known, LAST);

        assertThat(one.toldTo(2).contains("LOOKING (2, (1,2), 1)")).isEqualTo(isNew);
        assertThat(one.status().integrity().isEmptyMember()).isEqualTo(!isNew);
        long directory = requireNonNull(findsLeader(one, known, LAST).greeting().directory());
        assertThat(directory != Admissions.UNKNOWN).isEqualTo(isNew);
    }

    @Test
    void aMemberOnAReplacedDiskReportsItsFirstDirectory() {
        PeerFixture one = new PeerFixture(1, 3, diskOf(1, ALL).recorded(7, ALL));

        assertThat(findsLeader(one, ALL, LAST).greeting().directory()).isEqualTo(directoryOf(1));
    }

    @Test
    void aMemberWithoutARecordReportsNoDirectory() {
        assertThat(findsLeader(PeerFixture.withHistory(1, 3), ALL, LAST)
                        .greeting()
                        .directory())
                .isEqualTo(Admissions.UNKNOWN);
    }

    @Test
    void anAddedVoterWaitsForAMajorityOfTheFormerVotersAndSupportsTheirNewestHistory() {
        PeerFixture five = hears(new PeerFixture(5, 5), 1, ALL, z(1, 9));
        assertThat(awaited(five)).containsExactly(2L, 3L);

        assertThat(awaited(hears(five, 2, ALL, LAST))).isEmpty();
        assertThat(hears(five, 1, ALL, z(1, 9)).toldTo(2))
                .doesNotContain("LOOKING (2, (1,2), 1)")
                .endsWith("LOOKING (1, (1,9), 1)");
    }

    @ParameterizedTest
    @CsvSource({"3, false", "5, true"})
    void anEmptyVoterIsAddedOnlyIfTheLastLeaderDidNotCountIt(int sid, boolean isAdded) {
        IntegrityStatus status =
                hears(new PeerFixture(sid, 5), 1, ALL, LAST).status().integrity();

        assertThat(status.isEmptyMember()).isTrue();
        assertThat(status.isAdded()).isEqualTo(isAdded);
    }

    @Test
    void oneOfTwoFormerVotersHasEveryWrite() {
        assertThat(hears(new PeerFixture(3, 3), 1, ensembleOf(2, 1, 2), LAST).toldTo(1))
                .endsWith("LOOKING (1, (1,2), 1)");
    }

    @Test
    void anotherFirstDirectoryShowsAnotherHistoryUnderTheSameId() {
        PeerFixture one = hears(member(), 2, SPLIT, z(2, 5));

        assertThat(one.toldTo(3)).containsOnly("LOOKING (1, (1,2), 1)");
        assertThat(one.status().integrity().foreignPeers()).containsOnlyKeys(new ServerId(2));
        assertThat(one.traced(TraceEvent.ForeignHistory.class))
                .map(TraceEvent::sentence)
                .singleElement()
                .asString()
                .contains("server 2", "lost its disk", "set-aside");
    }

    @Test
    void aLeaderWithAnotherFirstDirectoryGetsNoPromise() {
        PeerFixture one = member();

        assertThat(one.turnsTo(3).accepts().leaderInfo(2, SPLIT).got()).containsExactly("FOLLOWERINFO (1,0)", "CLOSED");
        assertThat(writesOf(one)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, true", "2, 1, true", "2, 2, true", "3, 1, false", "2, 3, false"})
    void aFormerPeerVotesForAForkOnlyIfItIsAPrefixWithoutALaterEpoch(int counter, int epoch, boolean votes) {
        MemoryDisk disk = new MemoryDisk()
                .log(entries(1, 1, counter))
                .epochs(epoch, epoch)
                .ofEnsemble(ID);
        PeerFixture one = hears(new PeerFixture(1, 3, disk), 2, FORK, z(2, 1));

        assertThat(one.toldTo(2).contains("LOOKING (2, (2,1), 2)")).isEqualTo(votes);
        assertThat(one.status().integrity().foreignPeers().isEmpty()).isEqualTo(votes);
    }

    @Test
    void aFormerPeerOmitsItsIdForTheLeaderOfAFork() {
        assertThat(findsLeader(member(), FORK, z(2, 1)).greeting().ensemble()).isEqualTo(EnsembleId.NONE);
        assertThat(findsLeader(member(), ALL, z(2, 1)).greeting().ensemble()).isEqualTo(ID);
    }

    @Test
    void aFormerPeerWithdrawsItsVoteForAForkWhenAVoterHasOtherWrites() {
        PeerFixture one = hears(member(), 2, FORK, z(2, 1));

        assertThat(hears(one, 3, ALL, z(1, 3)).toldTo(3)).endsWith("LOOKING (3, (1,3), 1)");
    }

    @Test
    void aForkIsForeignToAServingMember() {
        PeerFixture one = member();
        findsLeader(one, ALL, LAST).leaderInfo(2, ALL).diff(LAST).newLeader(2).upToDate();

        assertThat(hears(one, 2, FORK, z(2, 1)).status().integrity().foreignPeers())
                .containsValue(OTHER);
        assertThat(one.status().isServing()).isTrue();
    }

    @Test
    void aFollowerStoresAChangeOnlyOnceItHasTheLeadersHistory() {
        Provenance before = ensembleOf(3, 1, 3);
        PeerFixture one = new PeerFixture(1, 3, diskOf(1, before));
        ScriptedLeader leader = findsLeader(one, before, LAST)
                .leaderInfo(2, before)
                .announces(ALL)
                .diff(LAST);
        assertThat(one.disk().record().provenance()).isEqualTo(before);

        leader.newLeader(2);
        assertThat(one.disk().record().provenance()).isEqualTo(ALL);

        leader.announces(ensembleOf(3, 4));
        assertThat(one.disk().record()).isEqualTo(new DirectoryRecord(directoryOf(1), ensembleOf(3, 1, 2, 3, 4)));
    }

    @Test
    void aFollowerStoresAChangeBeforeTheNextProposal() {
        PeerFixture one = member();
        ScriptedLeader leader = findsLeader(one, ALL, LAST)
                .leaderInfo(2, ALL)
                .diff(LAST)
                .newLeader(2)
                .upToDate();
        one.forget();

        leader.announces(ensembleOf(3, 4)).proposes(entry(2, 1));

        assertThat(writesOf(one)).containsExactly("StoreAdmissions", "Append");
    }

    @Test
    void aFollowerStoresTheIdThatAnEarlierReleaseCreates() {
        PeerFixture one = PeerFixture.withHistory(1, 3);

        one.follows(3, 2).sends(PacketType.ENSEMBLEID, new Zxid(ID.value()), Bytes.EMPTY);

        assertThat(writesOf(one)).containsExactly("StoreEnsembleId");
        assertThat(one.disk().ensemble()).isEqualTo(ID);
    }

    @Test
    void aMalformedRecordClosesTheConnection() {
        PeerFixture one = member();

        assertThat(one.follows(3, 2)
                        .sends(PacketType.PROVENANCE, Zxid.ZERO, Bytes.EMPTY)
                        .got())
                .endsWith("CLOSED");
        assertThat(writesOf(one)).isEmpty();
    }

    @Test
    void noVoterIsNewAfterAZooKeeperLeader() {
        PeerFixture one = new PeerFixture(1, 3, diskOf(1, ensembleOf(3, 1, 3)));
        one.follows(3, 2);

        assertThat(lastOf(one.crashAndRestart()).provenance().admissions().isNew(new ServerId(2), 7))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"0, true", "0, false", "2, true", "2, false"})
    void aClaimVouchesOnlyForATrustedHistory(int transactions, boolean isTrusted) {
        MemoryDisk disk = new MemoryDisk().log(entries(1, 1, transactions)).epochs(1, 1);

        HistoryClaim claim = lastOf(new PeerFixture(1, 3, isTrusted ? disk : disk.distrusted()));

        assertThat(claim.isBlank()).isEqualTo(transactions == 0);
        assertThat(claim.verified()).isEqualTo(isTrusted ? disk.last() : Zxid.NONE);
        assertThat(requireNonNull(claim.presence()).hasZnodes()).isEqualTo(isTrusted && transactions > 0);
    }

    @Test
    void anEmptyServerClaimsThatItIsBlank() {
        assertThat(lastOf(new PeerFixture(1, 3)).isBlank()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aServerIsNoLongerEmptyOnceItHasStoredAnEpoch(boolean leads) {
        PeerFixture two = new PeerFixture(2, 3);
        if (leads) {
            two.elected().learner(1).followerInfo(0).ackEpoch(0, Zxid.ZERO);
        } else {
            two.turnsTo(3).accepts().leaderInfo(1).diff(Zxid.ZERO).newLeader(1);
        }

        two.forget().looks(4, 4, Zxid.ZERO, 0);

        assertThat(requireNonNull(lastOf(two).presence()).incarnation()).isZero();
    }
}
