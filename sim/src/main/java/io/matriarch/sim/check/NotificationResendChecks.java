package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;

import io.matriarch.wire.election.Notification;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the last notification that each server process sent to each peer. It can be lost when a connection closes, so a new connection
 * must start with it or with a newer one (ELECTION-1.6).
 */
public final class NotificationResendChecks {
    private record Way(int from, int to) {}

    private final Map<Way, Notification> said = new HashMap<>();
    /** The new connections on which the last notification has not been resent yet. */
    private final Set<Way> owing = new HashSet<>();

    /** Records a notification that {@code from} queued for {@code to}. */
    public void said(int from, int to, Notification word) {
        said.put(new Way(from, to), word);
    }

    /** Forgets the notifications of a process that has ended. */
    public void processGone(int sid) {
        said.keySet().removeIf(way -> way.from == sid);
        owing.removeIf(way -> way.from == sid || way.to == sid);
    }

    /** Records a new connection. */
    public void connected(int from, int to) {
        Way way = new Way(from, to);
        if (said.containsKey(way)) {
            owing.add(way);
        } else {
            owing.remove(way);
        }
    }

    /** Checks a notification that is written to the connection. */
    public void written(int from, int to, Notification word) {
        Way way = new Way(from, to);
        if (owing.remove(way)) {
            require(
                    word.equals(said.get(way)),
                    Invariant.LAST_WORD_TOLD,
                    () -> "server " + from + " starts a connection to server " + to + " with " + word
                            + ", but its latest notification is " + said.get(way));
        }
    }

    /** Suspends the check, because a partition blocks the queued notification. */
    public void heldUp(int from, int to) {
        owing.remove(new Way(from, to));
    }

    /** Checks that the last notification was resent. Call this once the connection has been open long enough. */
    public void requireBegun(int from, int to) {
        Way way = new Way(from, to);
        require(
                !owing.contains(way),
                Invariant.LAST_WORD_TOLD,
                () -> "server " + from + " does not resend its latest notification to server " + to + ": "
                        + said.get(way));
    }
}
