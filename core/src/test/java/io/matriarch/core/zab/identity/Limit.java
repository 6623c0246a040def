package io.matriarch.core.zab.identity;

/** The known situations in which a property does not hold. Ground truth recognizes each one, and a test shows that each can occur. */
enum Limit {
    /** A ZooKeeper voter has lost a write with its disk, and elects a ZooKeeper leader without it, or votes with a part of the history. */
    ZOOKEEPER_VOTES_WITHOUT_ITS_DISK,
    /** A write was missed in the gap. ZooKeeper has no directory identity, so the two histories cannot be told apart afterward. */
    GAP_IN_A_MIX,
    /** A write was missed in the gap, by a voter that had already lost a disk when it was first admitted. No directory shows the gap. */
    GAP_AFTER_A_LOST_DISK,
    /** A ZooKeeper server gives up its data for another history. */
    ZOOKEEPER_FOLLOWS_ANY_LEADER,
    /** No leader is elected while two histories are connected, because a ZooKeeper server votes for the newer one and keeps its own. */
    ZOOKEEPER_VOTES_FOR_ANOTHER_HISTORY,
    /** A member takes another history, because the leader has no ID, or because the member has none and they have a znode in common. */
    MEMBER_CANNOT_COMPARE_IDS,
    /** A server that wrote alone takes a leader without an ID for a copy of itself, because both have used its last zxid. */
    OTHER_HISTORY_HAS_THE_SAME_ZXID,
    /** A server had no ID when it started to write alone, so a former peer that has one does not catch up from it. */
    FORK_HAD_NO_ID,
    /** A member without an ID stays out, because all its znodes are proposals that its ensemble never committed. */
    FIRST_ZNODE_WAS_NOT_COMMITTED,
    /** A voter that was never admitted takes no copy, although it hears only voters that hold one and withhold their votes. */
    NEW_VOTER_TAKES_NO_COPY,
    /** Servers return to the configuration files with their old disks, and form a quorum that misses one of the smaller ensemble. */
    QUORUMS_DO_NOT_MEET,
    /** A server returns empty under its old server ID, and waits because a voter that missed its removal knows its old disk. */
    RETURNING_VOTER_WAITS,
    /** A server returns with its old disk and stays out, because the ensemble has shrunk to one server twice since it left. */
    RETURNING_VOTER_MISSED_TWO_IDS
}
