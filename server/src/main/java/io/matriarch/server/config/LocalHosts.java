package io.matriarch.server.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Resolves host names, and determines whether they refer to this machine. */
@FunctionalInterface
interface LocalHosts {
    /** The timeout of a DNS lookup. */
    int LOOKUP_MILLIS = 2000;

    /** Performs no lookups and treats every host as local. */
    LocalHosts ANY = host -> null;

    /**
     * Returns the addresses of {@code host} as text if none of them is local. Returns null if one is local or the name does not resolve.
     */
    @Nullable
    String foreignAddressesOf(String host);

    /** Returns the addresses of those {@code hosts} that resolve, the preferred address first. */
    default Map<String, List<InetAddress>> addressesOf(Collection<String> hosts) {
        return Map.of();
    }

    /** Returns whether a connection to {@code address} stays on this machine. */
    default boolean hasAddress(InetAddress address) {
        return address.isLoopbackAddress() || isOnInterface(address);
    }

    /** Returns an implementation that uses the system resolver, with the given timeout, and this machine's network interfaces. */
    static LocalHosts bySystem(int limitMillis) {
        return new LocalHosts() {
            @Override
            public @Nullable String foreignAddressesOf(String host) {
                List<InetAddress> addresses = addressesOf(List.of(host)).get(host);
                return addresses == null || addresses.stream().anyMatch(address -> canListenOn(address))
                        ? null
                        : addresses.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "));
            }

            @Override
            public Map<String, List<InetAddress>> addressesOf(Collection<String> hosts) {
                return resolve(hosts, limitMillis);
            }
        };
    }

    /** Returns whether a listener would use the same address for both names. */
    static boolean isSameAddress(String one, String other) {
        Map<String, List<InetAddress>> found = resolve(List.of(one, other), LOOKUP_MILLIS);
        List<InetAddress> first = found.get(one);
        List<InetAddress> second = found.get(other);
        return first != null && second != null && first.get(0).equals(second.get(0));
    }

    /** An unresponsive DNS server can block a lookup for minutes, so the lookups run in parallel and share one timeout. */
    private static Map<String, List<InetAddress>> resolve(Collection<String> hosts, int limitMillis) {
        Map<String, List<InetAddress>> found = new ConcurrentHashMap<>();
        CountDownLatch done = new CountDownLatch(hosts.size());
        for (String host : hosts) {
            Thread lookup = new Thread(() -> lookUp(host, found, done), "matriarch-own-address");
            lookup.setDaemon(true);
            lookup.start();
        }
        try {
            done.await(limitMillis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Map.copyOf(found);
    }

    private static void lookUp(String host, Map<String, List<InetAddress>> found, CountDownLatch done) {
        try {
            found.put(host, List.of(InetAddress.getAllByName(host)));
        } catch (UnknownHostException e) {
            // The host is left out.
            return;
        } finally {
            done.countDown();
        }
    }

    /** Returns whether this machine has the address. It need not have every loopback address. */
    static boolean canListenOn(InetAddress address) {
        return isOnInterface(address) || canBind(address);
    }

    private static boolean isOnInterface(InetAddress address) {
        try {
            return address.isAnyLocalAddress() || NetworkInterface.getByInetAddress(address) != null;
        } catch (SocketException e) {
            // The interfaces cannot be listed. If the address is not local, binding will fail later.
            return true;
        }
    }

    /** With ip_nonlocal_bind, a server can listen on a floating address that no interface has yet. */
    private static boolean canBind(InetAddress address) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
