package io.matriarch.server.election;

import io.matriarch.server.link.NameLookup;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Maps server ids to UDP addresses and back. A datagram belongs to a member only if it comes from exactly the address and port in that
 * member's server line. Host names are resolved again periodically, and the last result is used in the meantime.
 */
final class DatagramAddresses {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final NameLookup names;
    private final Map<ServerId, HostPort> configured;
    private final Map<ServerId, Long> lookupNanos = new HashMap<>();
    private final Map<ServerId, InetSocketAddress> found = new HashMap<>();

    DatagramAddresses(NameLookup names, Map<ServerId, HostPort> configured) {
        this.names = names;
        this.configured = configured;
    }

    /** Starts resolving all addresses. */
    void open() {
        configured.keySet().forEach(this::of);
    }

    /** Returns the address of {@code sid}, or null if it is not resolved yet or {@code sid} is not a member. */
    @Nullable
    InetSocketAddress of(ServerId sid) {
        HostPort where = configured.get(sid);
        Long lastLookupNanos = lookupNanos.get(sid);
        long now = System.nanoTime();
        if (where != null && (lastLookupNanos == null || now - lastLookupNanos > FRESH_NANOS)) {
            lookupNanos.put(sid, now);
            names.resolve(where.host(), new NameLookup.Answer() {
                @Override
                public void found(InetAddress address) {
                    found.put(sid, new InetSocketAddress(address, where.port()));
                }

                @Override
                public void failed(String why) {
                    // Keep the previous address. The "no leader" warning reports a server that does not respond.
                }
            });
        }
        return found.get(sid);
    }

    /** Returns the member with this address, or null if there is none. */
    @Nullable
    ServerId at(InetSocketAddress address) {
        for (Map.Entry<ServerId, InetSocketAddress> entry : found.entrySet()) {
            if (entry.getValue().equals(address)) {
                return entry.getKey();
            }
        }
        return null;
    }

    @Nullable
    HostPort configured(ServerId sid) {
        return configured.get(sid);
    }
}
