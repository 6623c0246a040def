package io.matriarch.core.peer;

import io.matriarch.core.port.Now;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.Notification;
import java.util.Map;
import java.util.TreeMap;

/**
 * Holds the notifications that arrive just before this server votes: while it still follows the lost leader, or waits for its disk. Their
 * senders consider them delivered and would resend them only after a timeout (ELECTION-F15). Only the latest from each sender matters
 * (ELECTION-1.6).
 */
final class EarlyVotes {
    /** More than any ensemble has members. */
    private static final int MAX_SENDERS = 256;

    /** The followers of a silent leader give up within this time of each other. An older vote belongs to another election. */
    private static final int MAX_AGE_MILLIS = 500;

    private record Received(Notification notification, long nanos) {}

    private final Map<ServerId, Received> latest = new TreeMap<>();

    void add(Now now, ServerId from, Notification n) {
        if (latest.size() < MAX_SENDERS || latest.containsKey(from)) {
            latest.put(from, new Received(n, now.nanos()));
        }
    }

    /** Discards the notification of a server that has changed its state or is down. */
    void remove(ServerId from) {
        latest.remove(from);
    }

    /** Discards the notifications that arrived long before this server lost its leader. */
    EarlyVotes recent(Now now) {
        latest.values().removeIf(received -> now.millisSince(received.nanos) > MAX_AGE_MILLIS);
        return this;
    }

    /** Removes and returns the notifications. */
    Map<ServerId, Notification> take() {
        Map<ServerId, Notification> taken = new TreeMap<>();
        latest.forEach((from, received) -> taken.put(from, received.notification));
        latest.clear();
        return taken;
    }
}
