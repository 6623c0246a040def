package io.matriarch.core.election.auth;

import io.matriarch.core.port.Now;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.VoteDatagram;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks when each voter was last heard from during an attempt, and detects voters that send but do not receive.
 *
 * <p>With {@code electionAlg=2}, a 3.4 server that loses its leader may stop reading votes for minutes because its threads block each
 * other. Matriarch servers log a warning that names this server after 20 s. If that happens, stop all servers and start them again. A
 * leader is usually elected within 30 s. If not, repeat the restart.
 */
final class VoterLiveness {
    /** A server that is silent for this long gets no votes, because a running server acknowledges every vote. */
    private static final int SILENCE_MILLIS = 2_000;
    /** Compat: a ZooKeeper 3.4 server receives nothing while it waits for challenges. */
    private static final int SILENCE_OF_34_MILLIS = 15_000;
    /** Compat: a 3.4 server that sends requests but no replies for this long may remain stuck for minutes. */
    private static final int DEAF_MILLIS = 20_000;

    private final AuthFastLeaderElection election;
    private final Map<ServerId, Long> heardNanos = new TreeMap<>();
    private final Map<ServerId, Long> answeredNanos = new TreeMap<>();
    private final Set<ServerId> deaf = new TreeSet<>();

    VoterLiveness(AuthFastLeaderElection election) {
        this.election = election;
    }

    void heard(Now now, ServerId from, VoteDatagram.Kind kind) {
        heardNanos.put(from, now.nanos());
        if (kind == VoteDatagram.Kind.CHALLENGE || kind == VoteDatagram.Kind.ACK) {
            answeredNanos.put(from, now.nanos());
        } else if (kind == VoteDatagram.Kind.REQUEST && election.isOf34(from)) {
            long since = answeredNanos.computeIfAbsent(from, sid -> now.nanos());
            if (now.isAtOrAfter(since + DEAF_MILLIS * 1_000_000L) && deaf.add(from)) {
                warnOf(from);
            }
        }
    }

    private void warnOf(ServerId server) {
        election.out()
                .trace(new TraceEvent.Warning(
                        TraceEvent.Topic.ELECTION,
                        "server " + server + " sends votes but has not responded to any for " + DEAF_MILLIS / 1_000
                                + " s: with electionAlg=2 the threads of ZooKeeper 3.4 can block each other for minutes."
                                + " If no leader" + " is elected, stop all servers and start them again"));
    }

    boolean isSilent(Now now, ServerId server) {
        return !server.equals(election.membership().self())
                && (!heardNanos.containsKey(server) || now.isAtOrAfter(silentNanos(server)));
    }

    /** The time at which the server is considered silent if nothing more arrives; Long.MAX_VALUE if nothing ever arrived. */
    long silentNanos(ServerId server) {
        Long heard = heardNanos.get(server);
        int timeoutMillis = election.isOf34(server) ? SILENCE_OF_34_MILLIS : SILENCE_MILLIS;
        return heard == null ? Long.MAX_VALUE : heard + timeoutMillis * 1_000_000L;
    }
}
