package io.matriarch.bench.soak.recipes;

import io.matriarch.harness.ensemble.Flavor;
import java.util.Locale;
import java.util.Optional;

/** The faults of the whole ensemble, and of its largest minority. T is the session timeout. */
enum Fault {
    /** All servers are killed, and started after T/2. */
    OUTAGE_HALF,
    /** The same for T. */
    OUTAGE_1,
    /** The same for 2T. The clients give up sessions that the restarted servers still hold. */
    OUTAGE_2,
    /** The same for 4T. */
    OUTAGE_4,
    /** A majority of the servers is killed, and started after 2T. */
    LOST_QUORUM,
    /** Each server in turn gets SIGTERM and is started again. */
    ROLLING_RESTART,
    /** {@code matriarch restore} replaces the database of the running servers with an earlier state. */
    RESTORE,
    /** All servers are killed, and one serves alone after {@code matriarch recover}. */
    RECOVER,
    /** All servers are killed, and started without their data. */
    EMPTY,
    /** The same, for sessions with {@code rejoinAfterDataLoss}. */
    EMPTY_REJOIN,
    /** An operator deletes one znode below the recipe's path, with its descendants. */
    DELETE_ZNODE,
    /** An operator deletes the recipe's whole path. */
    DELETE_PATH,
    /** A minority of followers gets SIGKILL. */
    KILL_FOLLOWER,
    /** A minority of followers gets SIGSTOP. */
    FREEZE_FOLLOWER,
    /** A minority of followers is cut off from the other servers and from the clients. */
    ISOLATE_FOLLOWER,
    /** A minority of followers is cut off from the other servers, but clients still reach it. */
    PARTITION_FOLLOWER,
    /** Like {@link #KILL_FOLLOWER}, for a minority that includes the leader. The same holds for the next three. */
    KILL_LEADER,
    FREEZE_LEADER,
    ISOLATE_LEADER,
    PARTITION_LEADER;

    /** Whether a quorum remains, so that no lease may end. */
    boolean strikesMinority() {
        return switch (this) {
            case KILL_FOLLOWER, FREEZE_FOLLOWER, ISOLATE_FOLLOWER, PARTITION_FOLLOWER -> true;
            default -> strikesLeader();
        };
    }

    /** Whether the fault strikes a minority that includes the leader. */
    boolean strikesLeader() {
        return this == KILL_LEADER || this == FREEZE_LEADER || this == ISOLATE_LEADER || this == PARTITION_LEADER;
    }

    boolean isDeletion() {
        return this == DELETE_ZNODE || this == DELETE_PATH;
    }

    /** Whether the servers can lose acknowledged writes. */
    boolean losesData() {
        return this == RESTORE || this == RECOVER || this == EMPTY || this == EMPTY_REJOIN;
    }

    /** Returns why servers of this implementation cannot have the fault, or empty if they can. */
    Optional<String> obstacle(Flavor flavor) {
        if (strikesLeader() && flavor != Flavor.MATRIARCH) {
            return Optional.of("ZooKeeper can take longer to replace its leader than a lease lasts");
        }
        return this == RESTORE && flavor != Flavor.MATRIARCH
                ? Optional.of("matriarch restore needs a Matriarch leader to replace the database online")
                : Optional.empty();
    }

    /** Returns the name on the command line. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
