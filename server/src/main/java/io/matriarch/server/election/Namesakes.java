package io.matriarch.server.election;

import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.HostPort;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Notices two servers that call themselves by one id: each call replaces the connection of the other, which calls again, so that calls
 * come from two addresses in turn. A server that only moved calls from the new one on.
 */
final class Namesakes {
    /** Changes of the address in a row that are no accident. */
    static final int CHANGES = 3;

    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Map<ServerId, Caller> callers = new TreeMap<>();

    private record Caller(Origin origin, long nanos, int changes) {}

    /**
     * Where a call comes from.
     *
     * @param host as digits
     * @param claimed the election addresses that the caller says are its own: two servers may share a host
     */
    record Origin(String host, List<HostPort> claimed) {
        /** As equals, which Java makes at its first call: that takes some milliseconds of a server's start. */
        private boolean isSameAs(Origin other) {
            return host.equals(other.host) && claimed.equals(other.claimed);
        }

        private String claims() {
            return claimed.stream().map(HostPort::toString).collect(Collectors.joining(" and "));
        }
    }

    /** {@code member} calls from {@code origin}; the answer is a warning, null if there is nothing to warn of. */
    @Nullable
    String called(long now, ServerId member, Origin origin) {
        Caller before = callers.get(member);
        boolean isRecent = before != null && now - before.nanos() < WINDOW_NANOS;
        boolean isOther = isRecent && !before.origin().isSameAs(origin);
        int changes = (isRecent ? before.changes() : 0) + (isOther ? 1 : 0);
        callers.put(member, new Caller(origin, now, changes));
        if (!isOther || changes < CHANGES) {
            return null;
        }
        boolean isSameHost = origin.host().equals(before.origin().host());
        String here = isSameHost ? origin.claims() : origin.host();
        String there = isSameHost ? before.origin().claims() : before.origin().host();
        boolean isFirst = here.compareTo(there) < 0;
        return "two servers call themselves server " + member + ", one at " + (isFirst ? here : there) + " and one at "
                + (isFirst ? there : here)
                + "; stop the misconfigured server and give it a unique id in dataDir/myid";
    }
}
