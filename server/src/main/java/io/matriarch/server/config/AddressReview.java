package io.matriarch.server.config;

import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.server.internal.Internal;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds host names that resolve to something that cannot have been intended. The findings are only warnings, because a tunnel or NAT can
 * make any of them work. Names that do not resolve are skipped. The rules are in docs/reference/logs.md.
 *
 * @hidden
 */
@Internal
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that @hidden applies to classes
public final class AddressReview {
    /** Follows the advice to use a local address in this server's line. */
    static final String FIX_OWN_ADDRESS =
            "or set quorumListenOnAllIPs=true if this server is behind NAT; if the line describes another server, myid is wrong";

    private static final String FIX_NAME = "correct the name in /etc/hosts or DNS";

    private final ServerConfig config;
    private final LocalHosts machine;
    private final List<Endpoint> endpoints = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    /**
     * A problem and its fix.
     *
     * @param key the setting that has the name
     * @hidden
     */
    public record Finding(String key, String text) {}

    /** One address in a server line. A socket uses the first of the {@code resolved} addresses. */
    private record Endpoint(ServerId sid, MemberAddress address, List<InetAddress> resolved) {
        boolean isLoopback() {
            return resolved.get(0).isLoopbackAddress();
        }

        boolean isRoutable() {
            return !isLoopback() && !resolved.get(0).isAnyLocalAddress();
        }

        boolean sharesElectionPortWith(Endpoint other) {
            return !sid.equals(other.sid) && address.electionPort() == other.address.electionPort();
        }

        String host() {
            return address.host();
        }

        String subject() {
            return subjectOf(host(), resolved.get(0));
        }
    }

    private AddressReview(ServerConfig config, LocalHosts machine) {
        this.config = config;
        this.machine = machine;
    }

    /** Reviews {@code members} and the client addresses. Blocks for up to two seconds, so a start must not wait for it. */
    public static List<Finding> of(ServerConfig config, List<MemberConfig> members) {
        return of(config, members, LocalHosts.bySystem(LocalHosts.LOOKUP_MILLIS));
    }

    /** Returns the fix for a failure to listen on {@code address}, which is {@code ifLocal} if this host has the address. */
    public static String fixForListener(InetAddress address, String ifLocal) {
        return LocalHosts.canListenOn(address)
                ? ifLocal
                : address.getHostAddress()
                        + " is not an address of this machine; use a local address. For the quorum or"
                        + " election port, correct this server's line, " + FIX_OWN_ADDRESS;
    }

    static List<Finding> of(ServerConfig config, List<MemberConfig> members, LocalHosts machine) {
        AddressReview review = new AddressReview(config, machine);
        review.review(config.isStandalone() ? List.of() : members);
        return review.findings.stream().distinct().toList();
    }

    private void review(List<MemberConfig> members) {
        Map<String, String> clientHosts = clientHosts();
        Set<String> hosts = new LinkedHashSet<>(clientHosts.values());
        members.forEach(member -> member.addresses().forEach(address -> hosts.add(address.host())));
        Map<String, List<InetAddress>> resolved = machine.addressesOf(hosts);
        for (MemberConfig member : members) {
            for (MemberAddress address : member.addresses()) {
                List<InetAddress> found = resolved.get(address.host());
                if (found != null) {
                    endpoints.add(new Endpoint(member.sid(), address, found));
                }
            }
        }
        for (Endpoint endpoint : endpoints) {
            String text = isOwn(endpoint) ? problemOfOwn(endpoint) : problemOfPeer(endpoint);
            text = text == null ? severalAddresses(endpoint) : text;
            if (text != null) {
                findings.add(new Finding("server." + endpoint.sid(), text));
            }
        }
        clientHosts.forEach((key, host) -> {
            List<InetAddress> found = resolved.get(host);
            String text = found == null ? null : problemOfClientAddress(host, found, members.size() <= 1);
            if (text != null) {
                findings.add(new Finding(key, text));
            }
        });
    }

    private Map<String, String> clientHosts() {
        Map<String, String> hosts = new LinkedHashMap<>();
        HostPort inLine = config.ownEntry().map(MemberConfig::client).orElse(null);
        config.clientAddress()
                .ifPresent(address -> hosts.put(
                        address.equals(inLine) ? "server." + config.self() : ClientKeys.CLIENT_ADDRESS.name(),
                        address.host()));
        HostPort secure = config.secureClientAddress();
        if (secure != null) {
            hosts.put(ClientTlsKeys.SECURE_ADDRESS.name(), secure.host());
        }
        return hosts;
    }

    private @Nullable String problemOfOwn(Endpoint own) {
        if (config.listensOnAllAddresses()) {
            return null;
        }
        // An explicit "localhost" is deliberate if all peers are on this host.
        boolean isUnreachable = own.isLoopback()
                && endpoints.stream().noneMatch(each -> isOwn(each) && each.isRoutable())
                && endpoints.stream()
                        .anyMatch(each -> isMeantAsLoopback(own.host()) ? isRemote(each) : each.isRoutable());
        if (isUnreachable) {
            return own.subject() + " a loopback address, so no peer on another host can reach this server; "
                    + (isMeantAsLoopback(own.host()) ? "use the address that the peers use" : FIX_NAME)
                    + ", or set quorumListenOnAllIPs=true";
        }
        String problem = firstIsNotLocal(own.host(), own.resolved());
        return problem == null ? null : problem + ", " + FIX_OWN_ADDRESS;
    }

    private @Nullable String problemOfPeer(Endpoint peer) {
        if (peer.resolved().get(0).isAnyLocalAddress() && endpoints.stream().anyMatch(this::isRemote)) {
            return peer.subject() + " the wildcard address, so this server looks for server " + peer.sid()
                    + " on its own host; only a server's own line can have it, so check myid and use that server's address";
        }
        if (peer.isLoopback()
                && !isMeantAsLoopback(peer.host())
                && endpoints.stream().anyMatch(Endpoint::isRoutable)) {
            return peer.subject() + " a loopback address, so this server looks for server " + peer.sid()
                    + " on its own host; " + FIX_NAME;
        }
        for (Endpoint other : endpoints) {
            // PortRules reports equal names. Two peers are reported at the line of the second.
            if (!other.sharesElectionPortWith(peer)
                    || other.host().equalsIgnoreCase(peer.host())
                    || (!isOwn(other) && endpoints.indexOf(other) > endpoints.indexOf(peer))) {
                continue;
            }
            String port = "election port " + peer.address().electionPort();
            if (other.resolved().get(0).equals(peer.resolved().get(0))) {
                return peer.subject() + " also the address of server " + other.sid() + ", and both have " + port
                        + "; each member needs its own address or its own ports, so " + FIX_NAME + ", or the line";
            }
            // Several members can run on the addresses of one host, unless one of them listens on all.
            boolean isThisHost = isOwn(other)
                    && machine.hasAddress(peer.resolved().get(0))
                    && (config.listensOnAllAddresses()
                            || (!isLiteral(peer.host()) && endpoints.stream().anyMatch(this::isRemote)));
            if (isThisHost) {
                return peer.subject() + " an address of this host, where server " + other.sid() + " has " + port
                        + " too; if server " + peer.sid() + " runs on another host, " + FIX_NAME + ", or the line";
            }
        }
        return null;
    }

    /** One IPv4 and one IPv6 address are normal, and so are several addresses of servers that listen on all. */
    private @Nullable String severalAddresses(Endpoint endpoint) {
        int family = endpoint.resolved().get(0).getAddress().length;
        List<InetAddress> alternatives = endpoint.resolved().stream()
                .filter(address -> address.getAddress().length == family)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .toList();
        boolean isShared = endpoints.stream()
                .anyMatch(other -> other.sharesElectionPortWith(endpoint)
                        && !Collections.disjoint(other.resolved(), alternatives));
        return alternatives.size() < 2 || (config.listensOnAllAddresses() && !isShared)
                ? null
                : endpoint.host() + " resolves to several addresses (" + listOf(alternatives)
                        + "), but servers use only"
                        + " the first, and the order can differ between hosts; use a name with one address";
    }

    private @Nullable String problemOfClientAddress(String host, List<InetAddress> resolved, boolean isAlone) {
        if (resolved.get(0).isLoopbackAddress()
                && !isMeantAsLoopback(host)
                && (isAlone || endpoints.stream().anyMatch(Endpoint::isRoutable))) {
            return subjectOf(host, resolved.get(0)) + " a loopback address, so only clients on this host can connect; "
                    + FIX_NAME + ", or use 0.0.0.0 as the client address";
        }
        return firstIsNotLocal(host, resolved);
    }

    /** {@link LocalMember} reports a name that has no local address at all. */
    private @Nullable String firstIsNotLocal(String host, List<InetAddress> resolved) {
        return machine.hasAddress(resolved.get(0)) || resolved.stream().noneMatch(machine::hasAddress)
                ? null
                : host + " resolves to several addresses (" + listOf(resolved) + "), and this server listens on the"
                        + " first, which is not an address of this host; use a name with one address";
    }

    private boolean isOwn(Endpoint endpoint) {
        return endpoint.sid().equals(config.self());
    }

    private boolean isRemote(Endpoint endpoint) {
        return !isOwn(endpoint) && !machine.hasAddress(endpoint.resolved().get(0));
    }

    private static boolean isMeantAsLoopback(String host) {
        String name = host.toLowerCase(Locale.ROOT);
        return isLiteral(host) || name.contains("localhost") || name.contains("loopback");
    }

    private static boolean isLiteral(String host) {
        return host.indexOf(':') >= 0 || host.chars().allMatch(c -> c == '.' || Character.isDigit(c));
    }

    private static String subjectOf(String host, InetAddress address) {
        return isLiteral(host) ? host + " is" : host + " resolves to " + address.getHostAddress() + ", which is";
    }

    private static String listOf(List<InetAddress> addresses) {
        return addresses.stream().map(InetAddress::getHostAddress).collect(Collectors.joining(", "));
    }
}
