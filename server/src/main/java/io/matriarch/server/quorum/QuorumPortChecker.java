package io.matriarch.server.quorum;

import io.matriarch.server.config.AddressReview;
import io.matriarch.server.link.ClosingPorts;
import io.matriarch.server.link.Listener;
import io.matriarch.server.link.NameLookup;
import io.matriarch.server.link.Transport;
import io.matriarch.wire.election.HostPort;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Periodically checks that the quorum port can be bound while it is not in use. A server that discovered a conflict only after winning an
 * election would force another one. The check binds and closes a socket without listening, so it never accepts a connection. Core thread
 * only.
 */
final class QuorumPortChecker {
    /** The default interval between checks. */
    static final int PAUSE_MILLIS = 2_000;

    private final EventLoop loop;
    private final ClosingPorts closingPorts;
    private final NameLookup names;
    private final int pauseMillis;
    private final Consumer<@Nullable String> listener;

    private List<HostPort> addresses = List.of();
    private boolean isWatching;
    /** Whether this server's own listening socket may still hold the port. */
    private boolean isOurs;

    /** Incremented to invalidate the checks that are scheduled or in progress. */
    private int generation;

    private @Nullable String problem;

    /**
     * Creates the checker without starting it.
     *
     * @param pauseMillis the interval between checks
     * @param listener called when the result changes: with the reason if no address can be bound, or else with null
     */
    QuorumPortChecker(Transport transport, NameLookup names, int pauseMillis, Consumer<@Nullable String> listener) {
        this.pauseMillis = pauseMillis;
        this.loop = transport.loop();
        this.closingPorts = transport.closingPorts();
        this.names = names;
        this.listener = listener;
    }

    /** Sets the port's addresses. {@link Listener#ANY} means all interfaces. */
    void at(List<HostPort> others) {
        addresses = List.copyOf(others);
    }

    /** Checks now and then periodically, unless already started. For IP addresses, the first result is reported before this returns. */
    void begin() {
        if (!isWatching && !isOurs) {
            isWatching = true;
            tryAll();
        }
    }

    /** Runs a last check and then suspends checking, because the server is about to listen on the port. */
    void pause() {
        if (!isOurs) {
            tryAll();
        }
        isWatching = false;
        isOurs = true;
        generation++;
    }

    /** Resumes checking after one interval. */
    void resume() {
        if (!isWatching) {
            isWatching = true;
            later();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // an outdated task does nothing
    private void later() {
        int current = ++generation;
        loop.schedule(
                () -> closingPorts.afterRelease(() -> {
                    if (current == generation) {
                        tryAll();
                    }
                }),
                pauseMillis,
                TimeUnit.MILLISECONDS);
    }

    private void tryAll() {
        later();
        isOurs = false;
        if (!addresses.isEmpty()) {
            tryFrom(0, addresses, generation);
        }
    }

    /** Checks the addresses from {@code index} on, until one can be bound. */
    private void tryFrom(int index, List<HostPort> all, int current) {
        HostPort address = all.get(index);
        if (address.host().equals(Listener.ANY)) {
            tried(index, all, current, bind(new InetSocketAddress(address.port())));
            return;
        }
        names.resolve(address.host(), new NameLookup.Answer() {
            @Override
            public void found(InetAddress resolved) {
                if (current == generation) {
                    tried(index, all, current, bind(new InetSocketAddress(resolved, address.port())));
                }
            }

            @Override
            public void failed(String why) {
                tried(index, all, current, why + "; check the host name in this server's line");
            }
        });
    }

    private void tried(int index, List<HostPort> all, int current, @Nullable String why) {
        if (current != generation) {
            return;
        }
        if (why == null) {
            tell(null);
        } else if (index + 1 < all.size()) {
            tryFrom(index + 1, all, current);
        } else {
            HostPort address = all.get(index);
            String host = address.host().equals(Listener.ANY) ? "all addresses" : address.host();
            tell("cannot listen on quorum port " + new HostPort(host, address.port()) + ": " + why);
        }
    }

    private void tell(@Nullable String found) {
        if (!Objects.equals(found, problem)) {
            problem = found;
            listener.accept(found);
        }
    }

    /** Returns why the address cannot be bound, or null if it can. Like a listening socket, it ignores connections in TIME_WAIT. */
    private @Nullable String bind(InetSocketAddress address) {
        try (SocketChannel trial = SocketChannel.open()) {
            trial.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            trial.bind(address);
            return null;
        } catch (IOException e) {
            return e.getMessage() + "; "
                    + AddressReview.fixForListener(
                            address.getAddress(),
                            "free the port, or change this server's line in the configuration of all servers");
        }
    }
}
