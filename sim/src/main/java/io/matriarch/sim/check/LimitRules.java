package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.Reply;
import io.matriarch.wire.client.Request;
import io.matriarch.wire.txn.ErrorTxn;
import io.matriarch.wire.txn.MultiTxn;
import io.matriarch.wire.txn.TxnBody;
import java.util.HashSet;
import java.util.Set;

/** Checks the writes that are rejected because of a memory limit or a quota. */
public final class LimitRules {
    /** The subtree of the bulk clients. Its prefix puts it under the checks of ACLs and persistent watches. */
    public static final String BULK = AccessRules.ROOT + "-bulk";

    /** The znode that has a quota. */
    public static final String LIMITED = "/limited";

    /** The hard limit of that quota, which includes the znode itself. */
    public static final int MAX_ZNODES = 3;

    public static final String QUOTAS = "/zookeeper/quota";
    public static final String LIMITS = QUOTAS + LIMITED + "/zookeeper_limits";
    public static final String STATS = QUOTAS + LIMITED + "/zookeeper_stats";

    private record Rejection(long zxid, int err) {}

    private final DeliveredHistory history;
    private final Set<Rejection> allowed = new HashSet<>();
    private boolean hasExceededQuota;

    LimitRules(DeliveredHistory history) {
        this.history = history;
    }

    /** Records that the leader was at a memory limit when it prepared {@code zxid}. */
    public void allow(long zxid, int err) {
        allowed.add(new Rejection(zxid, err));
    }

    public boolean hasExceededQuota() {
        return hasExceededQuota;
    }

    /** Returns whether a limit explains the outcome of the write that became {@code zxid}. Otherwise the usual rules apply. */
    boolean explains(Operation operation, Reply reply, long zxid) {
        int err = AccessRules.errorOf(reply);
        boolean isRejected = allowed.contains(new Rejection(zxid, err))
                && !(err == ErrorCode.BAD_ARGUMENTS && operation.request() instanceof Request.Delete);
        if (operation.request() instanceof Request.Create create
                && create.path().startsWith(LIMITED + "/")
                && (err == ErrorCode.OK || err == ErrorCode.QUOTA_EXCEEDED)) {
            isRejected = err != ErrorCode.OK;
            hasExceededQuota |= isRejected;
            checkQuota(operation, isRejected, zxid);
        }
        if (isRejected) {
            TxnBody body = history.txn(zxid).body();
            require(
                    body instanceof ErrorTxn || (body instanceof MultiTxn multi && multi.isFailed()),
                    Invariant.CORRECT_REPLY,
                    () -> operation + " gets the reply " + reply + " but its transaction is " + body);
        }
        return isRejected;
    }

    private void checkQuota(Operation operation, boolean isRejected, long zxid) {
        require(
                isQuotaUsedUp(zxid - 1) == isRejected,
                Invariant.QUOTA_ENFORCED,
                () -> operation + (isRejected ? " is rejected below" : " is accepted above") + " the quota, at "
                        + Zxids.show(zxid));
    }

    private boolean isQuotaUsedUp(long zxid) {
        return history.tree().node(STATS).at(zxid).exists()
                && 1 + history.tree().node(LIMITED).at(zxid).children() >= MAX_ZNODES;
    }
}
