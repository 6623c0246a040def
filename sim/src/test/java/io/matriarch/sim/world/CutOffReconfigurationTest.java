package io.matriarch.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.matriarch.core.election.ElectionDefects;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.sim.Defect;
import io.matriarch.sim.apache.ApacheRelease;
import io.matriarch.sim.time.RandomSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * All servers stopped while a reconfiguration was proposed and nobody had agreed to it. Members have it on disk; whoever is to join knows the
 * members as they were, and itself. Started again, they complete it, or go on without it (ELECTION-3.12, ZAB-14).
 *
 * <p>{@code -Dmatriarch.changes=1000} draws as many, from {@code -Dmatriarch.first=1} on.
 */
class CutOffReconfigurationTest {
    private static final int TICK_MILLIS = 200;
    private static final int FEW = 40;
    private static final int CHANGES = Integer.getInteger("matriarch.changes", FEW);
    private static final int FIRST = Integer.getInteger("matriarch.first", 1);

    @ParameterizedTest
    @CsvSource({"pp., ppp", "pp..., ooppp", "pp..., ..ppp", "ppo, ppp", "ppo., ..pp", "ppo, .pp"})
    void whatAllMembersHaveIsCompleted(String before, String after) {
        MembershipPattern change = new MembershipPattern(before, after);
        Configuration last = restart(1, change, WorldParts.CORRECT, new TreeMap<>(), change::isMemberBefore);
        assertThat(last.equalsIgnoringVersion(MembersOnDisk.configuration(0, after)))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"pp..., ooppp, 1, 4", "pp..., ooppp, 2, 5", "ppo., ..pp, 3, 3"})
    void withApachesAmongThem(String before, String after, int one, int other) {
        MembershipPattern change = new MembershipPattern(before, after);
        TreeMap<Integer, ApacheRelease> apache = new TreeMap<>();
        apache.put(one, ApacheRelease.R3_9_5);
        apache.put(other, ApacheRelease.R3_9_5);
        Configuration last = restart(1, change, WorldParts.CORRECT, apache, change::isMemberBefore);
        assertThat(last.equalsIgnoringVersion(MembersOnDisk.configuration(0, after)))
                .isTrue();
    }

    @Test
    void inAnyRolesWhoeverHasIt() {
        List<String> failed = new ArrayList<>();
        for (int seed = FIRST; seed < FIRST + CHANGES; seed++) {
            RandomSource random = new RandomSource(seed).fork("cut off");
            MembershipPattern change = MembershipPattern.of(random);
            int holders = random.below(1 << change.servers());
            try {
                restart(seed, change, WorldParts.CORRECT, new TreeMap<>(), sid -> (holders >> (sid - 1) & 1) == 1);
            } catch (AssertionError | RuntimeException e) {
                failed.add(
                        seed + ": " + change + " held by " + Integer.toBinaryString(holders) + ": " + e.getMessage());
            }
        }
        assertThat(failed).isEmpty();
    }

    /** The rule that it rests on, taken out. */
    @Test
    void withoutTheVotesOfThoseThatKnowOfNoneNobodyLeads() {
        Defect defect =
                Defect.changes("election.FastElectionAttempt.recordLookingVote", ElectionDefects.OnlyVotersVote.class);
        MembershipPattern change = new MembershipPattern("pp...", "ooppp");
        assertThatThrownBy(() -> defect.during(
                        () -> restart(1, change, WorldParts.CORRECT, new TreeMap<>(), change::isMemberBefore)))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("it happens within 30 s");
    }

    /** Starts all servers from these files, waits until all serve with one configuration, and answers that. */
    private static Configuration restart(
            int seed,
            MembershipPattern change,
            WorldParts parts,
            SortedMap<Integer, ApacheRelease> apache,
            IntPredicate hasIt) {
        int others = change.servers() - change.votersBefore();
        WorldPlan plan = ScriptedPlan.reconfigurable(change.votersBefore(), others, apache, TICK_MILLIS);
        ScriptedWorld world = new ScriptedWorld(seed, plan, parts);
        Configuration agreed = MembersOnDisk.configuration(MembersOnDisk.AGREED, change.before());
        Configuration proposed = MembersOnDisk.configuration(MembersOnDisk.PROPOSED, change.after());
        for (int sid = 1; sid <= change.servers(); sid++) {
            Configuration known = change.isMemberBefore(sid) ? agreed : MembersOnDisk.ofJoiner(agreed, sid);
            MembersOnDisk.write(world.host(sid), known, hasIt.test(sid) ? proposed : null);
            world.host(sid).start();
        }
        world.until(() -> world.isAtRest(change.servers()));
        return world.configuration(1);
    }
}
