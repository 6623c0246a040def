package io.matriarch.sim.world;

/** The faults that the simulator can inject. Each run uses a random subset of the allowed faults, so that rare combinations occur. */
public enum Fault {
    /** A process is killed. Its machine stays up, so no written data is lost. */
    KILL,
    /** A machine loses power. Data that was not fsynced is lost or torn. */
    POWER_LOSS,
    /** A machine loses power during a disk operation. */
    POWER_LOSS_IN_WRITE,
    /** All machines lose power at once. */
    BLACKOUT,
    /** All disks but one become slow, and then power is lost. One server is left with records that no other has. */
    STRAY_TAIL,
    /** One server is down for a long time while the others restart in turn, so it needs a snapshot. */
    LAGGARD,
    /** Two servers miss transactions. One gets a snapshot and becomes the leader before the other returns. */
    LOG_GAP,
    /** A server is elected. It restarts before it has followers, or the others do. */
    ABANDONED_CANDIDATE,
    /** A leadership transfer is requested while all disks but the target's are slow. */
    BUSY_TRANSFER,
    /** A learner's connection to the leader breaks while all other disks are slow, so that it rejoins with proposals in flight. */
    BUSY_RECONNECT,
    /** Most servers are down for so long that the others enter read-only mode. */
    QUORUM_LOSS,
    /** Every client sends many requests at once. */
    BURST,
    /** A process crashes directly before or after a specific protocol step. */
    CRASH_AT_STEP,
    /** A disk operation fails. */
    DISK_ERROR,
    /** fsync is very slow for a while. */
    SLOW_DISK,
    /** Some servers are partitioned from the others. */
    PARTITION,
    /** The leader and possibly some clients are partitioned, so the leader logs proposals that will not commit. */
    ISOLATED_LEADER,
    /** Packets in one direction are dropped. */
    ONE_WAY_PARTITION,
    /** Connections break. */
    BROKEN_CONNECTIONS,
    /** Some messages are delayed. */
    DELAYS,
    /** Election notifications are lost. */
    LOST_NOTIFICATIONS,
    /** A process is paused for a while. */
    PAUSE,
    /** A process is stopped gracefully and restarted. */
    STOP,
    /** An operator requests a leadership transfer. */
    TRANSFER,
    /** A wall clock jumps. */
    CLOCK_JUMP,
    /** A client disconnects, possibly for longer than its session timeout. */
    CLIENT_SILENCE,
    /** A client moves to another server. */
    CLIENT_MOVE,
    /** A server's data directory is wiped, at any moment. Other servers may lag or be down then. */
    LOST_DISK,
    /** The next leader that sends the last piece of a snapshot crashes before NEWLEADER. */
    CUT_SNAPSHOT,
    /** The next leader that sends TRUNC crashes before NEWLEADER. */
    CUT_TRUNCATION,
    /** An election port receives malformed frames and notifications from non-members. */
    STRANGERS,
    /** The leader is partitioned with read-only clients. Its followers restart or lose their connections, and it does not notice. */
    FORSAKEN_LEADER,
    /** The quorum port of an otherwise healthy server is unreachable for some or all peers, or cannot be bound. */
    QUORUM_PORT,
    /** One or all machines are overloaded for a while, so server threads wait for a CPU. */
    SLOW_PROCESSORS,
    /** A log record or a snapshot of one server is corrupted while the server is down. */
    CORRUPTION,
    /** One server loses a log, the end of a log, or a snapshot while it is down. */
    LOST_FILE,
    /** The tree of one server changes without a transaction, which leads to a digest dispute. */
    CHANGED_TREE,
    /** One server runs on the data directory of another ensemble for a while. */
    FOREIGN_HISTORY
}
