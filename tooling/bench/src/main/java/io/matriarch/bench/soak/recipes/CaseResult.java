package io.matriarch.bench.soak.recipes;

import io.matriarch.bench.soak.framework.Fault;

/**
 * One case of the matrix and its outcome.
 *
 * @param znode the kind of znode that {@link Fault#DELETE_ZNODE} deleted; empty for other faults
 * @param leases none unless a minority has failed
 */
record CaseResult(Fault fault, Deployment deployment, String znode, Outcome outcome, LeaseCount leases) {
    CaseResult(Fault fault, Deployment deployment, String znode, Outcome outcome) {
        this(fault, deployment, znode, outcome, LeaseCount.NONE);
    }

    /** Returns the result after another attempt. The leases of both count, so that a pass does not hide an earlier loss. */
    CaseResult followedBy(CaseResult next) {
        return new CaseResult(fault, deployment, znode, next.outcome, leases.plus(next.leases));
    }

    /** Whether the outcome counts. Curator runs only for comparison. */
    boolean isJudged() {
        return deployment.recipe() != Recipe.CURATOR_LATCH;
    }

    @Override
    public String toString() {
        return outcome.verdict() + " " + fault + (znode.isEmpty() ? "" : " " + znode) + ", " + deployment + ": "
                + (outcome.isPass() ? Outcome.seconds(outcome.took()) + " s" : outcome.detail());
    }
}
