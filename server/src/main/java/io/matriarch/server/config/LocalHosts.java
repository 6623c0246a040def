package io.matriarch.server.config;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Determines whether a host name refers to another machine. */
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

    /** Returns an implementation that uses the system resolver, with the given timeout, and this machine's network interfaces. */
    static LocalHosts bySystem(int limitMillis) {
        return host -> {
            InetAddress[] addresses = resolve(host, limitMillis);
            boolean isForeign = addresses.length > 0 && Arrays.stream(addresses).noneMatch(LocalHosts::isOurs);
            return isForeign
                    ? Arrays.stream(addresses).map(InetAddress::getHostAddress).collect(Collectors.joining(", "))
                    : null;
        };
    }

    /** Returns whether a listener would use the same address for both names. */
    static boolean isSameAddress(String one, String other) {
        InetAddress[] first = resolve(one, LOOKUP_MILLIS);
        InetAddress[] second = resolve(other, LOOKUP_MILLIS);
        return first.length > 0 && second.length > 0 && first[0].equals(second[0]);
    }

    private static InetAddress[] resolve(String host, int limitMillis) {
        CompletableFuture<InetAddress[]> found = new CompletableFuture<>();
        // An unresponsive DNS server can block a lookup for minutes. Startup must not wait that long.
        Thread lookup = new Thread(() -> lookUp(host, found), "matriarch-own-address");
        lookup.setDaemon(true);
        lookup.start();
        try {
            return found.get(limitMillis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return new InetAddress[0];
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new InetAddress[0];
        }
    }

    private static void lookUp(String host, CompletableFuture<InetAddress[]> found) {
        try {
            found.complete(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            found.completeExceptionally(e);
        }
    }

    private static boolean isOurs(InetAddress address) {
        try {
            return address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null
                    || canBind(address);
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
