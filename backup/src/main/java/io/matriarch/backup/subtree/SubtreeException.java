package io.matriarch.backup.subtree;

import java.io.IOException;
import org.apache.zookeeper.KeeperException.Code;

/** Signals that a subtree cannot be compared or written. The message is meant for the operator. */
public final class SubtreeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final Code code;

    /** @param code the server's error, or the one that a write would cause */
    public SubtreeException(Code code, String message) {
        super(message);
        this.code = code;
    }

    public Code code() {
        return code;
    }
}
