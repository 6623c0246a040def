package io.matriarch.cli.shell;

import io.matriarch.core.isolation.IsolationPolicy;
import io.matriarch.wire.Bytes;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;

/** Explains why a server has rejected a write to the isolation policy. The server's error has no reason. */
final class PolicyErrors {
    private PolicyErrors() {}

    /** Throws the explanation if {@code path} is the policy, and otherwise returns {@code e}. */
    static KeeperException explain(KeeperException.BadArgumentsException e, String path, byte @Nullable [] data)
            throws ShellException {
        if (!path.equals(IsolationPolicy.PATH)) {
            return e;
        }
        List<String> problems =
                IsolationPolicy.parse(data == null ? null : Bytes.copyOf(data)).problems();
        ShellException plain = ErrorMessages.of(e, path);
        throw ShellException.failed(
                plain.kind(),
                plain.text() + "; "
                        + (problems.isEmpty()
                                ? "the policy must be a persistent znode, and each identity must be valid in an ACL on this server"
                                : "the policy is invalid: " + String.join("; ", problems)));
    }
}
