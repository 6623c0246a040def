package io.matriarch.server.quorum;

import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.server.link.Dialler;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Transport;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.net.InetSocketAddress;

/**
 * Probes whether a host is up (ZAB-R29). The kernel accepts connections even while the server process gets no CPU time. A probe is a
 * connection that is closed without sending data. Core thread only.
 *
 * <p>A proxy or load balancer between the servers accepts a probe on behalf of the host, so the extended timeout then applies in full.
 */
final class HostProbes {
    /** A later result would be too late to be useful. */
    private static final int TIMEOUT_MILLIS = 3_000;

    private final Transport transport;
    private final EventQueue events;

    HostProbes(Transport transport, EventQueue events) {
        this.transport = transport;
        this.events = events;
    }

    /** Probes the host at the remote end of {@code link}. */
    @SuppressWarnings("FutureReturnValueIgnored") // the channel is closed even if close fails
    void probe(LinkId link, InetSocketAddress address) {
        long startNanos = System.nanoTime();
        transport
                .client(TIMEOUT_MILLIS, new ChannelInboundHandlerAdapter())
                .connect(address)
                .addListener(done -> {
                    if (done.isSuccess()) {
                        events.add(new Event.HostResponded(link, false));
                    } else if (Dialler.isRefusal(done.cause(), System.nanoTime() - startNanos)) {
                        events.add(new Event.HostResponded(link, true));
                    }
                })
                .addListener(ChannelFutureListener.CLOSE);
    }
}
