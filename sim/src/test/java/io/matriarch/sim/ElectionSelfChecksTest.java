package io.matriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.election.ElectionDefects;
import io.matriarch.core.peer.PeerDefects;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.sim.world.Fault;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.World;
import io.matriarch.sim.world.WorldParts;
import java.util.EnumSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests that a server with a planted defect stops itself, without the help of the simulator's checks. */
@ReleaseTier
class ElectionSelfChecksTest {
    @Test
    void aVoteForAnOlderHistoryStopsTheServer() {
        Defect.changes("election.CandidateFilter.abstention", ElectionDefects.ForAnyHistory.class)
                .during(() -> assertStops(Focus.UNREACHABLE_LEADERS, "ELECTION-8.1"));
    }

    @Test
    void joiningALeaderWithoutItsReportStopsTheServer() {
        Defect.changes("election.SettledVotes.leaderNamedIn", ElectionDefects.AnyonesWord.class)
                .during(() -> assertStops(Focus.ELECTIONS, "ELECTION-8.4"));
    }

    @Test
    void adoptingAConfigurationWhileServingStopsTheServer() {
        Defect.changes("peer.Following.notified", PeerDefects.AdoptsAlways.class)
                .and(Defect.changes("peer.Leading.notified", PeerDefects.AdoptsAlways.class))
                .during(() -> assertStops(Focus.MEMBERSHIP, "ELECTION-8.12"));
    }

    private static void assertStops(Focus focus, String invariant) {
        boolean stops = LongStream.iterate(1, seed -> seed + 1)
                .filter(seed -> Focus.of(seed) == focus)
                .limit(200)
                .mapToObj(seed -> new World(seed, EnumSet.allOf(Fault.class), WorldParts.CORRECT, null, false))
                .map(world -> world.run(SimulationOptions.DEFAULT_DURATION_MILLIS))
                .anyMatch(result -> String.valueOf(result.violation()).contains(invariant + " is violated"));
        assertThat(stops).as("a server reports a violation of %s", invariant).isTrue();
    }
}
