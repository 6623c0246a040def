package io.matriarch.core.zab.identity;

import static io.matriarch.core.zab.identity.Bounds.Step.ALONE;
import static io.matriarch.core.zab.identity.Bounds.Step.COPY;
import static io.matriarch.core.zab.identity.Bounds.Step.CRASH;
import static io.matriarch.core.zab.identity.Bounds.Step.GROW;
import static io.matriarch.core.zab.identity.Bounds.Step.RECONFIG;
import static io.matriarch.core.zab.identity.Bounds.Step.RECOVER;
import static io.matriarch.core.zab.identity.Bounds.Step.RESIZE;
import static io.matriarch.core.zab.identity.Bounds.Step.ROLL;
import static io.matriarch.core.zab.identity.Bounds.Step.STALE_COPY;
import static io.matriarch.core.zab.identity.Bounds.Step.SWITCH;
import static io.matriarch.core.zab.identity.Bounds.Step.WIPE;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.identity.Bounds.Start;
import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.junit.ReleaseTier;
import io.matriarch.junit.VerifyTier;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the rules of ZAB-22 in every state of a bounded model. {@link GroundTruth} and {@link Liveness} have the properties, and
 * {@link Limit} has the situations in which they do not hold.
 *
 * <p>The real rules make every decision. The model adds an abstract Zab, and the order in which a server stores the results. It assumes:
 *
 * <ul>
 *   <li>One leader exists at a time. Connected servers all hear each other, and their claims are current. A server that is looking
 *       reports its own history, and not a vote that it has adopted.
 *   <li>All servers have the same weight. None is an observer, damaged or declared new, and no standalone run is guessed.
 *   <li>Random identities and content hashes never collide. A copied directory has an identity that its new server never had.
 *   <li>A lost disk leaves the configuration files. A dynamic reconfiguration is never left pending.
 *   <li>A static change reaches all files at once, before the added servers start. The ensemble shrinks only while it serves, has every
 *       acknowledged znode, and has its log in each quorum of the remaining servers.
 *   <li>A leader merges its first followers' records in one order. No znode is deleted, and no log is purged.
 * </ul>
 */
class HistoryRulesModelTest {
    static List<Bounds> small() {
        return List.of(
                Bounds.of(3, Start.EMPTY, 1, 1).with(CRASH),
                Bounds.of(3, Start.FORMED, 0, 1).with(WIPE, CRASH),
                Bounds.of(3, Start.EMPTY, 1, 0).with(ALONE, COPY),
                Bounds.of(3, Start.USED, 1, 1).with(RECOVER),
                Bounds.of(3, Start.UPGRADED, 1, 1).with(WIPE),
                Bounds.of(3, Start.USED, 1, 0).withVoters(2).with(RECONFIG, WIPE),
                Bounds.of(5, Start.FORMED, 0, 1).with(WIPE),
                Bounds.of(5, Start.FORMED, 0, 1).withVoters(3).with(GROW),
                Bounds.of(3, Start.USED, 1, 0).with(ROLL, ROLL, ROLL),
                Bounds.of("MMP", Start.USED, 0, 1).with(WIPE),
                Bounds.of("ZZZ", Start.USED, 2, 0).with(SWITCH, SWITCH, SWITCH),
                Bounds.of(3, Start.USED, 0, 0).with(RECONFIG, RECONFIG, WIPE));
    }

    /** The searches with more than a thousand states, which exceed the allocation budget of the first tier. */
    static List<Bounds> medium() {
        return List.of(
                Bounds.of(3, Start.EMPTY, 2, 1).with(WIPE),
                Bounds.of(3, Start.USED, 1, 1).with(ALONE),
                Bounds.of(3, Start.USED, 1, 0).with(ROLL, ROLL, CRASH),
                Bounds.of("MMZ", Start.USED, 1, 1).with(WIPE),
                Bounds.of("ZMM", Start.USED, 1, 1).with(WIPE),
                Bounds.of("ZZM", Start.USED, 1, 1).with(ALONE),
                Bounds.of(3, Start.USED, 2, 0).with(RESIZE, RESIZE));
    }

    static List<Bounds> large() {
        return List.of(
                Bounds.of(3, Start.EMPTY, 3, 1).with(WIPE, CRASH),
                Bounds.of(3, Start.EMPTY, 3, 2).with(WIPE),
                Bounds.of(3, Start.EMPTY, 3, 1).with(WIPE, WIPE),
                Bounds.of(3, Start.EMPTY, 2, 1).with(ALONE, WIPE),
                Bounds.of(3, Start.EMPTY, 2, 1).with(ALONE, CRASH),
                Bounds.of(3, Start.EMPTY, 2, 1).with(ALONE, ALONE),
                Bounds.of(3, Start.EMPTY, 2, 1).with(ALONE, COPY),
                Bounds.of(3, Start.USED, 2, 1).with(ALONE, CRASH, CRASH),
                Bounds.of(3, Start.QUORUM, 2, 1).with(WIPE, COPY),
                Bounds.of(3, Start.EMPTY, 2, 1).with(RECOVER, WIPE, CRASH),
                Bounds.of(3, Start.USED, 1, 0).with(RECOVER, ALONE, COPY, WIPE, CRASH),
                Bounds.of(3, Start.UPGRADED, 3, 1).with(WIPE, CRASH),
                Bounds.of(3, Start.USED, 1, 1).withVoters(2).with(RECONFIG, WIPE, CRASH),
                Bounds.of(4, Start.FORMED, 0, 1).withVoters(3).with(RECONFIG, WIPE),
                Bounds.of(5, Start.FORMED, 1, 1).with(WIPE, WIPE),
                Bounds.of(5, Start.FORMED, 1, 1).with(WIPE, CRASH),
                Bounds.of(5, Start.QUORUM, 0, 1).with(WIPE),
                Bounds.of(5, Start.QUORUM, 1, 0).with(WIPE),
                Bounds.of(5, Start.USED, 1, 1).with(ALONE),
                Bounds.of(5, Start.USED, 1, 1).with(RECOVER, WIPE),
                Bounds.of(5, Start.USED, 1, 0).with(RECONFIG),
                Bounds.of(5, Start.FORMED, 1, 1).withVoters(3).with(GROW, CRASH),
                Bounds.of(5, Start.FORMED, 1, 1).withVoters(3).with(GROW, WIPE),
                // Provisional copies
                Bounds.of(3, Start.USED, 1, 1).with(ROLL, ROLL, ROLL, CRASH),
                Bounds.of(5, Start.USED, 0, 0).with(ROLL, ROLL, ROLL, ROLL, ROLL),
                Bounds.of("MMP", Start.USED, 1, 1).with(WIPE, WIPE),
                Bounds.of("MMMPP", Start.USED, 0, 0).with(WIPE, WIPE),
                // ZooKeeper
                Bounds.of("MMZ", Start.EMPTY, 2, 1).with(WIPE),
                Bounds.of("MZZ", Start.EMPTY, 2, 1).with(WIPE),
                Bounds.of("ZMM", Start.USED, 2, 1).with(WIPE, CRASH),
                Bounds.of("MMZ", Start.EMPTY, 2, 1).with(ALONE),
                Bounds.of("MMZ", Start.USED, 1, 1).with(RECOVER),
                Bounds.of("MMMZZ", Start.FORMED, 0, 1).with(WIPE),
                Bounds.of("ZZZ", Start.EMPTY, 1, 1).with(ALONE, SWITCH, SWITCH),
                Bounds.of("ZZZ", Start.FORMED, 3, 1).with(SWITCH, SWITCH, SWITCH),
                Bounds.of("MMZ", Start.FORMED, 2, 1).with(SWITCH, CRASH),
                Bounds.of(3, Start.USED, 2, 1).with(SWITCH, SWITCH, WIPE),
                // Shrinking and growing
                Bounds.of(3, Start.USED, 2, 1).with(RESIZE, RESIZE),
                Bounds.of(3, Start.USED, 2, 0).with(RESIZE, RESIZE, CRASH),
                Bounds.of(3, Start.USED, 2, 0).with(RESIZE, RESIZE, RESIZE, RESIZE),
                Bounds.of(4, Start.USED, 1, 0).with(RESIZE, RESIZE),
                Bounds.of(5, Start.USED, 1, 0).with(RESIZE, RESIZE),
                Bounds.of(3, Start.USED, 1, 0).with(RECONFIG, RECONFIG, RECONFIG, RECONFIG),
                Bounds.of(3, Start.USED, 1, 1).with(RECONFIG, RECONFIG, WIPE));
    }

    @ParameterizedTest
    @MethodSource("small")
    void smallModels_violateNoProperty(Bounds bounds) {
        assertNoViolation(bounds);
    }

    @VerifyTier
    @ParameterizedTest
    @MethodSource("medium")
    void mediumModels_violateNoProperty(Bounds bounds) {
        assertNoViolation(bounds);
    }

    @ReleaseTier
    @ParameterizedTest
    @MethodSource("large")
    void largeModels_violateNoProperty(Bounds bounds) {
        assertNoViolation(bounds);
    }

    @ReleaseTier
    @ParameterizedTest
    @EnumSource(PlantedRuleDefect.class)
    void plantedDefect_isFound(PlantedRuleDefect defect) {
        assertNoViolation(defect.bounds);
        assertViolates(defect.name(), defect.bounds, defect, defect.violates);
    }

    /** An exception that no run needs could hide a defect. */
    @ReleaseTier
    @ParameterizedTest
    @EnumSource(Limit.class)
    void limit_isReached(Limit limit) {
        ModelSearch search = new ModelSearch(boundsOf(limit), ModelRules.REAL);
        search.runUntil(limit);
        assertThat(search.limits()).containsKey(limit);
        System.out.println(limit + ": " + search.limits().get(limit));
    }

    private static Bounds boundsOf(Limit limit) {
        return switch (limit) {
            case ZOOKEEPER_VOTES_WITHOUT_ITS_DISK, GAP_IN_A_MIX ->
                Bounds.of("MZZ", Start.EMPTY, 2, 1).with(WIPE);
            case GAP_AFTER_A_LOST_DISK -> Bounds.of(3, Start.USED, 1, 1).with(RESIZE, RESIZE, WIPE);
            case ZOOKEEPER_FOLLOWS_ANY_LEADER,
                    ZOOKEEPER_VOTES_FOR_ANOTHER_HISTORY,
                    MEMBER_CANNOT_COMPARE_IDS,
                    OTHER_HISTORY_HAS_THE_SAME_ZXID,
                    FORK_HAD_NO_ID -> Bounds.of("MMZ", Start.EMPTY, 2, 1).with(ALONE);
            case FIRST_ZNODE_WAS_NOT_COMMITTED ->
                Bounds.of("MMZ", Start.FORMED, 2, 1).with(SWITCH);
            case NEW_VOTER_TAKES_NO_COPY -> Bounds.of(3, Start.EMPTY, 1, 1).with(WIPE);
            case QUORUMS_DO_NOT_MEET -> Bounds.of(5, Start.USED, 1, 0).with(RESIZE, RESIZE);
            case RETURNING_VOTER_WAITS, RETURNING_VOTER_MISSED_TWO_IDS ->
                Bounds.of(3, Start.USED, 2, 0).with(RESIZE, RESIZE, RESIZE, RESIZE);
        };
    }

    /** No rule can tell such a disk from that of a member that lags. Only the copy that storage keeps of a truncation has the write. */
    @Test
    void diskFromAnOldSnapshot_canLoseAWrite() {
        assertViolates(
                "An old snapshot",
                Bounds.of(3, Start.FORMED, 0, 1).with(WIPE, STALE_COPY),
                ModelRules.REAL,
                Property.LEADER_HAS_WRITES);
    }

    private static void assertNoViolation(Bounds bounds) {
        ModelSearch search = new ModelSearch(bounds, ModelRules.REAL);
        Map<Property, String> counterexamples = search.run(EnumSet.allOf(Property.class));
        System.out.println(bounds + ": " + search.states() + " states");
        assertThat(counterexamples).isEmpty();
    }

    private static void assertViolates(String name, Bounds bounds, ModelRules rules, Property property) {
        Map<Property, String> counterexamples = new ModelSearch(bounds, rules).run(EnumSet.of(property));
        assertThat(counterexamples).containsKey(property);
        System.out.println(name + " violates " + property + ": " + counterexamples.get(property));
    }
}
