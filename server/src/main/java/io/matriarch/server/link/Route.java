package io.matriarch.server.link;

import java.net.InetSocketAddress;
import java.util.concurrent.CompletionStage;

/** Redirects connections to other servers. Tests use it to put a simulated network between servers. */
@FunctionalInterface
public interface Route {
    /**
     * Returns the address to connect to instead of {@code wanted}. If the stage fails, so does the connection attempt. A {@link
     * java.net.ConnectException} within three seconds means that the port is closed, unless it is Netty's {@code
     * ConnectTimeoutException}. Called on the event loop, so it must not block.
     */
    CompletionStage<InetSocketAddress> to(InetSocketAddress wanted);
}
