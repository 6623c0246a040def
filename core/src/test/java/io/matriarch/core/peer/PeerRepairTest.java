package io.matriarch.core.peer;

import static io.matriarch.core.peer.Entries.entries;
import static io.matriarch.core.peer.Entries.entry;
import static io.matriarch.core.peer.Entries.z;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.port.Damage;
import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.EnsembleId;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.HistoryClaim;
import io.matriarch.wire.election.PeerState;
import io.matriarch.wire.election.RepairMessage;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** DISK-12: the exchange of log records between a damaged server and its peers. */
class PeerRepairTest {
    private static final EnsembleId OWN = new EnsembleId(11);
    private static final Zxid LAST = z(1, 5);
    private static final ServerId TWO = new ServerId(2);
    private static final ServerId THREE = new ServerId(3);
    private static final int GRACE_MILLIS = 5_000;

    private static final RepairMessage.Request NEED = new RepairMessage.Request(LAST, z(1, 3));
    private static final RepairMessage.Response RECORDS =
            new RepairMessage.Response(LAST, z(1, 4), List.of(entry(1, 4).payload()));
    private static final RepairMessage.Response UNAVAILABLE = RepairMessage.Response.unavailable(LAST);
    private static final Damage DAMAGE = new Damage("record 4 is corrupt", "Restore a backup", NEED);
    private static final Damage NEXT_DAMAGE =
            new Damage("record 2 is corrupt", "Restore a backup", new RepairMessage.Request(z(1, 3), z(1, 1)));

    private final PeerFixture one = server(DAMAGE);

    private static PeerFixture server(@Nullable Damage damage) {
        return new PeerFixture(
                1,
                3,
                new MemoryDisk()
                        .log(entries(1, 1, 5))
                        .epochs(1, 1)
                        .ofEnsemble(OWN)
                        .damaged(damage));
    }

    private static PeerFixture hears(PeerFixture server, long from, Zxid last) {
        return server.claims(from, PeerState.LOOKING, from, last, new HistoryClaim(OWN, false, last, null));
    }

    /** Server 2 is intact and server 3 is damaged, so no leader can be elected without server 1. */
    private static PeerFixture hearsBothPeers(PeerFixture server) {
        return hears(hears(server, 2, LAST), 3, Zxid.NONE);
    }

    private PeerFixture receives(ServerId from, RepairMessage message) {
        return one.step(new Event.RepairReceived(from, message));
    }

    @Test
    void recordsAreRequestedOnFirstContactAndThenPeriodically() {
        Effect.SendRepair request = new Effect.SendRepair(TWO, NEED);

        assertThat(hears(one, 2, LAST).effects(Effect.SendRepair.class)).containsExactly(request);
        assertThat(hears(one.forget(), 2, LAST).effects(Effect.SendRepair.class))
                .isEmpty();
        assertThat(one.afterMillis(5_000).effects(Effect.SendRepair.class))
                .hasSizeGreaterThan(1)
                .containsOnly(request);
    }

    @Test
    void nothingIsExchangedWithZooKeeperAnotherEnsembleOrANonMember() {
        one.looks(2, 2, LAST, 1)
                .claims(3, PeerState.LOOKING, 3, LAST, new HistoryClaim(new EnsembleId(13), false, LAST, null));
        hears(one, 4, LAST).afterMillis(2_000);

        for (long peer = 2; peer <= 4; peer++) {
            receives(new ServerId(peer), NEED);
            receives(new ServerId(peer), RECORDS);
        }

        assertThat(one.effects())
                .doesNotHaveAnyElementsOfTypes(
                        Effect.SendRepair.class, Effect.ReadForRepair.class, Effect.ApplyRepair.class);
    }

    /** The peer may have been rolled back to ZooKeeper. */
    @Test
    void aReconnectedPeerReceivesNoRepairMessageBeforeItsNextNotification() {
        hears(one, 2, LAST);
        receives(TWO, NEED).forget().step(new Event.ElectionLinkUp(TWO));

        one.step(new Event.RepairRead(TWO, UNAVAILABLE)).afterMillis(5_000);
        assertThat(one.effects(Effect.SendRepair.class)).isEmpty();

        assertThat(hears(one, 2, LAST).effects(Effect.SendRepair.class)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aLookingServerServesOneRequestPerPeerAtATime(boolean isDamaged) {
        PeerFixture server =
                hears(server(isDamaged ? NEXT_DAMAGE : null), 2, Zxid.NONE).forget();
        Event request = new Event.RepairReceived(TWO, NEED);

        assertThat(server.step(request).step(request).effects()).containsExactly(new Effect.ReadForRepair(TWO, NEED));

        server.forget().step(new Event.RepairRead(TWO, RECORDS)).step(request);
        assertThat(server.effects())
                .containsExactly(new Effect.SendRepair(TWO, RECORDS), new Effect.ReadForRepair(TWO, NEED));
    }

    @Test
    void aServerWithALeaderServesNoRecords() {
        PeerFixture follower = server(null);
        follower.follows(3, 2);

        hears(follower, 2, Zxid.NONE).step(new Event.RepairReceived(TWO, NEED));

        assertThat(follower.effects(Effect.ReadForRepair.class)).isEmpty();
    }

    @Test
    void onlyUsefulResponsesToTheCurrentRequestReachStorage() {
        RepairMessage.Response predecessorOnly = new RepairMessage.Response(LAST, z(1, 4), List.of());
        RepairMessage.Response unrequested =
                new RepairMessage.Response(z(1, 2), z(1, 1), List.of(entry(1, 1).payload()));
        hears(one, 2, LAST);

        List.of(UNAVAILABLE, unrequested, predecessorOnly, RECORDS).forEach(response -> receives(TWO, response));

        assertThat(one.effects(Effect.ApplyRepair.class))
                .extracting(Effect.ApplyRepair::response)
                .containsExactly(predecessorOnly, RECORDS);
    }

    @Test
    void aSlowDiskQueuesNoMoreResponsesThanThereAreVoters() {
        hears(one, 2, LAST);
        for (int retry = 0; retry < 10; retry++) {
            receives(TWO, RECORDS);
        }
        assertThat(one.effects(Effect.ApplyRepair.class)).hasSize(3);

        one.forget().step(new Event.RepairApplied(TWO, DAMAGE));
        assertThat(receives(TWO, RECORDS).effects(Effect.ApplyRepair.class)).hasSize(1);
    }

    @Test
    void aRepairedServerReloadsOnceAndVotesWithItsHistory() {
        hearsBothPeers(one).holdStorage();
        receives(TWO, RECORDS);
        receives(THREE, RECORDS);
        one.disk().damaged(null);

        one.step(new Event.RepairApplied(TWO, null))
                .step(new Event.RepairApplied(THREE, null))
                .stored();

        assertThat(one.effects(Effect.ReloadDatabase.class)).hasSize(1);
        assertThat(one.status().integrity().damage()).isNull();
        assertThat(one.toldTo(2)).startsWith("LOOKING (1, -1, -1)").endsWith("LOOKING (1, (1,5), 1)");
    }

    @Test
    void afterAPartialRepairEveryPeerIsAskedForTheNextRecords() {
        hearsBothPeers(one);
        receives(THREE, UNAVAILABLE);

        receives(TWO, RECORDS).forget().step(new Event.RepairApplied(TWO, NEXT_DAMAGE));

        assertThat(one.effects())
                .containsExactly(
                        new Effect.SendRepair(TWO, NEXT_DAMAGE.need()),
                        new Effect.SendRepair(THREE, NEXT_DAMAGE.need()));
        receives(TWO, RepairMessage.Response.unavailable(NEXT_DAMAGE.need().before()));
        assertThat(one.afterMillis(2 * GRACE_MILLIS).effects(Effect.Halt.class))
                .as("server 3 may have these records")
                .isEmpty();
    }

    /** DISK-R22. Records that repair nothing count as unavailable. */
    @Test
    void theServerStopsAfterAGracePeriodIfNoPeerCanHelp() {
        hearsBothPeers(one);
        receives(THREE, UNAVAILABLE);
        receives(TWO, RECORDS).step(new Event.RepairApplied(TWO, DAMAGE));
        assertThat(one.afterMillis(GRACE_MILLIS - 1).effects())
                .doesNotHaveAnyElementsOfTypes(Effect.Halt.class, Effect.ReloadDatabase.class);

        assertThat(one.afterMillis(2_000).effects(Effect.Halt.class))
                .singleElement()
                .satisfies(halt -> {
                    assertThat(halt.isOfDamage()).isTrue();
                    assertThat(halt.reason()).contains(DAMAGE.description(), DAMAGE.advice());
                });
    }

    @ParameterizedTest
    @CsvSource({"absent, false", "intact, false", "damaged, true"})
    void aServerThatNeedsASnapshotStopsOnlyIfNoLeaderCanBeElected(String third, boolean stops) {
        PeerFixture server = hears(server(new Damage("no valid snapshot", "Restore a backup", null)), 2, LAST);
        if (!third.equals("absent")) {
            hears(server, 3, third.equals("intact") ? LAST : Zxid.NONE);
        }

        assertThat(server.afterMillis(2 * GRACE_MILLIS).effects(Effect.Halt.class))
                .hasSize(stops ? 1 : 0);
        assertThat(server.effects(Effect.SendRepair.class)).isEmpty();
    }

    @Test
    void theDamageIsLoggedAtStartupAndNotWithEveryRetry() {
        assertThat(one.afterMillis(10_000).traced(TraceEvent.Warning.class))
                .filteredOn(warning -> warning.sentence().contains(DAMAGE.description()))
                .hasSize(1);
    }
}
