package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.election.Vote;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.sim.Defect;
import io.matriarch.sim.check.InvariantViolation;
import io.matriarch.sim.time.RandomSource;
import io.matriarch.wire.ServerId;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.bytebuddy.asm.Advice;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * All servers stop at some moment between the request for other members and the end of that change, and are started again (ZAB-14).
 *
 * <p>{@code -Dmatriarch.changes=1000} draws as many, from {@code -Dmatriarch.first=1} on.
 */
class ReconfigurationStopsTest {
    private static final int TICK_MILLIS = 200;
    private static final int FEW = 25;
    private static final int CHANGES = Integer.getInteger("matriarch.changes", FEW);
    private static final int FIRST = Integer.getInteger("matriarch.first", 1);
    /** From the request to the last word of a change, with forces of a millisecond. */
    private static final int LONGEST_MICROS = 12_000;

    private static final long AWAY_NANOS = 20_000_000;
    private static final long SECOND = 1_000_000_000;

    @Test
    void atAnyMomentInAnyRoles() {
        List<String> failed = new ArrayList<>();
        for (int seed = FIRST; seed < FIRST + CHANGES; seed++) {
            RandomSource random = new RandomSource(seed).fork("stops");
            MembershipPattern change = MembershipPattern.of(random);
            long micros = random.between(0, LONGEST_MICROS);
            try {
                stopAll(seed, random, change, micros, WorldParts.CORRECT);
            } catch (AssertionError | RuntimeException e) {
                failed.add(seed + ": " + change + " stopped after " + micros + " us: " + e.getMessage());
            }
        }
        assertThat(failed).isEmpty();
    }

    private static void stopAll(
            int seed, RandomSource random, MembershipPattern change, long micros, WorldParts parts) {
        ScriptedWorld world = begin(seed, change, parts);
        world.reconfigure(
                (int) random.between(1, change.votersBefore()), MembersOnDisk.configuration(0, change.after()));
        ScriptedWriter writer = world.writer(1, 100);
        world.runMicros(micros);
        int acknowledged = writer.acknowledged();
        for (int sid = 1; sid <= change.servers(); sid++) {
            if (random.hits(0.5)) {
                world.host(sid).losePowerFor(AWAY_NANOS);
            } else {
                world.host(sid).killFor(AWAY_NANOS);
            }
        }
        world.runFor(30);
        world.until(() -> world.isAtRest(change.servers()));
        assertThat(world.host(1).server().tree().nodeCount()).isGreaterThanOrEqualTo(acknowledged);
    }

    /** Only servers 3 and 4 have logged the write when all stop, and the word that the change is agreed has not reached them. */
    @Test
    void aWriteBehindTheChangeIsNotAcknowledgedBeforeItIsSafe() {
        assertThat(acknowledgedBeforeAllStop(WorldParts.CORRECT)).isZero();
    }

    @Test
    void committedWithTheChangeItIsLost() {
        Defect defect = Defect.answers("zab.leader.CommitTracker.hasMore", false);
        assertThatThrownBy(() -> defect.during(() -> acknowledgedBeforeAllStop(WorldParts.CORRECT)))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("server 2 is at 0x200000000 without 0x1");
    }

    private static int acknowledgedBeforeAllStop(WorldParts parts) {
        ScriptedWorld world = begin(1, new MembershipPattern("pp..", ".ppp"), parts);
        assertThat(world.isLeading(2)).isTrue();
        world.host(3).hangDisk(SECOND / 50);
        world.host(4).hangDisk(SECOND / 50);
        world.reconfigure(2, MembersOnDisk.configuration(0, ".ppp"));
        world.runFor(10);
        world.host(1).hangDisk(SECOND / 5);
        world.host(2).hangDisk(SECOND / 5);
        ScriptedWriter writer = world.writer(2, 1);
        world.runFor(5);
        world.cutOneWay(2, 3);
        world.cutOneWay(2, 4);
        world.runFor(20);
        int acknowledged = writer.acknowledged();
        for (int sid = 1; sid <= 4; sid++) {
            world.host(sid).endHang();
            world.host(sid).losePowerFor(AWAY_NANOS);
        }
        world.heal();
        world.runFor(30);
        world.until(() -> world.isAtRest(4));
        return acknowledged;
    }

    /** Server 4 has not logged the change, 3 has logged a write behind it, and both are needed. */
    @Test
    void whatOnlyAServerHasThatIsToJoinIsCut() {
        ScriptedWorld world = begin(1, new MembershipPattern("pp..", "..pp"), WorldParts.CORRECT);
        world.host(4).hangDisk(SECOND);
        world.reconfigure(1, MembersOnDisk.configuration(0, "..pp"));
        world.runFor(10);
        world.host(1).hangDisk(SECOND);
        world.host(2).hangDisk(SECOND);
        world.writer(1, 1);
        world.runFor(15);
        for (int sid = 1; sid <= 4; sid++) {
            world.host(sid).endHang();
            world.host(sid).losePowerFor(AWAY_NANOS);
        }
        world.runMicros(AWAY_NANOS / 1000 + 100); // restarted, but not yet synchronized
        assertThat(world.host(3).peer().status().lastLogged())
                .isGreaterThan(world.host(1).peer().status().lastLogged());
        world.until(() -> world.isAtRest(4));
        assertThat(world.configuration(1).equalsIgnoringVersion(MembersOnDisk.configuration(0, "..pp")))
                .isTrue();
    }

    /** Servers 1 and 2 miss the commit. Only the data of server 4 shows that it has been a voter since. */
    @ParameterizedTest
    @ValueSource(strings = {"ppp.", "pppo"})
    void anAddedServerThatLostItsConfigurationFilesKeepsWhatItAcknowledged(String before) {
        ScriptedWorld world = restartAfterReplacement(before, true);
        long epoch = world.host(4).peer().status().acceptedEpoch();

        world.runFor(5_000);
        assertThat(world.isServing(2)).isFalse();
        assertThat(world.host(4).peer().status().acceptedEpoch()).isEqualTo(epoch);

        world.host(3).start();
        world.until(() -> world.isAtRest(4));
        assertWritesSucceed(world, 4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ppp.", "pppo"})
    void anAddedServerThatLostItsConfigurationFilesCompletesTheQuorumIfItIsNotAhead(String before) {
        ScriptedWorld world = restartAfterReplacement(before, false);

        world.until(() -> world.isServing(4) && world.configuration(4).isParticipant(new ServerId(4)));
        world.runFor(1_000);

        assertWritesSucceed(world, 4);
    }

    /** Votes can be stale, so discovery alone must protect the writes. */
    @ParameterizedTest
    @ValueSource(strings = {"ppp.", "pppo"})
    void aLeaderDoesNotTruncateAnAddedServerThatLostItsConfigurationFiles(String before) {
        Defect.changes("election.CandidateFilter.isFree", VotesForAnyCandidate.class)
                .during(() -> {
                    ScriptedWorld world = restartAfterReplacement(before, true);
                    long epoch = world.host(4).peer().status().acceptedEpoch();

                    world.runFor(1_000);

                    assertThat(world.host(4).peer().status().acceptedEpoch()).isGreaterThan(epoch);
                    assertThat(world.isServing(2)).isFalse();
                });
    }

    static final class VotesForAnyCandidate {
        @Advice.OnMethodExit
        @SuppressWarnings("UnusedVariable")
        static void exit(@Advice.Argument(0) Vote proposal, @Advice.Return(readOnly = false) boolean isFree) {
            isFree = proposal.isAbstention();
        }
    }

    /** Replaces server 1 with server 4, reverts the files of server 4, and restarts all servers except the leader. */
    private static ScriptedWorld restartAfterReplacement(String before, boolean isCommitted) {
        ScriptedWorld world = begin(1, new MembershipPattern(before, ".ppp"), WorldParts.CORRECT);
        assertThat(world.isLeading(3)).isTrue();
        Configuration first = MembersOnDisk.configuration(0, before);
        world.reconfigure(3, MembersOnDisk.configuration(0, ".ppp"));
        for (int step = 0; step < LONGEST_MICROS && !hasSeenChange(world, 1, 2); step++) {
            world.runMicros(10);
        }
        world.cutOneWay(3, 1);
        world.cutOneWay(3, 2);
        if (!isCommitted) {
            IntStream.of(1, 2, 4).forEach(sid -> world.cutOneWay(sid, 3));
        }
        world.runFor(20);
        assertThat(hasSeenChange(world, 1, 2)).isTrue();
        world.host(1).stop();
        world.host(2).stop();
        if (isCommitted) {
            world.until(() -> world.isServing(4));
            assertWritesSucceed(world, 3);
        }
        world.host(3).stop();
        world.host(4).stop();
        world.heal();
        MembersOnDisk.write(world.host(4), before.endsWith("o") ? first : MembersOnDisk.ofJoiner(first, 4), null);
        IntStream.of(1, 2, 4).forEach(sid -> world.host(sid).start());
        return world;
    }

    private static boolean hasSeenChange(ScriptedWorld world, int... sids) {
        return IntStream.of(sids)
                .mapToObj(sid -> world.host(sid).peer().status())
                .allMatch(status -> !status.lastSeenConfiguration().equals(status.configuration()));
    }

    private static void assertWritesSucceed(ScriptedWorld world, int sid) {
        ScriptedWriter writer = world.writer(sid, 3);
        world.until(writer::isOver);
        assertThat(writer.acknowledged()).isEqualTo(3);
    }

    /** The members serve, and whoever is to join follows them. */
    private static ScriptedWorld begin(int seed, MembershipPattern change, WorldParts parts) {
        int voters = change.votersBefore();
        WorldPlan plan = ScriptedPlan.reconfigurable(voters, change.servers() - voters, new TreeMap<>(), TICK_MILLIS);
        ScriptedWorld world = new ScriptedWorld(seed, plan, parts);
        Configuration first = MembersOnDisk.configuration(0, change.before());
        for (int sid = 1; sid <= change.servers(); sid++) {
            Configuration known = change.isMemberBefore(sid) ? first : MembersOnDisk.ofJoiner(first, sid);
            MembersOnDisk.write(world.host(sid), known, null);
            if (sid <= voters) {
                world.host(sid).start();
            }
        }
        world.until(() -> world.isAtRest(voters));
        for (int sid = voters + 1; sid <= change.servers(); sid++) {
            world.host(sid).start();
        }
        world.until(() -> world.isAtRest(change.servers()));
        ScriptedWriter writer = world.writer(1, 3);
        world.until(writer::isOver);
        return world;
    }
}
