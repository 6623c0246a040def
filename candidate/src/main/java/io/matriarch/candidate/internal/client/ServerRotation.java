package io.matriarch.candidate.internal.client;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.client.HostProvider;
import org.jspecify.annotations.Nullable;

/**
 * Tries the names of a connect string in turn, and the addresses of each name in turn. ZooKeeper's own provider draws a random address
 * each time, so with one name for all servers it often returns to the server that has just failed. A name is resolved again for every
 * attempt, because a restarted server may have a new address.
 */
public final class ServerRotation implements HostProvider {
    /** Looks up the addresses of a host name. */
    public interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    private final Resolver resolver;
    private final int minShares;
    private final List<Name> names = new ArrayList<>();
    private volatile int size;

    /** The servers that replace {@link #names} at the next attempt. */
    private final AtomicReference<@Nullable List<InetSocketAddress>> update = new AtomicReference<>();

    /** The attempts since the last pause. An established connection counts as the first one. */
    private volatile int attempts;

    /** @param addresses the result of the last lookup, least recently tried first */
    private record Name(InetSocketAddress unresolved, List<InetAddress> addresses) {}

    /** May block for a lookup. */
    public ServerRotation(List<InetSocketAddress> servers, Resolver resolver) {
        this(servers, resolver, 1);
    }

    /** @param minShares with several servers, an attempt to connect gets at most the session timeout divided by this */
    public ServerRotation(List<InetSocketAddress> servers, Resolver resolver, int minShares) {
        this.minShares = minShares;
        if (servers.isEmpty()) {
            throw new IllegalArgumentException("the connect string contains no server");
        }
        this.resolver = resolver;
        replaceNames(servers);
        refresh(names.get(0));
    }

    private void replaceNames(List<InetSocketAddress> servers) {
        names.clear();
        servers.forEach(server -> names.add(new Name(server, new ArrayList<>())));
        Collections.shuffle(names);
    }

    /** The client uses this only to divide the session timeout among its attempts. */
    @Override
    public int size() {
        return size > 1 ? Math.max(size, minShares) : size;
    }

    @Override
    public InetSocketAddress next(long spinDelay) {
        boolean isNewRound = attempts >= size;
        int before = isNewRound ? 0 : attempts;
        attempts = before + 1;
        if (isNewRound) {
            pause(spinDelay);
        }
        List<InetSocketAddress> updated = update.getAndSet(null);
        if (updated != null) {
            replaceNames(updated);
        }
        Name name = rotate(names);
        refresh(name);
        // The client reports an unresolved address as a failed attempt.
        return name.addresses.isEmpty()
                ? name.unresolved
                : new InetSocketAddress(rotate(name.addresses), name.unresolved.getPort());
    }

    private void refresh(Name name) {
        try {
            List<InetAddress> found = new ArrayList<>(List.of(resolver.resolve(name.unresolved.getHostString())));
            name.addresses.retainAll(found);
            found.removeAll(name.addresses);
            Collections.shuffle(found);
            name.addresses.addAll(0, found);
        } catch (UnknownHostException e) {
            name.addresses.clear();
        }
        size = Math.max(names.size(), name.addresses.size());
    }

    /** Moves the first element to the end, and returns it. */
    private static <T> T rotate(List<T> elements) {
        T first = elements.remove(0);
        elements.add(first);
        return first;
    }

    /** Pauses the client's send thread. */
    static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            // Compat: the client ignores interrupts of this thread too. With the flag set, no connection could be
            // opened.
        }
    }

    @Override
    public void onConnected() {
        attempts = 1;
    }

    /** Takes effect with the next attempt, and never asks the client to disconnect. */
    @Override
    public boolean updateServerList(Collection<InetSocketAddress> servers, InetSocketAddress current) {
        update.set(List.copyOf(servers));
        return false;
    }
}
