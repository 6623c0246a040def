package io.matriarch.server.internal.inspection;

import io.matriarch.core.isolation.IsolationPolicy;
import org.jspecify.annotations.Nullable;

/** The parts of a server that authorize and audit the callers of its operator interfaces. Thread-safe. */
public interface GuardedServer {

    /** Returns the current isolation policy, or null while the tree is not loaded. Meaningful only with {@code matriarch.isolation}. */
    default @Nullable IsolationPolicy isolationPolicy() {
        return null;
    }

    /** Records an operation, or an attempt at it, in the audit log. */
    default void audit(CallerAccess caller, String operation, boolean isDone) {}
}
