package io.matriarch.server.link;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.server.config.AddressReview;
import io.matriarch.wire.election.HostPort;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A listening socket with retries. If the port is in use or the host name does not resolve yet, it logs a warning and retries. Core thread
 * only.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close closes the channel, which is handled
public final class Listener {
    /** The host that means all interfaces, including IPv6 where available. */
    public static final String ANY = "";

    private static final int MAX_PAUSE_MILLIS = 1000;

    /** Creates and binds a socket. */
    private interface Binding {
        ChannelFuture bind(InetSocketAddress address);
    }

    private final Transport transport;
    private final NameLookup names;
    private final EventQueue events;
    private final Spec spec;
    private final Binding binding;
    private final Outcome outcome;
    /** The latest socket. It is set before its bind completes, so that closing also cancels a pending bind. */
    private @Nullable Channel channel;

    private boolean isOpen;
    private int generation;
    private int failures;
    private int unresolved;

    /**
     * The address to listen on, and the retry policy.
     *
     * @param what the port's name in log lines, such as "client port"
     * @param host a host name or IP address, resolved for each attempt, or {@link #ANY} for all interfaces
     * @param port the port number, or 0 for any free port
     * @param backlog the length of the accept queue, or -1 for the system default
     * @param tries the number of bind attempts before {@link Outcome#gaveUp}, or 0 for no limit. Failed name lookups do not count and are
     *     retried forever
     * @param firstPauseMillis the delay after the first failure, which doubles up to one second
     */
    public record Spec(String what, String host, int port, int backlog, int tries, int firstPauseMillis) {}

    /** Receives the result of binding. Called on the core thread. */
    public interface Outcome {
        /** The socket is listening. */
        default void bound(InetSocketAddress address) {}

        /** All attempts have failed. */
        default void gaveUp(String why) {}
    }

    /**
     * Creates the listener without opening it.
     *
     * @param accepted initializes each accepted channel; must be sharable
     */
    public Listener(
            Transport transport,
            NameLookup names,
            EventQueue events,
            Spec spec,
            ChannelHandler accepted,
            Outcome outcome) {
        this(transport, names, events, spec, address -> bindServer(transport.server(accepted), spec, address), outcome);
    }

    /** Creates a listener for direct sockets, which {@code accepted} must start. */
    public static Listener ofDirect(
            Transport transport,
            NameLookup names,
            EventQueue events,
            Spec spec,
            Consumer<DirectSocket> accepted,
            Outcome outcome) {
        Binding binding = address -> bindServer(transport.server(accepted), spec, address);
        return new Listener(transport, names, events, spec, binding, outcome);
    }

    /**
     * Creates a UDP socket without opening it.
     *
     * @param receiver receives the datagrams; must be sharable
     * @param gaveUp called when all attempts have failed
     */
    public static Listener ofDatagrams(
            Transport transport,
            NameLookup names,
            EventQueue events,
            Spec spec,
            ChannelHandler receiver,
            Consumer<String> gaveUp) {
        Binding binding = address -> transport.datagrams(receiver).bind(address);
        return new Listener(transport, names, events, spec, binding, new Outcome() {
            @Override
            public void gaveUp(String why) {
                gaveUp.accept(why);
            }
        });
    }

    private Listener(
            Transport transport, NameLookup names, EventQueue events, Spec spec, Binding binding, Outcome outcome) {
        this.transport = transport;
        this.names = names;
        this.events = events;
        this.spec = spec;
        this.binding = binding;
        this.outcome = outcome;
    }

    /** Starts listening. Does nothing if the listener is already open. */
    public void open() {
        if (!isOpen) {
            isOpen = true;
            failures = 0;
            unresolved = 0;
            attempt(++generation);
        }
    }

    /** Stops listening. Accepted connections stay open. */
    public void close() {
        isOpen = false;
        generation++;
        if (channel != null && channel.isOpen()) {
            transport.closingPorts().close(channel);
        }
        channel = null;
    }

    private void attempt(int attempted) {
        if (attempted != generation) {
            return;
        }
        if (spec.host().equals(ANY)) {
            bind(attempted, new InetSocketAddress(spec.port()));
            return;
        }
        names.resolve(spec.host(), new NameLookup.Answer() {
            @Override
            public void found(InetAddress address) {
                bind(attempted, new InetSocketAddress(address, spec.port()));
            }

            @Override
            public void failed(String why) {
                awaitName(attempted, why);
            }

            @Override
            public void moved(InetAddress address) {
                if (attempted == generation) {
                    close();
                    open();
                }
            }
        });
    }

    private static ChannelFuture bindServer(ServerBootstrap bootstrap, Spec spec, InetSocketAddress address) {
        if (spec.backlog() > 0) {
            bootstrap.option(ChannelOption.SO_BACKLOG, spec.backlog());
        }
        return bootstrap.bind(address);
    }

    private void bind(int attempted, InetSocketAddress address) {
        transport.closingPorts().afterRelease(() -> {
            if (attempted == generation) {
                bindNow(attempted, address);
            }
        });
    }

    private void bindNow(int attempted, InetSocketAddress address) {
        ChannelFuture bound = binding.bind(address);
        channel = bound.channel();
        bound.addListener(done -> {
            if (!done.isSuccess()) {
                String fix =
                        AddressReview.fixForListener(address.getAddress(), "free the port or change it in zoo.cfg");
                retry(attempted, done.cause().getMessage() + "; " + fix);
            } else if (attempted == generation) {
                outcome.bound((InetSocketAddress) bound.channel().localAddress());
            }
        });
    }

    private void awaitName(int attempted, String why) {
        if (attempted != generation) {
            return;
        }
        if (unresolved++ == 0) {
            warn("cannot listen on " + where() + " yet: " + why
                    + "; retrying until it resolves. Check the host name in zoo.cfg");
        }
        tryAgain(attempted, (long) spec.firstPauseMillis() << Math.min(unresolved, 10));
    }

    private void retry(int attempted, String why) {
        if (attempted != generation) {
            return;
        }
        failures++;
        if (spec.tries() > 0 && failures >= spec.tries()) {
            isOpen = false;
            generation++;
            outcome.gaveUp("cannot listen on " + where() + ": " + why);
            return;
        }
        if (Integer.bitCount(failures) == 1) {
            warn("cannot listen on " + where() + " yet: " + why + "; retrying (attempt " + failures + ")");
        }
        tryAgain(attempted, (long) spec.firstPauseMillis() << Math.min(failures - 1, 10));
    }

    private void tryAgain(int attempted, long pauseMillis) {
        long pause = Math.min(MAX_PAUSE_MILLIS, pauseMillis);
        transport.loop().schedule(() -> attempt(attempted), pause, TimeUnit.MILLISECONDS);
    }

    private void warn(String text) {
        events.trace(new TraceEvent.Warning(TraceEvent.Topic.ELECTION, text));
    }

    private String where() {
        String host = spec.host().equals(ANY) ? "all addresses" : spec.host();
        return spec.what() + " " + new HostPort(host, spec.port());
    }
}
