package io.matriarch.server.election;

import io.matriarch.server.link.NameLookup;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps server ids to UDP addresses and back. A datagram belongs to a member only if it comes from exactly the address and port in that
 * member's server line.
 */
final class DatagramAddresses {
    private final NameLookup names;
    private final Map<ServerId, HostPort> configured;

    DatagramAddresses(NameLookup names, Map<ServerId, HostPort> configured) {
        this.names = names;
        this.configured = configured;
    }

    /** Returns the members' hosts. */
    List<String> hosts() {
        return configured.values().stream().map(HostPort::host).toList();
    }

    /** Returns the address of {@code sid}, or null if it is not resolved yet or {@code sid} is not a member. */
    @Nullable
    InetSocketAddress of(ServerId sid) {
        HostPort where = configured.get(sid);
        if (where == null) {
            return null;
        }
        InetAddress address = names.knownAddress(where.host());
        if (address == null) {
            names.refresh(where.host());
            return null;
        }
        return new InetSocketAddress(address, where.port());
    }

    /** Returns the member with this address, or null if there is none. */
    @Nullable
    ServerId at(InetSocketAddress address) {
        for (Map.Entry<ServerId, HostPort> member : configured.entrySet()) {
            HostPort where = member.getValue();
            if (where.port() == address.getPort() && address.getAddress().equals(names.knownAddress(where.host()))) {
                return member.getKey();
            }
        }
        return null;
    }

    @Nullable
    HostPort configured(ServerId sid) {
        return configured.get(sid);
    }
}
