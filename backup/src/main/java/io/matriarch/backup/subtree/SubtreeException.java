package io.matriarch.backup.subtree;

import io.matriarch.admin.report.Outcome;
import java.io.IOException;
import org.apache.zookeeper.KeeperException.Code;

/** Signals that a subtree cannot be compared or written. The message is meant for the operator. */
public final class SubtreeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Code code;
    private final Outcome outcome;

    /** @param code the server's error, or the one that a write would cause */
    public SubtreeException(Code code, String message) {
        this(code, Outcome.NOT_DONE, message);
    }

    /** Creates the error for a command that has begun to write. */
    public SubtreeException(Code code, Outcome outcome, String message) {
        super(message);
        this.outcome = outcome;
        this.code = code;
    }

    public Outcome outcome() {
        return outcome;
    }

    public Code code() {
        return code;
    }
}
