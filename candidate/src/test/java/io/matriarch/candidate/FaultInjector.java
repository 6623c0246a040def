package io.matriarch.candidate;

import io.matriarch.harness.proxy.ClientProxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.jspecify.annotations.Nullable;

/** Counts the requests and callbacks of the victim in a {@link FaultTrial}, and injects the planned faults. */
final class FaultInjector implements ClientProxy.Interceptor {
    private final ApacheServer server;
    private final String root;
    private final List<Fault> plan;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicInteger callbacks = new AtomicInteger();
    private final List<Fault> injected = new CopyOnWriteArrayList<>();
    private final Set<Long> expiring = ConcurrentHashMap.newKeySet();
    private volatile boolean hasExpired;
    private @Nullable Thread caller;

    /** Thrown by a user callback. An Error, because the library has to survive those too. */
    static final class InjectedError extends Error {
        private static final long serialVersionUID = 1;
    }

    FaultInjector(ApacheServer server, String root, List<Fault> plan) {
        this.server = server;
        this.root = root;
        this.plan = plan;
    }

    int requests() {
        return requests.get();
    }

    int callbacks() {
        return callbacks.get();
    }

    List<Fault> injected() {
        return injected;
    }

    boolean hasExpired() {
        return hasExpired;
    }

    /** Sets the thread that {@link Fault.Kind#INTERRUPT} interrupts; null for none. */
    synchronized void caller(@Nullable Thread thread) {
        caller = thread;
    }

    @Override
    public ClientProxy.Cut on(ClientProxy.Request request) {
        // Losing the client's own re-registration of watches is the same as losing the request before it again.
        if (!request.text().contains(root)
                || request.operation() == OpCode.setWatches
                || request.operation() == OpCode.setWatches2) {
            return ClientProxy.Cut.NONE;
        }
        Fault fault = planned(requests.incrementAndGet(), false);
        if (fault == null || (fault.kind() == Fault.Kind.INTERRUPT && !interruptCaller())) {
            return ClientProxy.Cut.NONE;
        }
        injected.add(fault);
        if (fault.kind() == Fault.Kind.EXPIRE_BEFORE || fault.kind() == Fault.Kind.EXPIRE_AFTER) {
            hasExpired = true;
            expiring.add(request.sessionId());
        }
        return switch (fault.kind()) {
            case LOSE_REQUEST, EXPIRE_BEFORE -> ClientProxy.Cut.REQUEST;
            case LOSE_REPLY, EXPIRE_AFTER -> ClientProxy.Cut.REPLY;
            default -> ClientProxy.Cut.NONE;
        };
    }

    /**
     * Ends a session on the server only after the victim has given it up. Leases guarantee that order in a real expiry; this way a trial
     * need not wait for the session timeout.
     */
    @Override
    public boolean admits(long sessionId) {
        if (sessionId == 0) {
            expiring.forEach(server::expire);
        }
        return !expiring.contains(sessionId);
    }

    private synchronized boolean interruptCaller() {
        if (caller != null) {
            caller.interrupt();
        }
        return caller != null;
    }

    /** Counts a callback. Throws if that is planned, and returns true if the callback must hang. */
    boolean enterCallback() {
        Fault fault = planned(callbacks.incrementAndGet(), true);
        if (fault == null) {
            return false;
        }
        injected.add(fault);
        if (fault.kind() == Fault.Kind.THROW) {
            throw new InjectedError();
        }
        return true;
    }

    private @Nullable Fault planned(int step, boolean isInCallback) {
        return plan.stream()
                .filter(fault -> fault.step() == step && fault.kind().isInCallback() == isInCallback)
                .findFirst()
                .orElse(null);
    }
}
