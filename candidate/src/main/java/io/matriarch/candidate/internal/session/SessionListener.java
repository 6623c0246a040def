package io.matriarch.candidate.internal.session;

import java.util.concurrent.CompletableFuture;

/** Receives session events on the session's thread. */
public interface SessionListener {
    default void connected(long sessionId, int timeoutMillis) {}

    default void disconnected() {}

    default void expired() {}

    /**
     * Called when the owner starts to close the session. All leases are invalid from now on. The session is closed when the returned
     * future completes.
     */
    default CompletableFuture<?> closing() {
        return CompletableFuture.completedFuture(null);
    }

    /** Called when the session has been closed. If no server was reachable, it expires later. */
    default void closed() {}

    /** Called when a client cannot be created or no server is reachable. The session keeps retrying. */
    default void openFailed(String what) {}

    /** Called when the servers reject the client's credentials. The session keeps retrying. */
    default void denied(String why) {}

    /** Called with a message for the operator that concerns the whole session. */
    default void warning(String what) {}
}
