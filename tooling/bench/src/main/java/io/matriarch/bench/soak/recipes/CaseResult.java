package io.matriarch.bench.soak.recipes;

/**
 * One case of the matrix and its outcome.
 *
 * @param znode the kind of znode that {@link Fault#DELETE_ZNODE} deleted; empty for other faults
 */
record CaseResult(Fault fault, Deployment deployment, String znode, Outcome outcome) {
    @Override
    public String toString() {
        return outcome.verdict() + " " + fault + (znode.isEmpty() ? "" : " " + znode) + ", " + deployment + ": "
                + (outcome.isPass() ? Outcome.seconds(outcome.took()) + " s" : outcome.detail());
    }
}
