package io.matriarch.server.client;

import io.matriarch.server.link.DirectSocket;
import io.matriarch.server.link.EventQueue;
import io.matriarch.server.link.Listener;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Transport;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One listening socket for clients. Core thread only. */
final class ClientSocket {
    /** The initial delay between attempts to bind. */
    private static final int PAUSE_MILLIS = 20;

    private final Transport transport;
    private final EventQueue events;
    private final String what;
    private final int backlog;
    private final ChannelInitializer<Channel> accepted;
    private final @Nullable Consumer<DirectSocket> direct;
    private @Nullable Listener listener;
    private int port = -1;

    /**
     * Creates the socket without listening.
     *
     * @param what the port's name in log lines
     * @param accepted called for each new connection before any data is read
     * @param direct called instead, for a socket that bypasses Netty's channels; null to use channels
     */
    ClientSocket(
            Transport transport,
            EventQueue events,
            String what,
            int backlog,
            Consumer<Channel> accepted,
            @Nullable Consumer<DirectSocket> direct) {
        this.transport = transport;
        this.events = events;
        this.what = what;
        this.backlog = backlog;
        this.direct = direct;
        this.accepted = new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                accepted.accept(channel);
            }
        };
    }

    /** Listens on {@code address}. The future completes with the bound port, or fails with the reason. */
    CompletableFuture<Integer> open(NameLookup names, HostPort address) {
        return listen(names, new Listener.Spec(what, address.host(), address.port(), backlog, 1, 0));
    }

    /** Moves the socket to {@code address}, retrying until it is bound. */
    @SuppressWarnings("FutureReturnValueIgnored") // binding is retried forever
    void move(NameLookup names, HostPort address) {
        close();
        listen(names, new Listener.Spec(what, address.host(), address.port(), backlog, 0, PAUSE_MILLIS));
    }

    private CompletableFuture<Integer> listen(NameLookup names, Listener.Spec spec) {
        CompletableFuture<Integer> done = new CompletableFuture<>();
        Listener.Outcome outcome = new Listener.Outcome() {
            @Override
            public void bound(InetSocketAddress address) {
                port = address.getPort();
                done.complete(port);
            }

            @Override
            public void gaveUp(String why) {
                done.completeExceptionally(new IllegalStateException(why));
            }
        };
        listener = direct == null
                ? new Listener(transport, names, events, spec, accepted, outcome)
                : Listener.ofDirect(transport, names, events, spec, direct, outcome);
        listener.open();
        return done;
    }

    /** Stops accepting connections. Existing connections stay open. */
    void close() {
        if (listener != null) {
            listener.close();
        }
    }

    /** Closes the socket, and forgets its port. */
    void remove() {
        close();
        port = -1;
    }

    /** Returns the bound port, or -1 if the socket was never bound or has been removed. */
    int port() {
        return port;
    }
}
