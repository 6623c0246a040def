package io.matriarch.bench.soak.recipes;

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
