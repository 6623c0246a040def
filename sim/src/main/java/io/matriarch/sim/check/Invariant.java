package io.matriarch.sim.check;

/** The invariants that the simulator checks, with their rules in the specification. */
public enum Invariant {
    ONE_LEADER_PER_EPOCH("ZAB-18.1, ZAB-18.2; ELECTION-8.13"),
    ONE_LEADER_ANSWERS("ZAB-R29, ZAB-R41: a leader stops answering reads before another can lead"),
    PREFIX_CONSISTENCY("ZAB-18.3, ZAB-18.5 to ZAB-18.8: all servers deliver the same transactions in the same order"),
    ONE_MEANING_PER_ZXID("ZAB-18.4, ZAB-18.19: a zxid identifies exactly one proposed transaction"),
    DURABILITY("ZAB-18.10: an acknowledged write is on the disks of a quorum"),
    EPOCHS_ON_DISK("ZAB-18.12, ZAB-18.16; ELECTION-8.9: currentEpoch and epoch(zxid) <= acceptedEpoch, none decreases"),
    PROMISED_EPOCH_STORED("ZAB-18.13: acceptedEpoch is durable before ACKEPOCH or NEWLEADER is sent"),
    ONE_PROMISE_PER_EPOCH("ZAB-18.14: a server sends at most one countable ACKEPOCH per epoch"),
    NEWLEADER_ACK_STORED("ZAB-18.15: epoch and history are durable before NEWLEADER is acknowledged"),
    NEWLEADER_STORED("ZAB-7.2 ZAB-R2: the leader's currentEpoch is durable before it is established"),
    ACK_STORED("ZAB-18.20: a server acknowledges only proposals that it has fsynced"),
    COMMIT_ORDER("ZAB-18.21: COMMIT follows its PROPOSAL on the connection, and is sent once"),
    COMMIT_QUORUM("ZAB-18.22: every delivered transaction is durable on a quorum"),
    ESTABLISHED_QUORUM("ZAB-18.26: UPTODATE is sent only after a quorum acknowledged NEWLEADER"),
    OBSERVERS_UNCOUNTED("ZAB-15, ZAB-18.25: an observer never leads, follows or acknowledges a proposal"),
    PROPOSALS_CONTIGUOUS("ZAB-18.19: proposals of an epoch have consecutive zxids"),
    EQUAL_TREES("ZAB-18.28: trees at the same zxid have the same digest"),
    DIGESTS_AGREE("ZAB-6.2, ZAB-18.28: after a transaction the tree has the digest that the transaction carries"),
    DIFFERENCE_ENDS_SERVICE(
            "DISK-R17: a server stops serving at the first digest from a Matriarch leader that differs"),
    RIGHT_TREE_WINS("DISK-R17: after a digest dispute, all Matriarch servers have the tree of the majority"),
    RECOVERY("ZAB-18.41: fsynced records survive a crash, and truncated records do not reappear"),
    DISCARDED_HISTORY_COPIED("DISK-R23: a truncated, replaced or discarded history has a durable copy"),
    FOREIGN_HISTORY_KEPT("ZAB-20: a server neither changes nor serves the history of another ensemble"),
    HISTORIES_KEPT_APART(
            "ZAB-20, ZAB-20: servers with different pasts neither mix nor lose their data, and a single past is served"),
    VALID_TRANSACTION("ZAB-10.1: a transaction is valid in the state it was proposed for"),
    READABLE_TRANSACTION("ZAB-1, ZAB-D16: no transaction exceeds the size limit of the wire or the log"),
    SYNC_WITHOUT_HOLES("ZAB-R10, ZAB-D8: synchronization continues a learner's history without gaps"),
    SNAPSHOT_UNINTERRUPTED("ZAB-R10, ZAB-R31: no packet is sent between SNAP and the end of its snapshot"),
    SESSION_ONCE("ZAB-18.30: a session id is created once and not used after the session closes"),
    SESSION_EPHEMERALS("ZAB-18.31, CLIENT-9.4: closing a session deletes exactly its ephemeral znodes"),
    TIME_TO_LIVE("CLIENT-9.5: a TTL znode expires only if it has no children and was unchanged for its TTL"),
    SESSION_EXPIRY("ZAB-18.36: no session expires before its timeout"),
    LEASES_RUN_OUT(
            "docs/reference/restore.md: no ephemeral znode follows a restore before the former owners' session timeout"),
    SESSION_ANSWER("ZAB-18.35, CLIENT-3.2: a resumed session is alive, a refused one is not"),
    LOCAL_SESSION("ZAB-12: a local session is served only by the server that created it"),
    READ_ONLY("CLIENT-19, ZAB-D20: a server without a quorum acknowledges no write and changes nothing"),
    ONE_TRANSACTION_PER_REQUEST("ZAB-18.32: a request is executed at most once"),
    CLIENT_ORDER("ZAB-18.33, CLIENT-16: replies are in request order, and zxids never decrease"),
    CORRECT_REPLY("CLIENT-6, CLIENT-16: a reply matches its transaction, or the tree at its zxid"),
    LINEARIZABLE_WRITES("CLIENT-16: a write comes after everything delivered before it was sent"),
    FRESH_AFTER_SYNC("ZAB-18.34, CLIENT-16: a read after sync sees everything delivered before the sync was sent"),
    WATCH_BEFORE_REPLY("CLIENT-13.3: a watch event comes before a reply that reflects the change"),
    TRUE_WATCH_EVENT("CLIENT-13.2: an event reports the first change after its watch was set"),
    PERSISTENT_WATCH("CLIENT-13.1, CLIENT-13.6, CLIENT-13.7: a persistent watch reports every change once, in order"),
    ACL_ENFORCED("CLIENT-11.2, CLIENT-13.4: a request or event is denied exactly if the ACL at its zxid says so"),
    ACL_STORED("CLIENT-11.3, CLIENT-6.4: every server has, and shows, the ACL that was last set"),
    CLIENT_HISTORY("CLIENT-13, CLIENT-16: the history observed by clients is consistent (sim.history)"),
    CONFIGURATION_QUORUMS(
            "ZAB-18.37, ZAB-18.38: a reconfiguration commits with quorums of the old and the new configuration"),
    CONFIGURATION_RISES("ZAB-18.40: the version of a server's configuration never decreases"),
    HANDED_OVER("ZAB-18.39: a leader commits nothing after it designates a successor"),
    CONFIGURATION_STORED("ZAB-14: a configuration is on disk before its acknowledgment is sent"),
    VOTES_RISE("ELECTION-8.1, ELECTION-8.7: votes never decrease within a round, and rounds only on joining"),
    NO_INVENTED_VOTE("ELECTION-8.2: every vote was first cast by its candidate"),
    DECISION_QUORUM("ELECTION-8.3, ELECTION-8.4: a decision needs a quorum of equal votes in one round,"
            + " or a LEADING notification from the leader"),
    VOTE_DURABLE("ELECTION-8.2: a server's vote for itself claims only durable history"),
    LEFT_ALONE("ELECTION-F10, ELECTION-8.18: no redundant notification prolongs a ZooKeeper server's finalize wait"),
    PEER_UNHARMED("ZAB-R6, ZAB-R9, ZAB-R10: Matriarch never causes a ZooKeeper learner to disconnect or exit"),
    ELECTABLE("ELECTION-8.5: the elected server is a voter with a nonzero weight"),
    VOTERS_COUNT("ELECTION-2.5, ELECTION-8.5: votes from or for a non-voter are not counted"),
    TOLD_WHEN_ASKED("ELECTION-2.4, ELECTION-7.1 (1807): a non-voter receives notifications only as responses"),
    ADOPTED_WHILE_LOOKING("ELECTION-8.12: a server adopts a configuration from a notification only while looking,"
            + " and only if reconfiguration is enabled"),
    CONFIGURATION_LABELLED("ELECTION-4.4: the first leader assigns a version to the initial configuration"),
    APPROACH_GIVEN_UP("ELECTION-F6: a server that cannot reach the elected leader restarts the election in time"),
    UNREACHABLE_PASSED_OVER("ELECTION-8.15: a server does not immediately reelect a leader that it could not reach"),
    LEADER_JOINED("ELECTION-3.8, ELECTION-7.1 (3537): a looking server joins a leader that a quorum reports following"),
    ELECTION_TIMED("ELECTION-7.1 (3479): the reported election time equals the time spent looking"),
    FORM_OF_WORDS("ELECTION-2.2, ELECTION-7.1 (1810): a notification has a version and the sender's configuration"),
    LAST_WORD_TOLD("ELECTION-1.6, ELECTION-7.1 (481, 512): the latest notification is resent on a new connection"),
    DATABASE_KEPT("ELECTION-7.2 (2678): a server reloads its database only after a truncation"),
    SNAPSHOT_COMMITTED("ZAB-D21: a snapshot contains only committed transactions"),
    NEW_EPOCH_TOLD("ELECTION-2.3, ELECTION-8.8: a serving server announces its current epoch"),
    NEWEST_LEADS("ZAB-7.2, ZAB-18.17: during discovery, a leader rejects learners with a newer history"),
    NEWLEADER_ACK_FIRST("ZAB-R19: nothing is acknowledged on a connection before NEWLEADER is"),
    NEWLEADER_ACK_COUNTED("ZAB-R5: a leader is established once a quorum acknowledges NEWLEADER"),
    HOPELESS_LEADER("ELECTION-F7, ELECTION-8.15: a leader that can no longer get a quorum steps down before initLimit"),
    EARLY_VOTES_COUNTED("ELECTION-F15: a vote that arrives while its receiver waits for an fsync is counted"),
    FORSAKEN_TOLD("ELECTION-F9: a server that follows another leader notifies the candidates it voted for"),
    OWN_CONFIGURATION("ZAB-14, ZAB-D22: /zookeeper/config shows the server's own configuration"),
    LEADER_KEPT("ZAB-18.47: short pauses and delays do not make a server leave an established leader"),
    HANGING_DISK_NOTICED(
            "docs/guide/elections.md: a leader whose disk hangs keeps committing, or steps down in time if others can lead"),
    SESSION_KEPT("CLIENT-10.1: a hanging disk alone does not expire the session of an active client"),
    PROGRESS("ZAB-18.44 to ZAB-18.46, ELECTION-8.15: a healthy, connected quorum commits within a bounded time"),
    LEDGER_BALANCED("ADR 14: when the clients have left, their requests, responses, events and watches hold no memory"),
    NO_EVENT_MISSED(
            "ADR 14: a connected client gets every event, and an evicted one that could miss any loses its session"),
    BOUNDED_DELAY("ADR 14: a request gets its response within the session timeout, or its connection is closed"),
    MINORITY_HARMLESS("ADR 14: servers that the quorum does not need lower neither the commit rate nor the tree limit"),
    QUOTA_ENFORCED("CLIENT-14: a create is rejected exactly if it exceeds a hard quota"),
    NO_HALT("a server halts only after a disk failure"),
    NO_CRASH("no event makes the core throw");

    private final String source;

    Invariant(String source) {
        this.source = source;
    }

    /** Returns the rule IDs and a description. */
    public String source() {
        return source;
    }
}
