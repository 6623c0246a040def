package io.matriarch.server.link;

import io.matriarch.wire.ServerId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tracks connectivity from one port of this server to the same port of its peers, so that a server without a leader can explain why. Core
 * thread only.
 */
public final class Contacts {
    /** The number of servers to track. An ensemble has at most 255. */
    private static final int MAX_SERVERS = 300;
    /** The number of hosts whose rejected connections are tracked. */
    private static final int MAX_HOSTS = 64;

    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Map<ServerId, Contact> servers = new TreeMap<>();
    private final Map<String, Visit> visits = new LinkedHashMap<>();

    private record Visit(String what, long nanos) {}

    /** Returns the record for {@code server}, creating it if necessary. */
    public Contact with(ServerId server) {
        if (servers.size() >= MAX_SERVERS && !servers.containsKey(server)) {
            servers.clear();
        }
        return servers.computeIfAbsent(server, added -> new Contact());
    }

    /** Records that a connection from {@code host} was rejected. {@code what} gives the reason and the fix. */
    public void turnedAway(long now, String host, String what) {
        visits.remove(host);
        visits.put(host, new Visit(what, now));
        if (visits.size() > MAX_HOSTS) {
            visits.remove(visits.keySet().iterator().next());
        }
    }

    /** Returns why a connection from {@code host} was recently rejected, or null if none was. */
    public @Nullable String turnedAwayFrom(long now, @Nullable String host) {
        Visit visit = host == null ? null : visits.get(host);
        return visit == null || now - visit.nanos() > FRESH_NANOS ? null : visit.what();
    }
}
