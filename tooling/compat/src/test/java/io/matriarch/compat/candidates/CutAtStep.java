package io.matriarch.compat.candidates;

import io.matriarch.harness.proxy.ClientProxy;
import io.matriarch.harness.proxy.ClientProxy.Cut;
import io.matriarch.wire.client.OpCode;
import java.util.concurrent.atomic.AtomicInteger;

/** Cuts a connection at the n-th request, counted over all connections. Connect requests count, and pings do not. */
final class CutAtStep implements ClientProxy.Interceptor {
    private final Cut cut;
    private final AtomicInteger remaining;

    /** @param step the request at which to cut; the first connect request is 1 */
    CutAtStep(Cut cut, int step) {
        this.cut = cut;
        this.remaining = new AtomicInteger(step);
    }

    boolean hasCut() {
        return remaining.get() <= 0;
    }

    @Override
    public Cut onConnect() {
        return count();
    }

    @Override
    public Cut on(ClientProxy.Request request) {
        return request.operation() == OpCode.PING ? Cut.NONE : count();
    }

    private Cut count() {
        return remaining.decrementAndGet() == 0 ? cut : Cut.NONE;
    }
}
