package io.matriarch.core.request;

/**
 * The work that one connection may cause before other connections get a turn. It is counted, not timed, so the core stays deterministic. A
 * unit is one znode or watch visited, or {@value #BYTES_PER_UNIT} bytes of a response. Either takes roughly 100 ns.
 *
 * @param units the work per turn; at least 1
 * @param pauseNanos the time between two turns; a server uses 0, and the simulator uses more, so that other events happen in between
 */
public record WorkBudget(int units, long pauseNanos) {
    public static final WorkBudget DEFAULT = new WorkBudget(2048, 0);

    public static final int BYTES_PER_UNIT = 256;

    /** Restoring a watch takes a lookup, two insertions and several long-lived objects. */
    public static final int UNITS_PER_NEW_WATCH = 8;

    private static final int FREE_SHARES = 256;

    /** Rejects a budget that allows no progress. */
    public WorkBudget {
        if (units < 1 || pauseNanos < 0) {
            throw new IllegalArgumentException("Invalid work budget of " + units + " units with a pause of "
                    + pauseNanos + " ns: expected at least 1 unit and no negative pause");
        }
    }

    /** The work of one request that is not counted. Small requests need no budget, because the host reads only 64 KB of them per turn. */
    public int freeUnits() {
        return units / FREE_SHARES;
    }
}
