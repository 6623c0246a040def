package io.matriarch.core.request.keeper;

import io.matriarch.wire.Stat;
import io.matriarch.wire.client.ErrorCode;
import io.matriarch.wire.client.KeeperRequest;
import org.jspecify.annotations.Nullable;

/** Evaluates checkNotExists and checkStat (KEEPER-3), against the applied tree for a read and the pending tree for a multi. */
public final class KeeperChecks {
    private static final int ANY = -1;

    /** A stat that matches every znode. */
    static final Stat ANY_STAT = new Stat(ANY, ANY, ANY, ANY, ANY, ANY, ANY, ANY, ANY, ANY, ANY);

    private KeeperChecks() {}

    /** Returns OK or the error of {@code check}. {@code actual} is null if the znode is missing. The caller checks the permission. */
    public static int evaluate(KeeperRequest check, @Nullable Stat actual) {
        if (check instanceof KeeperRequest.CheckNotExists absent) {
            return actual != null && matches(absent.version(), actual.version()) ? ErrorCode.NODE_EXISTS : ErrorCode.OK;
        } else if (actual == null) {
            return ErrorCode.NO_NODE;
        }
        KeeperRequest.CheckStat expected = (KeeperRequest.CheckStat) check;
        return matches(expected.version(), actual.version()) && matches(expected.stat(), actual)
                ? ErrorCode.OK
                : ErrorCode.BAD_VERSION;
    }

    private static boolean matches(Stat expected, Stat actual) {
        return matches(expected.czxid(), actual.czxid())
                && matches(expected.mzxid(), actual.mzxid())
                && matches(expected.ctime(), actual.ctime())
                && matches(expected.mtime(), actual.mtime())
                && matches(expected.version(), actual.version())
                && matches(expected.cversion(), actual.cversion())
                && matches(expected.aversion(), actual.aversion())
                && matches(expected.ephemeralOwner(), actual.ephemeralOwner())
                && matches(expected.dataLength(), actual.dataLength())
                && matches(expected.numChildren(), actual.numChildren())
                && matches(expected.pzxid(), actual.pzxid());
    }

    private static boolean matches(long expected, long actual) {
        return expected == ANY || expected == actual;
    }
}
