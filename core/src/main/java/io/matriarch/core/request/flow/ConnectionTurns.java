package io.matriarch.core.request.flow;

import io.matriarch.core.request.WorkBudget;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Counts the work that each connection causes. A connection that has used its {@link WorkBudget} waits in a queue for a new one. */
public final class ConnectionTurns {
    private final WorkBudget budget;
    private final Set<ConnectionOutput> waiting = new LinkedHashSet<>();

    ConnectionTurns(WorkBudget budget) {
        this.budget = budget;
    }

    public WorkBudget budget() {
        return budget;
    }

    public void charge(ConnectionOutput output, long units) {
        if (units > budget.freeUnits()) {
            output.spend(units);
        }
    }

    /** Whether the connection has budget left. If not, it joins the queue. */
    public boolean mayContinue(ConnectionOutput output) {
        if (output.spentUnits() < budget.units()) {
            return true;
        }
        waiting.add(output);
        return false;
    }

    /** Gives the connection a turn, because output became ready outside one. */
    void schedule(ConnectionOutput output) {
        waiting.add(output);
    }

    public int waitingCount() {
        return waiting.size();
    }

    /** Renews the budget of the connection that has waited longest, and returns that connection. Returns null if none is waiting. */
    public @Nullable ConnectionOutput next() {
        Iterator<ConnectionOutput> oldestFirst = waiting.iterator();
        if (!oldestFirst.hasNext()) {
            return null;
        }
        ConnectionOutput output = oldestFirst.next();
        oldestFirst.remove();
        output.beginTurn();
        return output;
    }

    void drop(ConnectionOutput output) {
        waiting.remove(output);
    }
}
