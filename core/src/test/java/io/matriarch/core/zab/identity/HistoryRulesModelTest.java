package io.matriarch.core.zab.identity;

import static io.matriarch.core.zab.identity.Bounds.Step.ALONE;
import static io.matriarch.core.zab.identity.Bounds.Step.COPY;
import static io.matriarch.core.zab.identity.Bounds.Step.CRASH;
import static io.matriarch.core.zab.identity.Bounds.Step.GROW;
import static io.matriarch.core.zab.identity.Bounds.Step.RECONFIG;
import static io.matriarch.core.zab.identity.Bounds.Step.RECOVER;
import static io.matriarch.core.zab.identity.Bounds.Step.STALE_COPY;
import static io.matriarch.core.zab.identity.Bounds.Step.WIPE;
import static org.assertj.core.api.Assertions.assertThat;

import io.matriarch.core.zab.identity.Bounds.Start;
import io.matriarch.core.zab.identity.GroundTruth.Property;
import io.matriarch.junit.ReleaseTier;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the rules of ZAB-20 and ZAB-21 in every state of a bounded model. {@link GroundTruth} has the properties and their exceptions.
 *
 * <p>The model calls the real {@link Verdict}, {@link PeerClaim}, {@link HistoryState}, {@link Holding}, Provenance and Admissions. It only
 * mirrors {@link HistoryGuard}, {@link StoredIdentity} and LearnerAdmission, so a change to those needs the same change here. It assumes:
 *
 * <ul>
 *   <li>One leader exists at a time. Connected servers all hear each other, and their claims are current.
 *   <li>All servers run this release and have the same weight. None is an observer, damaged or declared new.
 *   <li>Random identities and content hashes never collide. A copy has a directory identity that its new server never had.
 *   <li>A lost disk leaves the configuration files. A dynamic reconfiguration is never left pending.
 *   <li>A static change reaches all files at once, before the added servers start.
 *   <li>A leader merges its first followers' records in one order. No learner refuses a snapshot because of its content.
 * </ul>
 */
class HistoryRulesModelTest {
    static List<Bounds> small() {
        return List.of(
                Bounds.of(3, Start.EMPTY, 2, 1).with(WIPE),
                Bounds.of(3, Start.EMPTY, 1, 1).with(CRASH),
                Bounds.of(3, Start.FORMED, 0, 1).with(WIPE, CRASH),
                Bounds.of(3, Start.USED, 1, 1).with(ALONE),
                Bounds.of(3, Start.EMPTY, 1, 0).with(ALONE, COPY),
                Bounds.of(3, Start.USED, 1, 1).with(RECOVER),
                Bounds.of(3, Start.UPGRADED, 1, 1).with(WIPE),
                Bounds.of(3, Start.USED, 1, 0).withVoters(2).with(RECONFIG, WIPE),
                Bounds.of(5, Start.FORMED, 0, 1).with(WIPE),
                Bounds.of(5, Start.FORMED, 0, 1).withVoters(3).with(GROW));
    }

    static List<Bounds> large() {
        return List.of(
                Bounds.of(3, Start.EMPTY, 3, 2).with(WIPE, CRASH),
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
                Bounds.of(5, Start.FORMED, 1, 1).withVoters(3).with(GROW, WIPE));
    }

    @ParameterizedTest
    @MethodSource("small")
    void smallModels_violateNoProperty(Bounds bounds) {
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
