package io.matriarch.core.request;

/** Package-private values of write preparation that tests in other packages need. */
final class WriteFixtures {
    static final TxnLimit NO_LIMIT = TxnLimit.NONE;
    static final int MAX_REMOVED_ZNODES = RemovalLimits.MAX_ZNODES;

    private WriteFixtures() {}

    static MembershipChange noReconfig() {
        return MembershipChange.never();
    }
}
