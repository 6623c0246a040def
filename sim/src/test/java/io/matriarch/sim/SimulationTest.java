package io.matriarch.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.junit.Smoke;
import io.matriarch.junit.VerifyTier;
import io.matriarch.sim.apache.ApacheRelease;
import io.matriarch.sim.world.CoverageCounters;
import io.matriarch.sim.world.Fault;
import io.matriarch.sim.world.Focus;
import io.matriarch.sim.world.World;
import io.matriarch.sim.world.WorldParts;
import io.matriarch.sim.world.WorldResult;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

@VerifyTier
class SimulationTest {
    private static final int SEEDS = 200;
    /** Enough for one run of each focus. */
    private static final int SMOKE_SEEDS = 32;

    private static final long DURATION_MILLIS = 10_000;

    /** The search: ZAB-18, ELECTION-8, CLIENT-16, in every world, then healing and progress. */
    @Test
    @Smoke
    void everyInvariantHoldsInEachFocus() {
        assertThat(LongStream.rangeClosed(1, SMOKE_SEEDS).mapToObj(Focus::of)).contains(Focus.values());
        assertInvariantsHold(1, SMOKE_SEEDS);
    }

    @Test
    void everyInvariantHoldsInTwoHundredWorlds() {
        assertInvariantsHold(SMOKE_SEEDS + 1, SEEDS - SMOKE_SEEDS);
    }

    private static void assertInvariantsHold(long firstSeed, int seeds) {
        SimulationReport report = SimulationRunner.run(
                SimulationOptions.of(seeds, firstSeed).withDurationMillis(DURATION_MILLIS), SimulationProgress.NONE);
        assertThat(report.failures()).isEmpty();
        assertThat(report.seedsRun()).isEqualTo(seeds);
        assertThat(report.acknowledgedWrites()).as("the worlds are not idle").isGreaterThan(seeds * 50L);
    }

    /** Where members change, a server that changes its role loses its clients, and those lose their local sessions. */
    @Test
    void aWorldWithoutFaultsKeepsEverySession() {
        int kept = 0;
        for (long seed = 1; seed <= 5; seed++) {
            List<String> trace = new ArrayList<>();
            SimulationReport report = SimulationRunner.run(
                    SimulationOptions.of(1, seed).withFaults(Set.of()).withTrace(trace::add), SimulationProgress.NONE);
            assertThat(report.failures()).isEmpty();
            if (trace.get(0).contains("isReconfigurable=false")) {
                kept++;
                assertThat(trace.stream().filter(line -> line.contains("reason=expired")))
                        .isEmpty();
            }
        }
        assertThat(kept).isPositive();
    }

    /**
     * Of what Apache's leader counts this is left out: an acknowledgement of what it has told its follower to cut since
     * (ApacheServer), here one that was still on its way when the follower was back already.
     */
    @Test
    void anAcknowledgementFromBeforeAReturnCountsForNothing() {
        SimulationReport report = SimulationRunner.run(SimulationOptions.of(1, 2_000_602), SimulationProgress.NONE);
        assertThat(report.failures()).isEmpty();
    }

    @Test
    void equalSeedsGiveEqualEffects() {
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(hashOf(seed)).isEqualTo(hashOf(seed));
        }
    }

    @Test
    void differentSeedsGiveDifferentWorlds() {
        assertThat(hashOf(1)).isNotEqualTo(hashOf(2));
    }

    /** A trace changes nothing, so that a replay shows the world that failed. */
    @Test
    void aTraceDoesNotChangeTheWorld() {
        WorldResult traced =
                new World(3, EnumSet.allOf(Fault.class), WorldParts.CORRECT, line -> {}, true).run(DURATION_MILLIS);
        assertThat(traced.traceHash()).isEqualTo(hashOf(3));
    }

    @Test
    void whatWasReachedIsCounted() {
        SimulationReport report = SimulationRunner.run(
                SimulationOptions.of(40, 1).withDurationMillis(DURATION_MILLIS), SimulationProgress.NONE);
        assertThat(report.reached().of(CoverageCounters.SERVERS, "Matriarch")).isGreaterThan(40);
        assertThat(report.reached().of(CoverageCounters.SERVERS, "R3_9_5")).isPositive();
        assertThat(report.reached().of(CoverageCounters.SYNCS, "Matriarch DIFF"))
                .isPositive();
        assertThat(report.reached().of(CoverageCounters.LED, "Matriarch")).isPositive();
        assertThat(report.reached().of(CoverageCounters.FAULTS, "KILL")).isPositive();
    }

    /** ZAB-14: members join, leave and change roles under leaders of both kinds, and leaders that leave name another. */
    @Test
    void membersOfMixedEnsemblesChange() {
        SimulationReport report = SimulationRunner.run(
                SimulationOptions.of(40, 1).withDurationMillis(DURATION_MILLIS),
                WorldParts.CORRECT.withBias(WorldParts.Bias.MIXED_RECONFIGURED),
                SimulationProgress.NONE);
        assertThat(report.failures()).isEmpty();
        assertThat(report.reached().of(CoverageCounters.CONFIGURATIONS, "Matriarch"))
                .isPositive();
        assertThat(report.reached().of(CoverageCounters.CONFIGURATIONS, "Matriarch hands over"))
                .isPositive();
        for (ApacheRelease release : ApacheRelease.values()) {
            assertThat(report.reached().of(CoverageCounters.CONFIGURATIONS, release.name()))
                    .as(release.name())
                    .isPositive();
            assertThat(report.reached().of(CoverageCounters.CONFIGURATIONS, release + " hands over"))
                    .as(release.name())
                    .isPositive();
        }
    }

    /** ZAB-15: followers of both kinds serve observers of both kinds; Apache's observers go nowhere else. */
    @Test
    void followersOfMixedEnsemblesServeObservers() {
        SimulationReport report = SimulationRunner.run(
                SimulationOptions.of(60, 1).withDurationMillis(DURATION_MILLIS),
                WorldParts.CORRECT.withBias(WorldParts.Bias.MIXED_OBSERVED),
                SimulationProgress.NONE);
        assertThat(report.failures()).isEmpty();
        for (ApacheRelease release : ApacheRelease.values()) {
            if (release.servesObservers()) {
                assertThat(report.reached().of(CoverageCounters.OBSERVING, "Matriarch at " + release))
                        .as(release.name())
                        .isPositive();
                assertThat(report.reached().of(CoverageCounters.OBSERVING, release + " at Matriarch"))
                        .as(release.name())
                        .isPositive();
            }
        }
    }

    /** ZAB-12, CLIENT-19: servers of both kinds make local sessions known to leaders of both, and serve readers. */
    @Test
    void mixedEnsemblesHaveLocalSessionsAndReaders() {
        SimulationReport report = SimulationRunner.run(
                SimulationOptions.of(60, 1).withDurationMillis(DURATION_MILLIS),
                WorldParts.CORRECT.withBias(WorldParts.Bias.MIXED_SESSIONS),
                SimulationProgress.NONE);
        assertThat(report.failures()).isEmpty();
        assertThat(report.reached().of(CoverageCounters.READERS, "Matriarch")).isPositive();
        for (ApacheRelease release : ApacheRelease.values()) {
            assertThat(report.reached().of(CoverageCounters.UPGRADES, release + " under Matriarch"))
                    .as(release.name())
                    .isPositive();
            assertThat(report.reached().of(CoverageCounters.UPGRADES, "Matriarch under " + release))
                    .as(release.name())
                    .isPositive();
            assertThat(report.reached().of(CoverageCounters.READERS, release.name()))
                    .as(release.name())
                    .isPositive();
        }
    }

    /** ZAB-R37: a stalled leader expires two sessions, and reads a report of the second while its closeSession waits. */
    @Test
    void activityThatIsReportedAfterAnExpiryIsNoViolation() {
        SimulationReport report =
                SimulationRunner.run(SimulationOptions.of(1, 934_157_487), WorldParts.CORRECT, SimulationProgress.NONE);
        assertThat(report.failures()).isEmpty();
    }

    /** ELECTION-3.5, ELECTION-3.8: whoever sees it lets an Apache server forget two voters that were only proposed to it. */
    @Test
    void anApacheServerThatAProposalLocksOutIsLetInAgain() {
        SimulationReport report = SimulationRunner.run(
                SimulationOptions.of(1, 101_529),
                WorldParts.CORRECT.withBias(WorldParts.Bias.MIXED_RECONFIGURED),
                SimulationProgress.NONE);
        assertThat(report.failures()).isEmpty();
    }

    @Test
    void severalJobsRunTheSameWorlds() {
        SimulationOptions options = SimulationOptions.of(6, 1).withDurationMillis(2000);
        SimulationReport one = SimulationRunner.run(options, SimulationProgress.NONE);
        SimulationReport two = SimulationRunner.run(options.withJobs(2), SimulationProgress.NONE);
        assertThat(two.seedsRun()).isEqualTo(6);
        assertThat(two.requests()).isEqualTo(one.requests());
        assertThat(two.virtualMillis()).isEqualTo(one.virtualMillis());
        assertThat(two.reached()).hasToString(one.reached().toString());
    }

    @Test
    void aRunThatMayTakeNoTimeRunsOneWorld() {
        SimulationReport report = SimulationRunner.run(
                SimulationOptions.of(1000, 1).withDurationMillis(500).withLimitMillis(0), SimulationProgress.NONE);
        assertThat(report.seedsRun()).isEqualTo(1);
    }

    @Test
    void progressIsReportedAfterEachSeed() {
        List<Integer> seeds = new ArrayList<>();
        SimulationRunner.run(SimulationOptions.of(3, 1).withDurationMillis(500), soFar -> seeds.add(soFar.seedsRun()));
        assertThat(seeds).containsExactly(1, 2, 3);
    }

    private static long hashOf(long seed) {
        return new World(seed, EnumSet.allOf(Fault.class), WorldParts.CORRECT, null, true)
                .run(DURATION_MILLIS)
                .traceHash();
    }
}
