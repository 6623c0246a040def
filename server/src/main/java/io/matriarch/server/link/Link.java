package io.matriarch.server.link;

/** A connection that the core knows by its {@link io.matriarch.core.port.LinkId}. */
public interface Link {
    /** Closes the connection after its queued output. The core receives no further events for it, not even LinkDown. Core thread only. */
    void close(String reason);
}
