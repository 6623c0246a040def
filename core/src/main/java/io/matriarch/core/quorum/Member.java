package io.matriarch.core.quorum;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One server in a configuration (ELECTION-5.1).
 *
 * @param sid the server id
 * @param isParticipant true for a participant, which votes; false for an observer
 * @param addresses the addresses for other servers; empty only for a standalone server
 * @param client the address for clients; null if the server line has none
 * @param secureClient the address for TLS clients; null if the server line has none
 */
public record Member(
        ServerId sid,
        boolean isParticipant,
        List<MemberAddress> addresses,
        @Nullable HostPort client,
        @Nullable HostPort secureClient) {
    public Member {
        addresses = List.copyOf(addresses);
    }

    /** Creates a member with one address and no client address. */
    public static Member at(ServerId sid, boolean isParticipant, MemberAddress address) {
        return new Member(sid, isParticipant, List.of(address), null, null);
    }

    /**
     * Parses the value of a {@code server.N} line.
     *
     * @throws io.matriarch.wire.MalformedException with a message that describes the expected format
     */
    public static Member parse(ServerId sid, String value) {
        return MemberLine.parse(sid, value);
    }

    /** The value of this member's {@code server.N} line. It always includes the role (ELECTION-5.2). */
    public String text() {
        return MemberLine.text(this);
    }

    /** Whether the line has an address for clients, with or without TLS. */
    public boolean hasClientPort() {
        return client != null || secureClient != null;
    }

    /** Whether any address is a wildcard, which other servers cannot connect to. */
    public boolean hasWildcard() {
        return addresses.stream().anyMatch(MemberAddress::isWildcard);
    }

    /** Whether both members have matching addresses. */
    boolean hasSameAddresses(Member other) {
        return addresses.size() == other.addresses.size()
                && IntStream.range(0, addresses.size())
                        .allMatch(i -> addresses.get(i).matches(other.addresses.get(i)));
    }

    /** Returns a copy with the addresses of {@code known} if they are concrete and match this member's wildcards. */
    Member withoutWildcards(@Nullable Member known) {
        return known != null && hasWildcard() && !known.hasWildcard() && hasSameAddresses(known)
                ? new Member(sid, isParticipant, known.addresses, client, secureClient)
                : this;
    }
}
