package io.matriarch.admin.discovery;

import io.matriarch.admin.connection.Address;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Derives the members' client addresses from their server lines.
 *
 * <p>With a classic {@code clientPort=} configuration, the server lines have no client address. A member is then expected on its own host,
 * at the client port of the servers that responded. Hosts come only from a member's own server line.
 */
final class MemberLocator {
    private static final int DEFAULT_CLIENT_PORT = 2181;

    private final Configuration members;
    private final List<ServerReport> responding;
    private final boolean isSecure;
    private final Map<String, List<InetAddress>> resolved = new HashMap<>();

    /** A client address. {@code isAssumed} means that the port is not in the member's server line. */
    record Location(Address address, boolean isAssumed) {}

    /**
     * Creates a locator.
     *
     * @param servers the servers that were queried so far
     * @param isSecure whether connections use TLS
     */
    MemberLocator(Configuration members, List<ServerReport> servers, boolean isSecure) {
        this.members = members;
        this.responding = servers.stream()
                .filter(server -> server.failure() == null && !server.isStandalone())
                .toList();
        this.isSecure = isSecure;
    }

    /** Returns where to query {@code member}, or null if its client address is unknown or not usable from this host. */
    @Nullable
    Location locate(Member member) {
        Address declared = declared(member);
        Address address = declared != null ? declared : assumed(member);
        return address == null || !isUsable(member, address) ? null : new Location(address, declared == null);
    }

    /** Returns the only member whose server line declares {@code address}, or null. */
    @Nullable
    Member declaring(Address address) {
        return only(members.members().values().stream()
                .filter(member -> {
                    Address declared = declared(member);
                    return declared != null && isSame(declared, address);
                })
                .toList());
    }

    /** Returns the only member without a declared client address on the host of {@code address}, or null. */
    @Nullable
    Member onHostOf(Address address) {
        return only(members.members().values().stream()
                .filter(member -> declared(member) == null && isOn(member, address.ownHost()))
                .toList());
    }

    private static @Nullable Member only(List<Member> matches) {
        return matches.size() == 1 ? matches.get(0) : null;
    }

    private @Nullable Address declared(Member member) {
        HostPort client = member.client();
        if (isSecure && member.secureClient() != null) {
            client = member.secureClient();
        } else if (isSecure && responding.stream().noneMatch(this::isOnPlainClientPort)) {
            return null; // TLS is on a port that only secureClientPort names
        }
        if (client == null) {
            return null;
        }
        return new Address(client.isWildcard() ? hostOf(member) : client.host(), client.port());
    }

    /** Returns whether {@code server} was reached on its plaintext port. Over TLS, this implies port unification. */
    private boolean isOnPlainClientPort(ServerReport server) {
        Member member = memberOf(server);
        HostPort client = member == null ? null : member.client();
        return client != null && client.port() == server.address().port();
    }

    private @Nullable Address assumed(Member member) {
        String host = hostOf(member);
        // A server without an id may be this member under another name, and must not be counted twice.
        boolean isAmbiguous = responding.stream().anyMatch(server -> server.sid() == null);
        // Members on one host cannot share a port.
        boolean isHostShared =
                members.members().values().stream().anyMatch(other -> !other.equals(member) && isOn(other, host));
        List<Integer> ports = responding.stream()
                .filter(this::showsClientPort)
                .map(server -> server.address().port())
                .distinct()
                .toList();
        return isAmbiguous || isHostShared || ports.size() != 1 ? null : new Address(host, ports.get(0));
    }

    /** Returns whether the queried port is the server's own, and not that of a tunnel or a proxy. */
    private boolean showsClientPort(ServerReport server) {
        Member member = memberOf(server);
        Address address = server.address();
        if (member == null) {
            // The host of a removed server is unknown, so only a tunnel on this host can be recognized.
            return !isLocal(address.host())
                    || members.members().values().stream().allMatch(other -> isLocal(hostOf(other)));
        }
        return address.port() == DEFAULT_CLIENT_PORT
                || member.hasWildcard()
                || isOn(member, address.ownHost())
                || (isLocal(address.host()) && isLocal(hostOf(member)));
    }

    /** Rejects wildcards, and loopback addresses of other hosts. Both would reach an unrelated process on this host. */
    private boolean isUsable(Member member, Address address) {
        List<InetAddress> ips = resolve(address.host());
        if (ips.stream().anyMatch(InetAddress::isAnyLocalAddress)) {
            return false;
        }
        return ips.stream().noneMatch(InetAddress::isLoopbackAddress)
                || (isLocal(hostOf(member))
                        && responding.stream()
                                .anyMatch(server -> isLocal(server.address().host())));
    }

    private @Nullable Member memberOf(ServerReport server) {
        Long sid = server.sid();
        return sid == null ? null : members.member(new ServerId(sid));
    }

    private static String hostOf(Member member) {
        return member.addresses().get(0).host();
    }

    private boolean isOn(Member member, String host) {
        return member.addresses().stream().map(MemberAddress::host).anyMatch(own -> isSameHost(own, host));
    }

    /** Returns whether both addresses name the same port of the same host. */
    boolean isSame(Address one, Address other) {
        return one.port() == other.port() && isSameHost(one.ownHost(), other.ownHost());
    }

    private boolean isSameHost(String one, String other) {
        return one.equalsIgnoreCase(other) || !Collections.disjoint(resolve(one), resolve(other));
    }

    private boolean isLocal(String host) {
        return resolve(host).stream().anyMatch(ip -> {
            try {
                return ip.isLoopbackAddress() || NetworkInterface.getByInetAddress(ip) != null;
            } catch (SocketException e) {
                return false;
            }
        });
    }

    private List<InetAddress> resolve(String host) {
        return resolved.computeIfAbsent(host, name -> {
            try {
                return List.of(InetAddress.getAllByName(name));
            } catch (UnknownHostException e) {
                return List.of(); // the query reports it
            }
        });
    }
}
