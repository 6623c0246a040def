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

import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark.Kind;
import io.matriarch.core.zab.ObserverConfig;
import io.matriarch.wire.Admissions;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.Provenance;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim.Stored;
import io.matriarch.wire.election.RepairMessage;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which a server stores its identity, and restarts between any two of those writes (ZAB-20, ZAB-21). */
class IdentityCrashTest {
    private static final Provenance ALL = ensembleOf(3, 1, 2, 3);
    private static final Zxid SHARED = z(1, 2);
    private static final Zxid START = z(2, 1);
    private static final Provenance FORK = ALL.forked(OTHER, SHARED, START);

    /** Starts with another seed than the first run, so that a directory keeps its identity only if that is stored. */
    private static PeerFixture restart(MemoryDisk disk) {
        return new PeerFixture(1, 3, disk, ObserverConfig.DEFAULT, 2);
    }

    /** The servers that start after a crash in {@code scenario}, and another crash in the next startup. */
    private static List<PeerFixture> afterCrashes(MemoryDisk disk, Consumer<MemoryDisk> scenario) {
        return disk.crashStatesOf(scenario).stream()
                .flatMap(state -> state.crashStatesOf(IdentityCrashTest::restart).stream())
                .map(IdentityCrashTest::restart)
                .toList();
    }

    private static MemoryDisk wroteAlone(Kind kind) {
        return diskOf(1, ALL).log(entries(2, 1, 1)).epochs(2, 2).marked(new StandaloneMark(2, SHARED, kind));
    }

    private static PeerFixture takesFork(MemoryDisk disk) {
        PeerFixture one = new PeerFixture(1, 3, disk);
        ScriptedLeader leader = findsLeader(one, FORK, START).leaderInfo(3, FORK);
        leader.snap(START, MemoryDisk.tree(List.of(entry(1, 1), entry(1, 2), entry(2, 1))))
                .newLeader(3)
                .upToDate();
        assertThat(one.status().isServing()).isTrue();
        return one;
    }

    @ParameterizedTest
    @EnumSource(names = {"STANDALONE", "ONLY_MEMBER"})
    void aForkKeepsOneIdAndItsParentUntilItIsShared(Kind kind) {
        EnsembleId id = lastOf(restart(wroteAlone(kind))).ensemble();

        assertThat(id).isNotEqualTo(ID);
        assertThat(afterCrashes(wroteAlone(kind), disk -> restart(disk).leadsWith(2)))
                .map(server -> lastOf(server).provenance().with(Admissions.NONE))
                .containsOnly(ALL.forked(id, SHARED, START));
    }

    @Test
    void aForkIsAnnouncedOnlyAfterItsIdIsStored() {
        assertThat(restart(wroteAlone(Kind.STANDALONE)).effects())
                .map(effect -> effect.getClass().getSimpleName())
                .filteredOn(name -> name.startsWith("Store") || name.equals("SendNotification"))
                .startsWith("StoreAdmissions", "StoreEnsembleId", "SendNotification");
    }

    @Test
    void aForkThatRunsAloneAgainStillContinuesItsFormerPeers() {
        MemoryDisk disk = restart(wroteAlone(Kind.STANDALONE)).disk();
        EnsembleId first = disk.ensemble();
        PeerFixture.standalone(disk).disk().log(entries(3, 1, 1));

        Provenance second = lastOf(restart(disk)).provenance();

        assertThat(second.ensemble()).isNotIn(ID, first);
        assertThat(second.continues(ALL, SHARED)).isTrue();
    }

    @Test
    void aMemberThatLogsNothingAloneAlwaysReturnsAsItWas() {
        assertThat(afterCrashes(diskOf(1, ALL), PeerFixture::standalone))
                .map(server -> lastOf(server).stored())
                .containsOnly(new Stored(1, SHARED, ALL, true, false));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMemberWithoutTransactionsReturnsWithItsEpoch(boolean isStandalone) {
        MemoryDisk idle = new MemoryDisk().epochs(1, 1).recorded(directoryOf(1), ALL);
        PeerFixture alone = isStandalone ? PeerFixture.standalone(idle) : new PeerFixture(1, 1, idle);

        assertThat(lastOf(restart(alone.disk())).stored()).isEqualTo(new Stored(1, Zxid.ZERO, ALL));
    }

    @Test
    void aFollowerStoresTheProvenanceThenTheHistoryAndThenTheEpoch() {
        assertThat(writesOf(takesFork(diskOf(1, ALL))))
                .containsExactly(
                        "StoreAcceptedEpoch",
                        "StoreAdmissions",
                        "StoreEnsembleId",
                        "InstallSnapshot",
                        "StoreCurrentEpoch");
    }

    /** Two such servers could otherwise elect each other, and replace the writes of the fork. */
    @Test
    void aFormerPeerHasTheIdOfAForkOnlyTogetherWithItsWrites() {
        assertThat(afterCrashes(diskOf(1, ALL), IdentityCrashTest::takesFork))
                .allSatisfy(server ->
                        assertThat(lastOf(server).ensemble()).isEqualTo(server.hasApplied(START) ? OTHER : ID));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aServerWithoutTransactionsNeverLeadsUnderTheIdOfAFork(int epoch) {
        MemoryDisk blank = new MemoryDisk().epochs(epoch, epoch);
        for (PeerFixture server : afterCrashes(blank, IdentityCrashTest::takesFork)) {
            server.leadsWith(2);

            assertThat(server.status().isServing()).isTrue();
            assertThat(server.disk().ensemble().equals(OTHER)).isEqualTo(server.hasApplied(START));
        }
    }

    @Test
    void aFounderHasAdmittedItsFollowerOnceItHasAnEpoch() {
        assertThat(afterCrashes(new MemoryDisk(), disk -> restart(disk).leadsWith(2)))
                .allSatisfy(server -> {
                    Admissions known = lastOf(server).provenance().admissions();
                    assertThat(known.isNew(new ServerId(2), 7))
                            .isEqualTo(server.disk().currentEpoch() == 0);
                    assertThat(known.isNew(new ServerId(3), 7)).isTrue();
                });
    }

    @Test
    void aNewServerKeepsItsDirectoryOnceItHasPromised() {
        PeerFixture one = new PeerFixture(1, 3);
        ScriptedLeader leader = findsLeader(one, ensembleOf(3, 2, 3), SHARED);
        long directory = requireNonNull(leader.greeting().directory());
        one.holdStorage();
        leader.leaderInfo(2, ensembleOf(3, 2, 3));
        assertThat(writesOf(one)).containsExactly("StoreAdmissions", "StoreAcceptedEpoch");
        assertThat(leader.got()).noneMatch(packet -> packet.startsWith("ACKEPOCH"));

        Provenance admitted = ALL.with(ensembleOf(3, 2, 3).admissions().admit(new ServerId(1), directory));
        PeerFixture restarted = hears(restart(one.stored().disk()), 2, admitted, SHARED);

        assertThat(restarted.toldTo(2)).endsWith("LOOKING (2, (1,2), 1)");
    }

    @Test
    void aNewServerThatCrashesWhileItJoinsStillVotes() {
        MemoryDisk promised = new MemoryDisk().recorded(directoryOf(1), Provenance.founded(EnsembleId.NONE));
        Consumer<MemoryDisk> joins = disk -> findsLeader(restart(disk), ALL, SHARED)
                .leaderInfo(2, ALL)
                .diff(SHARED)
                .sendsCommitted(entries(1, 1, 2))
                .newLeader(2);

        assertThat(afterCrashes(promised, joins))
                .allSatisfy(server ->
                        assertThat(hears(server, 2, ALL, START).toldTo(2)).endsWith("LOOKING (2, (2,1), 2)"));
    }

    @Test
    void aRestartedMemberStoresOnlyItsEpochs() {
        PeerFixture one = restart(diskOf(1, ALL));

        findsLeader(one, ALL, SHARED)
                .leaderInfo(2, ALL)
                .diff(SHARED)
                .newLeader(2)
                .upToDate();

        assertThat(writesOf(one)).containsExactly("StoreAcceptedEpoch", "StoreCurrentEpoch");
    }

    @Test
    void theRecordOfAnotherIdIsIgnored() {
        assertThat(lastOf(restart(diskOf(1, ALL).ofEnsemble(OTHER))).provenance())
                .isEqualTo(Provenance.unrecorded(OTHER));
    }

    @ParameterizedTest
    @CsvSource({"5, 5, true", "5, 6, false", "0, 0, false"})
    void everyVoterIsNewToARecoveredHistoryOnlyInItsRecoveryEpoch(long recovered, long current, boolean isNew) {
        MemoryDisk disk = new MemoryDisk().log(entries(recovered, 1, 1)).epochs(current, current);
        disk.ofEnsemble(recovered == 0 ? ID : EnsembleId.ofRecovery(recovered, 42));

        assertThat(lastOf(restart(disk)).provenance().admissions().isNew(new ServerId(2), 7))
                .isEqualTo(isNew);
    }

    @Test
    void aRepairedHistoryThatWasWrittenAloneBecomesAFork() {
        Damage damage = new Damage("log.1 is damaged", "", new RepairMessage.Request(z(1, 1), SHARED));
        PeerFixture one = restart(wroteAlone(Kind.STANDALONE).damaged(damage));
        assertThat(lastOf(one).stored()).isEqualTo(new Stored(-1, Zxid.NONE, ALL));

        one.disk().damaged(null);
        one.step(new Event.RepairApplied(new ServerId(2), null));

        assertThat(lastOf(one).stored())
                .isEqualTo(lastOf(restart(wroteAlone(Kind.STANDALONE))).stored());
    }

    @Test
    void theIdFileMatchesTheClaimAfterEveryCrash() {
        assertThat(afterCrashes(diskOf(1, ALL), IdentityCrashTest::takesFork))
                .allSatisfy(server -> assertThat(server.disk().ensemble())
                        .isEqualTo(lastOf(server).ensemble()));
    }

    @Test
    void aForkKeepsItsAdmissionsAcrossARestart() {
        MemoryDisk disk = restart(wroteAlone(Kind.STANDALONE)).disk();
        disk.recorded(7, disk.record().provenance().with(ALL.admissions()));

        assertThat(lastOf(restart(disk)).provenance().admissions()).isEqualTo(ALL.admissions());
    }
}
