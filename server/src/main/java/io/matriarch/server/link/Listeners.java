package io.matriarch.server.link;

import io.matriarch.wire.election.HostPort;
import io.netty.channel.ChannelHandler;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The listening sockets of one server port: one per address, or one per port number when listening on all interfaces. The addresses may
 * change while the port is open. Core thread only.
 */
public final class Listeners {
    private final Transport transport;
    private final NameLookup names;
    private final EventQueue events;
    private final Style style;
    private final ChannelHandler accepted;
    private final Consumer<String> gaveUp;
    private final Map<HostPort, Listener> listeners = new LinkedHashMap<>();
    private final Set<HostPort> failing = new LinkedHashSet<>();
    private boolean isOpen;

    /**
     * The settings that the sockets share.
     *
     * @param what the port's name in log lines
     * @param isOnAllAddresses whether to ignore the hosts and bind on all interfaces
     * @param tries the number of bind attempts, or 0 for no limit
     * @param firstPauseMillis the delay after the first failure, which doubles up to one second
     */
    public record Style(String what, boolean isOnAllAddresses, int tries, int firstPauseMillis) {}

    /**
     * Creates the listeners without opening them.
     *
     * @param accepted initializes each accepted channel; must be sharable
     * @param gaveUp called when all attempts on all sockets have failed
     */
    public Listeners(
            Transport transport,
            NameLookup names,
            EventQueue events,
            Style style,
            ChannelHandler accepted,
            Consumer<String> gaveUp) {
        this.transport = transport;
        this.names = names;
        this.events = events;
        this.style = style;
        this.accepted = accepted;
        this.gaveUp = gaveUp;
    }

    /** Sets the addresses. Closes the sockets of removed addresses, and opens new ones if the port is open. */
    public void at(List<HostPort> addresses) {
        Set<HostPort> wanted = new LinkedHashSet<>();
        for (HostPort address : addresses) {
            wanted.add(style.isOnAllAddresses() ? new HostPort(Listener.ANY, address.port()) : address);
        }
        for (HostPort address : List.copyOf(listeners.keySet())) {
            Listener listener = listeners.get(address);
            if (!wanted.contains(address) && listener != null) {
                listener.close();
                listeners.remove(address);
                failing.remove(address);
            }
        }
        for (HostPort address : wanted) {
            if (!listeners.containsKey(address)) {
                Listener listener = listener(address);
                listeners.put(address, listener);
                if (isOpen) {
                    listener.open();
                }
            }
        }
    }

    /** Starts listening. */
    public void open() {
        if (!isOpen) {
            isOpen = true;
            List.copyOf(listeners.values()).forEach(Listener::open);
        }
    }

    /** Stops listening. Accepted connections stay open. */
    public void close() {
        isOpen = false;
        failing.clear();
        listeners.values().forEach(Listener::close);
    }

    private Listener listener(HostPort address) {
        Listener.Spec spec = new Listener.Spec(
                style.what(), address.host(), address.port(), -1, style.tries(), style.firstPauseMillis());
        return new Listener(transport, names, events, spec, accepted, new Listener.Outcome() {
            @Override
            public void bound(InetSocketAddress local) {
                failing.remove(address);
            }

            @Override
            public void gaveUp(String why) {
                failed(address, why);
            }
        });
    }

    /** Gives up only if every address has failed. Otherwise keeps retrying this one. */
    private void failed(HostPort address, String why) {
        failing.add(address);
        if (failing.size() == listeners.size()) {
            gaveUp.accept(why);
            return;
        }
        Listener listener = listeners.get(address);
        if (listener != null) {
            listener.open();
        }
    }
}
