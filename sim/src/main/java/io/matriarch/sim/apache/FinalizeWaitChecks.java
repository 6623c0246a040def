package io.matriarch.sim.apache;

import io.matriarch.sim.check.Invariant;
import io.matriarch.sim.check.InvariantViolation;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that Matriarch servers do not prolong the finalize wait of a ZooKeeper server (ELECTION-F10, ELECTION-8.18). Every notification
 * restarts that 200 ms wait, even a redundant one.
 */
final class FinalizeWaitChecks {
    /** The allowed redundant notifications: a broadcast, a response and the first message on a new connection can be identical. */
    private static final int NEEDLESS_WORDS = 3;

    private final ApacheServer server;
    /** The last notification from each peer. */
    private final Map<Integer, ApacheVote> lastWords = new TreeMap<>();
    /** The number of redundant notifications from each peer during this wait. */
    private final Map<Integer, Integer> needless = new TreeMap<>();

    private long lastNanos;

    private @Nullable ApacheVote agreed;

    FinalizeWaitChecks(ApacheServer server) {
        this.server = server;
    }

    void began(ApacheVote vote) {
        agreed = vote;
        needless.clear();
    }

    void ended() {
        agreed = null;
    }

    void heard(int from, ApacheVote word) {
        lastWords.put(from, word);
    }

    /** Forgets a peer after its connection closed, because its next process does not know what this one sent. */
    void forget(int peer) {
        lastWords.remove(peer);
        needless.remove(peer);
    }

    /** Forgets all peers after all connections closed. */
    void forgetAll() {
        lastWords.clear();
        needless.clear();
    }

    /** Checks a notification that restarted the wait. */
    void consumed(int from, ApacheVote word) {
        ApacheVote before = lastWords.put(from, word);
        ApacheVote vote = agreed;
        boolean hasSettled =
                before != null && before.state() != word.state(); // seed 12006195: the sender has become leader
        long nanos = server.around().now().nanos();
        boolean prolongs = nanos > lastNanos; // messages that arrived during a pause are read all at once (seed 630245)
        lastNanos = nanos;
        boolean isNews =
                before == null || vote == null || hasSettled || !word.agreesWith(vote) || !before.agreesWith(vote);
        if (isNews || !prolongs || !server.around().isMatriarch(from)) {
            return;
        }
        if (needless.merge(from, 1, Integer::sum) > NEEDLESS_WORDS) {
            throw new InvariantViolation(
                    Invariant.LEFT_ALONE,
                    "server " + from + " repeats a notification during the finalize wait of server " + server.sid()
                            + ": " + word);
        }
    }
}
