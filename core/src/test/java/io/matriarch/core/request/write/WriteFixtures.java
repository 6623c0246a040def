package io.matriarch.core.request.write;

/** Package-private values of write preparation that tests in other packages need. */
public final class WriteFixtures {
    public static final TxnLimit NO_LIMIT = TxnLimit.NONE;
    public static final int MAX_REMOVED_ZNODES = RemovalLimits.MAX_ZNODES;

    private WriteFixtures() {}

    public static MembershipChange noReconfig() {
        return MembershipChange.never();
    }
}
