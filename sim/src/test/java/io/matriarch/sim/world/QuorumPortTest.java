package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.junit.VerifyTier;
import io.matriarch.sim.Defect;
import io.matriarch.sim.apache.ApacheRelease;
import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.world.QuorumPorts.Trouble;
import io.matriarch.wire.Zxid;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An elected server whose quorum port others cannot reach, or that cannot open it, while all election ports are well. Default
 * ticks and limits, virtual time.
 */
class QuorumPortTest {
    private static final int TICK_MILLIS = 2_000;
    private static final int BOUND_MILLIS = 10_000;

    private static ScriptedWorld world(int servers, String apache, WorldParts parts) {
        TreeMap<Integer, ApacheRelease> releases = new TreeMap<>();
        sids(apache).forEach(sid -> releases.put(sid, ApacheRelease.R3_9_5));
        return new ScriptedWorld(ScriptedPlan.of(servers, 0, releases, TICK_MILLIS, HeartbeatConfig.DEFAULT), parts);
    }

    private static List<Integer> sids(String digits) {
        return digits.chars()
                .filter(Character::isDigit)
                .map(c -> c - '0')
                .boxed()
                .toList();
    }

    private static QuorumPorts ports(ScriptedWorld world) {
        return world.host(1).world().quorumPorts();
    }

    private static void block(ScriptedWorld world, int server, Trouble trouble, List<Integer> from) {
        from.forEach(sid -> ports(world).trouble(sid, server, trouble));
    }

    private static void start(ScriptedWorld world, List<Integer> order) {
        for (int sid : order) {
            world.host(sid).start();
            world.runFor(300);
        }
    }

    private static List<Integer> allBut(int sid, int servers) {
        return IntStream.rangeClosed(1, servers)
                .filter(other -> other != sid)
                .boxed()
                .toList();
    }

    /** Starts server {@code first} before all others. */
    private static void startWith(int first, ScriptedWorld world, int servers) {
        start(
                world,
                Stream.concat(Stream.of(first), allBut(first, servers).stream()).toList());
    }

    private static boolean isLed(ScriptedWorld world) {
        return world.host(1).world().leader() != null;
    }

    private static int leader(ScriptedWorld world) {
        world.until(() -> isLed(world));
        return world.host(1).world().leader().sid();
    }

    /** How long nobody leads from now on, in milliseconds. */
    private static long untilLed(ScriptedWorld world) {
        long from = world.host(1).world().heap().nowNanos();
        leader(world);
        return (world.host(1).world().heap().nowNanos() - from) / 1_000_000;
    }

    // --- servers of ours ---------------------------------------------------------------------------------------------

    @ParameterizedTest
    @CsvSource({"3, REFUSES", "3, MUTE", "3, DROPS", "5, REFUSES", "5, MUTE", "5, DROPS"})
    void whomNobodyCanFollowIsPassedOver(int servers, Trouble trouble) {
        ScriptedWorld world = world(servers, "", WorldParts.CORRECT);
        block(world, servers, trouble, allBut(servers, servers));
        startWith(servers, world, servers);
        assertThat(untilLed(world)).isLessThan(BOUND_MILLIS / 2);
        assertThat(leader(world)).isEqualTo(servers - 1);
        world.until(() -> IntStream.rangeClosed(1, servers).allMatch(world::isServing));
    }

    /** Before there was such a rule, that went on for ever. */
    @Test
    void withoutThatRuleItIsElectedAgain() {
        Defect persistent = Defect.skips("election.Reachability.passOver");
        assertThatExceptionOfType(InvariantViolation.class)
                .isThrownBy(() -> persistent.during(() -> {
                    ScriptedWorld world = world(3, "", WorldParts.CORRECT);
                    block(world, 3, Trouble.MUTE, List.of(1, 2));
                    startWith(3, world, 3);
                    world.runFor(BOUND_MILLIS);
                }))
                .satisfies(found -> assertThat(found.invariant()).isEqualTo(Invariant.UNREACHABLE_PASSED_OVER));
    }

    @ParameterizedTest
    @EnumSource(Trouble.class)
    void theNextLeaderIsPassedOverWhenTheFirstDies(Trouble trouble) {
        ScriptedWorld world = world(5, "", WorldParts.CORRECT);
        start(world, List.of(1, 2, 3, 4, 5));
        world.until(() -> IntStream.rangeClosed(1, 5).allMatch(world::isServing));
        int first = leader(world);
        int next = first == 5 ? 4 : 5;
        block(world, next, trouble, allBut(next, 5));
        world.host(first).stop();
        assertThat(untilLed(world)).isLessThan(BOUND_MILLIS / 2);
        assertThat(leader(world)).isNotEqualTo(next);
    }

    /** Those two cannot follow; the others are not disturbed. */
    @ParameterizedTest
    @EnumSource(Trouble.class)
    void whomAQuorumCanFollowLeadsWithoutTheOthers(Trouble trouble) {
        ScriptedWorld world = world(5, "", WorldParts.CORRECT);
        block(world, 5, trouble, List.of(1, 2));
        startWith(5, world, 5);
        assertThat(leader(world)).isEqualTo(5);
        long epoch = world.host(5).peer().status().currentEpoch();
        world.runFor(60_000);
        assertThat(world.host(5).peer().status().currentEpoch()).isEqualTo(epoch);
        assertThat(world.isLeading(5)).isTrue();
        ports(world).heal(world.host(5));
        world.until(() -> world.isServing(1) && world.isServing(2));
    }

    /** For each set of servers that cannot follow the one that all would elect, and each thing that can be wrong. */
    @ParameterizedTest
    @CsvSource({"3, false", "5, false", "3, true", "5, true"})
    @VerifyTier
    void whoeverCannotFollowItALeaderIsFoundInTime(int servers, boolean isNextElection) {
        for (Trouble trouble : Trouble.values()) {
            for (int set = 1; set < 1 << (servers - 1); set++) {
                int cutOff = set;
                List<Integer> from = allBut(servers, servers).stream()
                        .filter(sid -> (cutOff & 1 << (sid - 1)) != 0)
                        .toList();
                ScriptedWorld world = world(servers, "", WorldParts.CORRECT);
                if (isNextElection) {
                    start(world, allBut(servers, servers));
                    int first = leader(world);
                    world.host(servers).start();
                    world.until(() -> world.isServing(servers));
                    block(world, servers, trouble, from);
                    world.host(first).stop();
                } else {
                    block(world, servers, trouble, from);
                    startWith(servers, world, servers);
                }
                assertThat(untilLed(world)).as("%s to %s", trouble, from).isLessThan(BOUND_MILLIS * 6 / 10);
            }
        }
    }

    /** Three of five are up, and the one that two of them cannot follow is needed as a voter. */
    @ParameterizedTest
    @EnumSource(Trouble.class)
    void aServerThatNobodyCanFollowVotesForAnother(Trouble trouble) {
        ScriptedWorld world = world(5, "", WorldParts.CORRECT);
        block(world, 5, trouble, List.of(3, 4));
        start(world, List.of(5, 3, 4));
        assertThat(untilLed(world)).isLessThan(BOUND_MILLIS / 2);
        assertThat(leader(world)).isEqualTo(4);
        world.until(() -> world.isServing(3) && world.isServing(5));
    }

    @ParameterizedTest
    @CsvSource({"312", "31", "32", "23"})
    void aServerWhosePortIsTakenDoesNotStand(String order) {
        ScriptedWorld world = world(3, "", WorldParts.CORRECT);
        ports(world).take(world.host(3).world(), world.host(3), Trouble.MUTE);
        start(world, sids(order));
        assertThat(untilLed(world)).isLessThan(100);
        assertThat(leader(world)).isNotEqualTo(3);
        world.until(() -> world.isServing(3));
    }

    /** Two of three are up, and only the one that nobody can follow has all that was acknowledged. */
    @ParameterizedTest
    @EnumSource(Trouble.class)
    void nobodyLeadsWithoutWhatWasAcknowledged(Trouble trouble) {
        ScriptedWorld world = world(3, "", WorldParts.CORRECT);
        start(world, List.of(1, 2, 3));
        world.until(() -> IntStream.rangeClosed(1, 3).allMatch(world::isServing));
        int behind = leader(world) == 1 ? 2 : 1;
        world.host(behind).stop();
        int dead = 3 - behind;
        int newest = 3;
        ScriptedWriter writer = world.writer(newest, 20);
        world.until(writer::isOver);
        assertThat(writer.acknowledged()).isEqualTo(20);
        Zxid acknowledged = world.applied(newest);
        world.host(dead).stop();
        block(world, newest, trouble, allBut(newest, 3));
        world.host(behind).start();
        for (int second = 0; second < 60; second++) {
            world.runFor(1_000);
            assertThat(isLed(world)).isFalse();
        }
        ports(world).heal(world.host(newest));
        // A mute connection stays mute, and looks like a slow handshake. After a minute, its timeout has grown to
        // initLimit.
        assertThat(untilLed(world))
                .isLessThan(trouble == Trouble.MUTE ? 10 * TICK_MILLIS + BOUND_MILLIS / 2 : BOUND_MILLIS);
        assertThat(leader(world)).isEqualTo(newest);
        assertThat(acknowledged.isAfter(world.applied(newest))).isFalse();
    }

    // --- beside Apache's servers, which do not know the rule
    // ----------------------------------------------------------

    /**
     * Where a connection is accepted and not answered, Apache's followers wait for all of initLimit, 20 s; ours do not need them
     * if they are a quorum without.
     *
     * <p>If ZooKeeper servers 2 and 3 are a quorum, another leader depends on a race in server 2's final wait. With DROPS, that takes
     * 10.6 to 11.9 s, depending on the seed. With MUTE, each try costs initLimit and often fails, so there is no bound and no row.
     */
    @ParameterizedTest
    @CsvSource({
        "1, REFUSES, 1000",
        "2, REFUSES, 1000",
        "12, REFUSES, 1000",
        "3, REFUSES, 4000",
        "23, REFUSES, 4000",
        "13, REFUSES, 6000",
        "1, MUTE, 5000",
        "2, MUTE, 5000",
        "3, MUTE, 4000",
        "12, MUTE, 21000",
        "13, MUTE, 21000",
        "1, DROPS, 5000",
        "2, DROPS, 5000",
        "3, DROPS, 4000",
        "12, DROPS, 11000",
        "13, DROPS, 11000",
        "23, DROPS, 12000"
    })
    void apachesServersGetALeaderToo(String apache, Trouble trouble, int boundMillis) {
        ScriptedWorld world = world(3, apache, WorldParts.CORRECT);
        block(world, 3, trouble, List.of(1, 2));
        startWith(3, world, 3);
        assertThat(untilLed(world)).isLessThan(boundMillis);
        assertThat(leader(world)).isNotEqualTo(3);
    }

    @Test
    void apachesServersAreNotAskedToVoteForWhoeverCannotListen() {
        for (String apache : List.of("1", "2", "12")) {
            ScriptedWorld world = world(3, apache, WorldParts.CORRECT);
            ports(world).take(world.host(3).world(), world.host(3), Trouble.MUTE);
            List<Integer> order = new ArrayList<>(List.of(3, 1, 2));
            start(world, order);
            assertThat(untilLed(world)).isLessThan(100);
            world.until(() -> world.isServing(3));
        }
    }
}
