package io.matriarch.server;

import io.matriarch.core.port.TraceEvent;

/** Receives a server's trace events, such as role changes and votes. Called on the server's event loop, so it must not block. */
@FunctionalInterface
public interface TraceListener {
    void traced(TraceEvent event);
}
