package io.matriarch.bench.soak.recipes;

/**
 * The leases that a fault of a minority has tested.
 *
 * @param held the leases that were valid when the fault started
 * @param onVictims those of them whose session was connected to a server that failed
 * @param lost the leases that ended, on any server
 */
record LeaseCount(int held, int onVictims, int lost) {
    static final LeaseCount NONE = new LeaseCount(0, 0, 0);

    LeaseCount plus(LeaseCount other) {
        return new LeaseCount(held + other.held, onVictims + other.onVictims, lost + other.lost);
    }

    @Override
    public String toString() {
        return lost + "/" + held + " (" + onVictims + ")";
    }
}
