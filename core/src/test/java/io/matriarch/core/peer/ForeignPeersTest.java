package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.HistoryOrigin.StandaloneMark;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.session.SessionRules;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.PeerState;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The members that a server reports as belonging to another ensemble (ZAB-20). */
class ForeignPeersTest {
    private static final EnsembleId OWN = new EnsembleId(11);
    private static final EnsembleId OTHER = new EnsembleId(13);
    private static final Zxid LAST = Zxid.of(2, 1);

    private final PeerFixture one = new PeerFixture(
            1, 3, new MemoryDisk().snapshot(LAST, List.of()).epochs(2, 2).ofEnsemble(OWN));

    private static HistoryClaim blank(EnsembleId id) {
        return new HistoryClaim(id, true, Zxid.ZERO, null);
    }

    /** The server adopts its leader's ID during synchronization, and sends no notification afterward. */
    @ParameterizedTest
    @EnumSource(names = {"LOOKING", "FOLLOWING"})
    void aBlankServerWithTheIdOfAnAbandonedLeaderIsNotForeign(PeerState state) {
        one.claims(3, PeerState.LEADING, 3, LAST, new HistoryClaim(OWN, false, LAST, null))
                .claims(2, state, 3, Zxid.ZERO, blank(OTHER));

        assertThat(one.status().integrity().foreignPeers()).isEmpty();
        assertThat(one.effects(Effect.Trace.class))
                .map(Effect.Trace::event)
                .noneMatch(TraceEvent.ForeignHistory.class::isInstance);
    }

    @Test
    void aBlankServerDoesNotWarnAboutTheLeaderWhoseIdItWillAdopt() {
        PeerFixture blank = new PeerFixture(1, 3, new MemoryDisk().epochs(1, 1).ofEnsemble(OWN));

        blank.claims(3, PeerState.LEADING, 3, Zxid.ZERO, blank(OTHER));

        assertThat(blank.traced(TraceEvent.ForeignHistory.class)).isEmpty();
    }

    @Test
    void blankServersThatFormedAnotherEnsembleAreForeign() {
        one.claims(2, PeerState.FOLLOWING, 3, Zxid.ZERO, blank(OTHER))
                .claims(3, PeerState.LEADING, 3, Zxid.ZERO, blank(OTHER));

        assertThat(one.status().integrity().foreignPeers()).hasSize(2);
    }

    /** Simulator seed 2132. */
    @Test
    void aServerWithForeignDataLeavesReadOnlyMode() {
        PeerFixture server = new PeerFixture(
                1,
                3,
                new MemoryDisk().snapshot(LAST, List.of()).epochs(2, 2).ofEnsemble(OWN),
                new SessionRules(false, false, true, false));
        HistoryClaim other = new HistoryClaim(OTHER, false, LAST, null);
        server.claims(3, PeerState.LOOKING, 3, LAST, other).afterMillis(5000);
        assertThat(server.status().isReadOnly())
                .as("one foreign server is not a quorum")
                .isTrue();

        server.claims(2, PeerState.LOOKING, 3, LAST, other);
        assertThat(server.status().isReadOnly()).isFalse();
        assertThat(server.afterMillis(5000).status().isReadOnly()).isFalse();
    }

    /** Its notification could otherwise replace the configuration, and then count as a member's vote. */
    @Test
    void aNonMemberWithOtherDataIsIgnored() {
        one.claims(4, PeerState.LOOKING, 4, LAST, new HistoryClaim(OTHER, false, LAST, null));

        assertThat(one.effects(Effect.SendNotification.class))
                .noneMatch(sent -> sent.to().value() == 4);
    }

    /** A server without an ID passes on a vote that does not show the candidate's ensemble. */
    @Test
    void aVoteIsWithdrawnWhenItsCandidateTurnsOutToBeForeign() {
        PeerFixture server = new PeerFixture(
                1, 5, new MemoryDisk().snapshot(LAST, List.of()).epochs(2, 2).ofEnsemble(OWN));
        HistoryClaim own = new HistoryClaim(OWN, false, LAST, null);
        server.looks(2, 5, LAST, 2).claims(5, PeerState.LOOKING, 5, LAST, new HistoryClaim(OTHER, false, LAST, null));

        server.forget().claims(3, PeerState.LOOKING, 4, LAST, own).claims(4, PeerState.LOOKING, 4, LAST, own);

        assertThat(server.toldTo(3)).last().isEqualTo("LOOKING (4, (2,1), 2)");
    }

    @Test
    void aForeignLeaderIsNotReportedAsUnreachable() {
        one.looks(2, 3, LAST, 2).afterMillis(500);
        ScriptedLeader leader = one.dialed().accepts();

        one.claims(3, PeerState.LEADING, 3, LAST, new HistoryClaim(OTHER, false, LAST, null));

        assertThat(leader.got()).endsWith("CLOSED");
        assertThat(one.afterMillis(5000).traced(TraceEvent.LeaderUnreachable.class))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, true, false", "false, false, true"})
    void thereIsNoWarningIfTheSideWithoutZnodesIsAboutToGiveWay(boolean hasOwn, boolean hasTheirs, boolean warns) {
        MemoryDisk disk = new MemoryDisk().snapshot(LAST, hasOwn ? List.of(entry(2, 1)) : List.of());
        PeerFixture server = new PeerFixture(1, 3, disk.epochs(2, 2).ofEnsemble(OWN));
        HistoryClaim.Presence presence = new HistoryClaim.Presence(0, 0, false, hasTheirs);

        server.claims(2, PeerState.LOOKING, 2, LAST, new HistoryClaim(OTHER, false, LAST, null).with(presence));

        assertThat(server.traced(TraceEvent.ForeignHistory.class)).hasSize(warns ? 1 : 0);
    }

    @Test
    void aLookingServerWithOtherDataIsForeign() {
        one.claims(2, PeerState.LOOKING, 2, LAST, new HistoryClaim(OTHER, false, LAST, null));

        assertThat(one.status().integrity().foreignPeers()).containsValue(OTHER);
    }

    @Test
    void aDisconnectedServerIsNoLongerReported() {
        one.claims(2, PeerState.LOOKING, 2, LAST, new HistoryClaim(OTHER, false, LAST, null))
                .step(new Event.ElectionLinkDown(new ServerId(2)));

        assertThat(one.status().integrity().foreignPeers()).isEmpty();
    }

    @Test
    void theWarningIsRepeatedOnceAMinute() {
        for (int seconds = 0; seconds <= 120; seconds += 10) {
            one.claims(2, PeerState.LOOKING, 2, LAST, new HistoryClaim(OTHER, false, LAST, null))
                    .isAwayFor(10_000);
        }

        assertThat(one.traced(TraceEvent.ForeignHistory.class)).hasSize(3);
    }

    /** ZAB-20. The server shared transaction 2 with its former peers, and wrote 3 and 4 standalone. */
    @ParameterizedTest
    @CsvSource({
        "zookeeper, 2, false",
        "zookeeper, 3, true",
        "zookeeper, 4, false",
        "zookeeper, 5, true",
        "matriarch, 4, false",
        "matriarch, 5, true",
        "blank, 5, false"
    })
    void aServerWithoutAnIdIsForeignToAStandaloneHistoryUnlessItHasTheSharedPartOrACopy(
            String sender, int counter, boolean isForeign) {
        StandaloneMark mark = new StandaloneMark(1, Zxid.of(1, 2), StandaloneMark.Kind.STANDALONE);
        PeerFixture server = new PeerFixture(
                1, 3, new MemoryDisk().log(entries(1, 1, 4)).epochs(1, 1).marked(mark));
        Zxid voted = Zxid.of(1, counter);
        HistoryClaim claim = switch (sender) {
            case "matriarch" -> new HistoryClaim(EnsembleId.NONE, false, voted, null);
            case "blank" -> blank(EnsembleId.NONE);
            default -> null;
        };

        server.claims(2, PeerState.LOOKING, 3, voted, claim);
        assertThat(server.toldTo(3).contains("LOOKING (3, (1," + counter + "), 1)"))
                .isEqualTo(counter == 4);
        if (claim == null) {
            server.looks(3, 3, voted, 1); // only its own vote shows the history of a ZooKeeper server
        }

        assertThat(server.traced(TraceEvent.ForeignHistory.class))
                .filteredOn(warning -> warning.sentence().contains("another ensemble"))
                .hasSize(isForeign ? 1 : 0);
    }
}
