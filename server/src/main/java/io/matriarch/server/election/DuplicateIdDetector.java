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
 * Detects two servers with the same id. Each one's connection replaces the other's, which then reconnects, so connections alternate between
 * two addresses. A server that has only moved keeps connecting from its new address.
 */
final class DuplicateIdDetector {
    /** The number of consecutive address changes that triggers the warning. */
    static final int CHANGES = 3;

    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final Map<ServerId, Caller> callers = new TreeMap<>();

    private record Caller(Origin origin, long nanos, int changes) {}

    /**
     * The source of a connection.
     *
     * @param host the IP address
     * @param claimed the election addresses in the handshake, which distinguish two servers on one host
     */
    record Origin(String host, List<HostPort> claimed) {
        /** Avoids the record's equals method, whose bootstrap on first use adds several milliseconds to startup. */
        private boolean isSameAs(Origin other) {
            return host.equals(other.host) && claimed.equals(other.claimed);
        }

        private String claims() {
            return claimed.stream().map(HostPort::toString).collect(Collectors.joining(" and "));
        }
    }

    /** Records a connection of {@code member} from {@code origin}. Returns a warning if the id is duplicated, or else null. */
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
