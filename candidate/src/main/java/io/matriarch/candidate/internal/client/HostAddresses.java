package io.matriarch.candidate.internal.client;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/** Decides which servers a host name stands for. One name can have an address for each server, as a headless Service does. */
public final class HostAddresses {
    private HostAddresses() {}

    /** Returns whether the addresses of a name may belong to several servers. One for IPv4 and one for IPv6 count as one server. */
    public static boolean areSeveralServers(List<InetAddress> addresses) {
        long ipv4 = addresses.stream().filter(Inet4Address.class::isInstance).count();
        return ipv4 > 1 || addresses.size() - ipv4 > 1;
    }

    /** Returns all addresses of the server's name, which keep that name for TLS; none if it is unknown. Blocks for the lookup. */
    public static List<InetSocketAddress> of(InetSocketAddress server) {
        try {
            return Stream.of(InetAddress.getAllByName(server.getHostString()))
                    .map(address -> new InetSocketAddress(address, server.getPort()))
                    .distinct()
                    .toList();
        } catch (UnknownHostException e) {
            return List.of();
        }
    }

    /** Returns each server behind the name, or else the first address of its one server; none if the name is unknown. */
    public static List<InetSocketAddress> servers(InetSocketAddress server) {
        List<InetSocketAddress> all = of(server);
        return areSeveralServers(all.stream().map(InetSocketAddress::getAddress).toList())
                ? all
                : all.stream().limit(1).toList();
    }
}
