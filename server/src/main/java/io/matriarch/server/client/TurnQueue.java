package io.matriarch.server.client;

import java.util.Comparator;
import java.util.TreeSet;

/**
 * A queue that serves the lightest, the newest and the oldest entry in rotation. Serving the oldest prevents starvation. The other two let
 * a quiet client pass any number of busy or stalled clients. A promoted entry is served before all of these.
 */
final class TurnQueue<T> {
    /** A place in the queue. */
    record Ticket<T>(T owner, long number, long weight) {}

    private final TreeSet<Ticket<T>> byAge = new TreeSet<>(Comparator.<Ticket<T>>comparingLong(Ticket::number));
    private final TreeSet<Ticket<T>> byWeight = new TreeSet<>(
            Comparator.<Ticket<T>>comparingLong(Ticket::weight).thenComparingLong(ticket -> -ticket.number()));
    private final TreeSet<Ticket<T>> promoted = new TreeSet<>(byAge.comparator());
    private long tickets;
    private int turn;

    Ticket<T> add(T owner, long weight) {
        Ticket<T> ticket = new Ticket<>(owner, tickets++, weight);
        byAge.add(ticket);
        byWeight.add(ticket);
        return ticket;
    }

    void remove(Ticket<T> ticket) {
        byAge.remove(ticket);
        byWeight.remove(ticket);
        promoted.remove(ticket);
    }

    void promote(Ticket<T> ticket) {
        promoted.add(ticket);
    }

    boolean hasPromoted() {
        return !promoted.isEmpty();
    }

    boolean isEmpty() {
        return byAge.isEmpty();
    }

    /** Returns the owner whose turn it is. The queue must not be empty. */
    T peek() {
        if (hasPromoted()) {
            return promoted.first().owner();
        }
        return switch (turn) {
            case 0 -> byAge.first().owner();
            case 1 -> byWeight.first().owner();
            default -> byAge.last().owner();
        };
    }

    void nextTurn() {
        turn = (turn + 1) % 3;
    }
}
