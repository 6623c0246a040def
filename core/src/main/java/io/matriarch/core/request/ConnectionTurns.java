package io.matriarch.core.request;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Counts the work that each connection causes. A connection that has used its {@link WorkBudget} waits in a queue for a new one. */
final class ConnectionTurns {
    private final WorkBudget budget;
    private final Set<ClientConnection> waiting = new LinkedHashSet<>();

    ConnectionTurns(WorkBudget budget) {
        this.budget = budget;
    }

    WorkBudget budget() {
        return budget;
    }

    void charge(ClientConnection link, long units) {
        if (units > budget.freeUnits()) {
            link.spentUnits += units;
        }
    }

    /** Whether the connection has budget left. If not, it joins the queue. */
    boolean mayContinue(ClientConnection link) {
        if (link.spentUnits < budget.units()) {
            return true;
        }
        waiting.add(link);
        return false;
    }

    /** Gives the connection a turn, because output became ready outside one. */
    void schedule(ClientConnection link) {
        waiting.add(link);
    }

    int waitingCount() {
        return waiting.size();
    }

    /** Renews the budget of the connection that has waited longest, and returns that connection. Returns null if none is waiting. */
    @Nullable
    ClientConnection next() {
        Iterator<ClientConnection> oldestFirst = waiting.iterator();
        if (!oldestFirst.hasNext()) {
            return null;
        }
        ClientConnection link = oldestFirst.next();
        oldestFirst.remove();
        link.spentUnits = 0;
        return link;
    }

    void drop(ClientConnection link) {
        waiting.remove(link);
    }
}
