package io.matriarch.admin.batch;

import io.matriarch.admin.report.Outcome;
import org.apache.zookeeper.KeeperException.Code;

/** Classifies the errors of writes. */
public final class WriteErrors {
    private WriteErrors() {}

    /** Returns NOT_DONE if a server has rejected the write, and UNKNOWN after any other error, such as a lost reply. */
    public static Outcome outcomeOf(Code error) {
        return switch (error) {
            case NONODE,
                    NODEEXISTS,
                    BADVERSION,
                    NOTEMPTY,
                    NOCHILDRENFOREPHEMERALS,
                    NOAUTH,
                    SESSIONCLOSEDREQUIRESASLAUTH,
                    INVALIDACL,
                    BADARGUMENTS,
                    QUOTAEXCEEDED,
                    UNIMPLEMENTED,
                    THROTTLEDOP,
                    NOTREADONLY -> Outcome.NOT_DONE;
            default -> Outcome.UNKNOWN;
        };
    }
}
