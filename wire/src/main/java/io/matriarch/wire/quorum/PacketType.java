package io.matriarch.wire.quorum;

/** The types of quorum packets (ZAB-4), each with its direction: L leader, F follower, O observer. */
public final class PacketType {
    /** F,O to L: a client's write or sync. */
    public static final int REQUEST = 1;

    /** L to F: log this transaction. */
    public static final int PROPOSAL = 2;

    /** F to L: everything up to here is durable. */
    public static final int ACK = 3;

    /** L to F: apply the transaction. */
    public static final int COMMIT = 4;

    /** Both directions: a liveness check. The response carries the touched sessions. */
    public static final int PING = 5;

    /** Both directions: the request to revalidate a session, and its response. */
    public static final int REVALIDATE = 6;

    /** L to F,O: the response to a sync. */
    public static final int SYNC = 7;

    /** L to O: a committed transaction. */
    public static final int INFORM = 8;

    /** L to F: commit of a reconfig. */
    public static final int COMMITANDACTIVATE = 9;

    /** L to F,O: the end of the history sent during synchronization. */
    public static final int NEWLEADER = 10;

    /** F to L: the first packet. */
    public static final int FOLLOWERINFO = 11;

    /** L to F,O: serve clients. */
    public static final int UPTODATE = 12;

    /** L to F,O: missing transactions follow. */
    public static final int DIFF = 13;

    /** L to F,O: truncate the log after this zxid. */
    public static final int TRUNC = 14;

    /** L to F,O: a snapshot follows as a raw stream. */
    public static final int SNAP = 15;

    /** O to L: the first packet. */
    public static final int OBSERVERINFO = 16;

    /** L to F,O: the new epoch. */
    public static final int LEADERINFO = 17;

    /** F,O to L: the learner has accepted the new epoch. */
    public static final int ACKEPOCH = 18;

    /** L to O: a committed reconfig. */
    public static final int INFORMANDACTIVATE = 19;

    /** Matriarch only, both directions: a leadership transfer ({@link LeadTransfer}). */
    public static final int TRANSFER = 20;

    /** Matriarch only, F,O to L: the learner's {@link TreeLimit}. */
    public static final int TREELIMIT = 64;

    /** Matriarch only, L to F,O: the ensemble has just received its ID, which takes the place of the zxid (ZAB-20). */
    public static final int ENSEMBLEID = 65;

    /** Matriarch only, L to F,O: the leader's provenance has changed since LEADERINFO (ZAB-21). */
    public static final int PROVENANCE = 66;

    /** Matriarch only, L to F,O: the {@link KeeperMembers} that the leader knows. */
    public static final int KEEPERMEMBERS = 70;
    /** Matriarch only, both directions: the sender's {@link EnsembleSecret} (ZAB-23). */
    public static final int SESSIONSECRET = 71;

    /** Matriarch only, F,O to L and echoed: tests the connection during synchronization (ZAB-R31). */
    public static final int KEEPALIVE = 80;
    /** Matriarch only, F,O to L: pauses the sender's transactions, or resumes them if the zxid is 0 (ZAB-R36). */
    public static final int SLOWDOWN = 81;

    /** Matriarch only, L to F: the proposals up to here are committed once the receiver has fsynced them (ZAB-R40). */
    public static final int COMMITIFDURABLE = 82;

    private static final String[] NAMES = {
        "REQUEST", "PROPOSAL", "ACK", "COMMIT", "PING", "REVALIDATE", "SYNC", "INFORM", "COMMITANDACTIVATE",
        "NEWLEADER", "FOLLOWERINFO", "UPTODATE", "DIFF", "TRUNC", "SNAP", "OBSERVERINFO", "LEADERINFO", "ACKEPOCH",
        "INFORMANDACTIVATE", "TRANSFER"
    };

    private PacketType() {}

    /** The type's name, for logs; {@code packet<number>} if it has none. */
    public static String name(int type) {
        if (type == TREELIMIT) {
            return "TREELIMIT";
        } else if (type == ENSEMBLEID) {
            return "ENSEMBLEID";
        } else if (type == PROVENANCE) {
            return "PROVENANCE";
        } else if (type == KEEPERMEMBERS) {
            return "KEEPERMEMBERS";
        } else if (type == SESSIONSECRET) {
            return "SESSIONSECRET";
        } else if (type == KEEPALIVE) {
            return "KEEPALIVE";
        } else if (type == SLOWDOWN) {
            return "SLOWDOWN";
        } else if (type == COMMITIFDURABLE) {
            return "COMMITIFDURABLE";
        }
        return type >= 1 && type <= NAMES.length ? NAMES[type - 1] : "packet" + type;
    }
}
