package io.matriarch.candidate.internal.session;

import java.time.Duration;

/** The mechanisms that all recipes on one session share. */
public final class SessionServices {
    private final Watches watches;
    private final Rechecks rechecks;
    private final ChildLists childLists;
    private final FormerZnodes formerZnodes;
    private final Cleanup cleanup;
    private final DataLossGuard dataLoss;

    SessionServices(
            SessionKeeper keeper,
            SessionThread thread,
            ChildLists childLists,
            DataLossGuard dataLoss,
            Duration recheckInterval) {
        this.watches = new Watches(keeper::connectionLost);
        this.rechecks = new Rechecks(keeper, thread, recheckInterval);
        this.childLists = childLists;
        this.formerZnodes = new FormerZnodes(keeper, thread, childLists);
        this.cleanup = new Cleanup(keeper, thread, formerZnodes);
        this.dataLoss = dataLoss;
    }

    Watches watches() {
        return watches;
    }

    Rechecks rechecks() {
        return rechecks;
    }

    public ChildLists childLists() {
        return childLists;
    }

    public FormerZnodes formerZnodes() {
        return formerZnodes;
    }

    public Cleanup cleanup() {
        return cleanup;
    }

    public DataLossGuard dataLoss() {
        return dataLoss;
    }
}
