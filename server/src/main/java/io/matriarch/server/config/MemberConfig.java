package io.matriarch.server.config;

import io.matriarch.core.quorum.Member;
import io.matriarch.core.quorum.MemberAddress;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One member of an ensemble: the value of a {@code server.N} line (ELECTION-5.1).
 *
 * @param addresses the member's addresses, in the order of the line; never empty
 * @param isParticipant false for an observer
 * @param client the client address after the semicolon; null if the line has none
 */
public record MemberConfig(
        ServerId sid,
        List<MemberAddress> addresses,
        boolean isParticipant,
        @Nullable HostPort client) {
    /** Copies the list. */
    public MemberConfig {
        Objects.requireNonNull(sid, "sid");
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("server " + sid + " has no address");
        }
    }

    /** Creates a member with one address. */
    public MemberConfig(
            ServerId sid,
            String host,
            int quorumPort,
            int electionPort,
            boolean isParticipant,
            @Nullable HostPort client) {
        this(sid, List.of(new MemberAddress(host, quorumPort, electionPort)), isParticipant, client);
    }

    /** Returns a voting member without a client address. */
    public static MemberConfig participant(long sid, String host, int quorumPort, int electionPort) {
        return new MemberConfig(new ServerId(sid), host, quorumPort, electionPort, true, null);
    }

    /** Converts the core's representation of a member. */
    public static MemberConfig of(Member member) {
        return new MemberConfig(member.sid(), member.addresses(), member.isParticipant(), member.client());
    }

    /** Returns the host of the first address. */
    public String host() {
        return addresses.get(0).host();
    }

    /** Returns the quorum port of the first address. */
    public int quorumPort() {
        return addresses.get(0).quorumPort();
    }

    /** Returns the election port of the first address. */
    public int electionPort() {
        return addresses.get(0).electionPort();
    }

    /** Returns the addresses that learners connect to while this member is the leader. */
    public List<HostPort> quorumAddresses() {
        return addresses.stream()
                .map(address -> new HostPort(address.host(), address.quorumPort()))
                .toList();
    }

    /** Returns the addresses to which peers send election notifications. */
    public List<HostPort> electionAddresses() {
        return addresses.stream()
                .map(address -> new HostPort(address.host(), address.electionPort()))
                .toList();
    }

    /** Returns the server line in the format used in notifications and in the configuration znode (ELECTION-5.2). */
    public String configLine() {
        // Compat: ZooKeeper sorts a server's addresses by host.
        String at = addresses.stream()
                .sorted(Comparator.comparing(MemberAddress::host))
                .map(address -> bracketed(address.host()) + ":" + address.quorumPort() + ":" + address.electionPort())
                .collect(Collectors.joining("|"));
        String line = "server." + sid.value() + "=" + at + (isParticipant ? ":participant" : ":observer");
        return client == null ? line : line + ";" + textOf(client);
    }

    /** Returns {@link #configLine()} with the address for TLS clients, if there is one. */
    String configLine(@Nullable HostPort secure) {
        return secure == null ? configLine() : configLine() + (client == null ? ";;" : ";") + textOf(secure);
    }

    private static String textOf(HostPort address) {
        return bracketed(address.host()) + ":" + address.port();
    }

    private static String bracketed(String host) {
        if (host.indexOf(':') < 0) {
            return host;
        }
        try {
            // Compat: Java's uncompressed IPv6 format. An address literal causes no DNS lookup.
            return "[" + InetAddress.getByName("[" + host + "]").getHostAddress() + "]";
        } catch (UnknownHostException e) {
            return "[" + host + "]";
        }
    }
}
