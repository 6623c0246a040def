package io.matriarch.bench.soak.endurance;

import java.util.Locale;
import java.util.Set;

/**
 * A series of equal cycles. A restart resets a process's leaks, and a leader change resets those of a role, so each kind of event has a
 * phase in which nothing stronger happens.
 */
@SuppressWarnings("ImmutableEnumChecker") // the set is unmodifiable
enum Phase {
    /** Every process keeps its role, and the backup and the fleet keep their connections. */
    STEADY(125_000, 0, Set.of()),
    /** Servers 1 and 2 lead, follow and vote without a restart. Server 3 is killed as the leader in each cycle. */
    ELECTIONS(14_000, 280, Set.of(LeaderChanges.KILLED_SERVER)),
    /** Each cycle has a rolling restart and a zxid rollover. The backup, the fleet and the servers' files outlive them. */
    RESTARTS(1_000, 0, Set.of(1, 2, 3));

    /** For each cycle at full scale. */
    final int sessions;

    final int leaderChanges;
    final Set<Integer> restartedServers;

    Phase(int sessions, int leaderChanges, Set<Integer> restartedServers) {
        this.sessions = sessions;
        this.leaderChanges = leaderChanges;
        this.restartedServers = Set.copyOf(restartedServers);
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
