package io.matriarch.server.internal.host;

import io.matriarch.core.port.Event;
import io.matriarch.core.request.BlockedSession;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Lets the test kit block and close sessions. Any thread except the event loop may call it. */
public final class SessionFaults {
    private final ServerHost host;
    private final CoreLoop core;

    SessionFaults(ServerHost host, CoreLoop core) {
        this.host = host;
        this.core = core;
    }

    /** Cuts the session's client off from this server, and returns its state; null if the server has stopped. Blocks while it is paused. */
    public @Nullable BlockedSession block(long sessionId) {
        CompletableFuture<@Nullable BlockedSession> answer = new CompletableFuture<>();
        host.post(() -> core.add(new Event.SessionBlocked(sessionId)));
        // The core's batch, which the first task schedules, runs before the inner task.
        host.post(() -> host.post(() -> answer.complete(core.blockedSession(sessionId))));
        return CompletableFuture.anyOf(answer, host.halted()).join() instanceof BlockedSession state ? state : null;
    }

    /** Requests the transaction that closes the session, and returns at once. */
    public void end(long sessionId) {
        host.post(() -> core.add(new Event.SessionEndRequested(sessionId)));
    }
}
