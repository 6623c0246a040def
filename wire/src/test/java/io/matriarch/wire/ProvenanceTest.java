package io.matriarch.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The facts that tell histories apart (ZAB-20). */
class ProvenanceTest {
    private static final ServerId ONE = new ServerId(1);
    private static final ServerId TWO = new ServerId(2);
    private static final EnsembleId ID = new EnsembleId(13);
    private static final Zxid SHARED = Zxid.of(1, 5);
    private static final Zxid START = Zxid.of(2, 3);
    private static final Provenance PARENT =
            Provenance.founded(new EnsembleId(11)).with(Admissions.NONE.admit(ONE, 7));
    private static final Provenance FORK = PARENT.forked(ID, SHARED, START);

    @Test
    void aForkNamesItsParentAndHasAdmittedNobody() {
        Provenance expected = new Provenance(ID, PARENT.ensemble(), SHARED, START, Admissions.NONE);

        assertThat(FORK).isEqualTo(expected).hasSameHashCodeAs(expected);
    }

    @Test
    void historiesDifferByTheirIdsOrByAFirstDirectory() {
        assertThat(PARENT.conflictsWith(FORK)).isTrue();
        assertThat(PARENT.conflictsWith(PARENT.with(Admissions.NONE.admit(ONE, 9))))
                .isTrue();
        assertThat(PARENT.conflictsWith(PARENT.with(Admissions.NONE.admit(TWO, 9))))
                .isFalse();
        assertThat(PARENT.conflictsWith(Provenance.unrecorded(EnsembleId.NONE))).isFalse();
    }

    @Test
    void aForkContinuesOnlyTheSharedPartOfAKnownParent() {
        Provenance unknown = Provenance.unrecorded(EnsembleId.NONE);

        assertThat(FORK.continues(PARENT, SHARED)).isTrue();
        assertThat(FORK.continues(PARENT, SHARED.next())).isFalse();
        assertThat(FORK.continues(PARENT, Zxid.NONE)).isFalse();
        assertThat(FORK.continues(PARENT.with(new EnsembleId(15)), SHARED)).isFalse();
        assertThat(unknown.forked(ID, SHARED, START).continues(unknown, SHARED)).isFalse();
    }

    @Test
    void aFollowerKeepsItsAdmissionsOnlyWithinItsEnsemble() {
        Admissions merged = PARENT.admissions().admit(TWO, 9);

        assertThat(PARENT.following(PARENT.with(Admissions.NONE.admit(TWO, 9)))).isEqualTo(PARENT.with(merged));
        assertThat(PARENT.following(FORK)).isEqualTo(FORK);
    }

    @Test
    void aLeaderWithoutARecordMakesTheRecordIncomplete() {
        assertThat(PARENT.following(Provenance.unrecorded(PARENT.ensemble())).admissions())
                .isEqualTo(PARENT.admissions().incomplete());
    }

    @Test
    void everyFieldCountsForEquality() {
        assertThat(FORK)
                .isNotIn(
                        FORK.with(EnsembleId.NONE),
                        FORK.with(Admissions.UNRECORDED),
                        FORK.forked(ID, SHARED, START),
                        PARENT.forked(ID, START, START),
                        PARENT.forked(ID, SHARED, SHARED));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, -1, 0x12345678})
    void aRelativeIsAnotherIdWithTheSameRecoveryEpoch(int hash) {
        for (EnsembleId id : List.of(new EnsembleId(0x7777_7777_7777_7777L), EnsembleId.ofRecovery(9, 42))) {
            EnsembleId relative = id.relative(hash);

            assertThat(relative.conflictsWith(id)).isTrue();
            assertThat(relative.isRelatedTo(id)).isTrue();
            assertThat(relative.isRelatedTo(ID)).isFalse();
            assertThat(relative.recoveryEpoch()).isEqualTo(id.recoveryEpoch());
            assertThat(relative.relative(hash)).isEqualTo(relative);
        }
    }

    @Test
    void missingIdsAreNotRelated() {
        assertThat(EnsembleId.NONE.isRelatedTo(EnsembleId.NONE)).isFalse();
    }

    /** The backup of one would otherwise accept the other. */
    @Test
    void twoRecoveriesIntoTheSameEpochAreNotRelated() {
        assertThat(EnsembleId.ofRecovery(9, 0x12345678).isRelatedTo(EnsembleId.ofRecovery(9, 0x76543210)))
                .isFalse();
    }
}
