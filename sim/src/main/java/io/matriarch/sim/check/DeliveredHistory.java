package io.matriarch.sim.check;

import static io.matriarch.sim.check.InvariantViolation.require;
import static java.util.Objects.requireNonNull;

import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.text.Hex;
import io.matriarch.wire.txn.SetDataTxn;
import io.matriarch.wire.txn.Txn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The single sequence of transactions that the ensemble has delivered so far, and the resulting state. Every serving server must have
 * delivered a prefix of it.
 */
public final class DeliveredHistory {
    /** Identifies the client request that caused a transaction. */
    private record Request(long sessionId, int cxid) {}

    private final Proposals proposals;
    private final List<ServerLog> logs;
    private final Electorate quorums;
    private final ReferenceTree tree;
    private final ZxidList delivered = new ZxidList();
    private final Map<Request, Long> byRequest = new HashMap<>();
    private final Set<Long> reusing = new HashSet<>();
    private final Map<Request, TreeSet<Long>> byReusedXid = new HashMap<>();
    private final Map<Long, Integer> lastCxid = new HashMap<>();
    private final Map<Long, Long> digests = new HashMap<>();
    /** The zxid at which an operator first restored a database, whose contents the checks do not know; Long.MAX_VALUE if none did. */
    private long firstRestore = Long.MAX_VALUE;

    /** {@code logs} contains the logs of servers 1, 2, … in order. */
    public DeliveredHistory(Proposals proposals, List<ServerLog> logs, Electorate quorums, boolean hasLocalSessions) {
        this.tree = new ReferenceTree(hasLocalSessions);
        this.quorums = quorums;
        this.proposals = proposals;
        this.logs = new ArrayList<>(logs);
    }

    /** Returns the last zxid that any server delivered. */
    public long last() {
        return delivered.lastOr(0);
    }

    long firstRestore() {
        return firstRestore;
    }

    ReferenceTree tree() {
        return tree;
    }

    boolean hasWrongDigests() {
        return proposals.hasWrongDigests();
    }

    boolean isClosing(long sessionId) {
        return proposals.isClosing(sessionId);
    }

    boolean isCreated(long sessionId) {
        return proposals.isCreated(sessionId);
    }

    /** Whether the transaction of a zxid that was logged somewhere has a digest. */
    public boolean hasDigest(long zxid) {
        return txn(zxid).digest() != null;
    }

    Txn txn(long zxid) {
        return proposals.txn(zxid);
    }

    /** Records that this session restarts its xids at 1 on each connection, as kazoo does. */
    void reusesXids(long sessionId) {
        reusing.add(sessionId);
    }

    /** Returns the zxid of this request's transaction, or null. For a reused xid, that is the last one up to the reply's zxid. */
    @Nullable
    Long zxidOf(long sessionId, int cxid, long replyZxid) {
        Request request = new Request(sessionId, cxid);
        TreeSet<Long> reused = byReusedXid.get(request);
        return reused == null ? byRequest.get(request) : reused.floor(replyZxid);
    }

    /** Checks a serving server that has applied the transactions from {@code above} (exclusive) to {@code upTo}. */
    void served(int sid, ServerLog log, long above, long upTo) {
        int mine = log.entries().firstAbove(above);
        int theirs = delivered.firstAbove(above);
        while (mine < log.entries().size() && log.entries().get(mine) <= upTo) {
            long zxid = log.entries().get(mine++);
            if (theirs < delivered.size()) {
                long expected = delivered.get(theirs++);
                require(
                        zxid == expected,
                        Invariant.PREFIX_CONSISTENCY,
                        () -> "server " + sid + " delivers " + Zxids.show(zxid) + " where others delivered "
                                + Zxids.show(expected));
            } else {
                deliverFirst(sid, zxid);
                theirs++;
            }
        }
        long missing = theirs < delivered.size() ? delivered.get(theirs) : Long.MAX_VALUE;
        require(
                missing > upTo,
                Invariant.PREFIX_CONSISTENCY,
                () -> "server " + sid + " is at " + Zxids.show(upTo) + " without " + Zxids.show(missing));
    }

    /** Checks a serving server that has applied everything up to {@code upTo}, although its log may end earlier. */
    void servedFromMemory(int sid, long upTo) {
        boolean isDelivered = upTo == 0 || Zxids.counter(upTo) == 0 || delivered.contains(upTo);
        require(
                isDelivered,
                Invariant.PREFIX_CONSISTENCY,
                () -> "server " + sid + ", an observer, is at " + Zxids.show(upTo) + ", which no server has delivered");
    }

    /** Checks that all servers have the same digest at {@code zxid}. */
    void digest(int sid, long zxid, long digest) {
        Long known = digests.putIfAbsent(zxid, digest);
        require(
                known == null || known == digest,
                Invariant.EQUAL_TREES,
                () -> "server " + sid + " at " + Zxids.show(zxid) + " has digest " + Long.toHexString(digest)
                        + ", others have " + (known == null ? "" : Long.toHexString(known)));
    }

    private void deliverFirst(int sid, long zxid) {
        IntPredicate holds = voter -> logs.get(voter - 1).hadForced(zxid);
        require(
                quorums.isQuorum(holds),
                Invariant.COMMIT_QUORUM,
                () -> "server " + sid + " delivers " + Zxids.show(zxid) + ", which the disks of " + quorums.who(holds)
                        + " hold; " + quorums);
        if (new Zxid(zxid).isOfRestored()) {
            firstRestore = Math.min(firstRestore, zxid);
            delivered.add(zxid);
            return;
        }
        reconfigured(sid, zxid, holds);
        long before = delivered.lastOr(0);
        boolean isNext = Zxids.epoch(zxid) == Zxids.epoch(before)
                ? zxid == before + 1
                : zxid > before && Zxids.counter(zxid) == 1;
        require(
                isNext,
                Invariant.PROPOSALS_CONTIGUOUS,
                () -> "server " + sid + " delivers " + Zxids.show(zxid) + " right after " + Zxids.show(before));
        delivered.add(zxid);
        Txn txn = proposals.txn(zxid);
        recordRequest(zxid, txn);
        if (zxid < firstRestore) {
            tree.apply(zxid, txn);
        }
    }

    /**
     * Records that a server committed a configuration. Most are delivered as transactions. Two kinds are committed by NEWLEADER alone: the
     * initial one, and one that a later leader completes although its transaction was lost.
     * @param log the server's log
     */
    void agreed(Configuration configuration, ServerLog log) {
        boolean isNewer = configuration.version() > quorums.lastSeenVersion();
        if (isNewer && !log.hasOrdered(configuration.version())) {
            quorums.recovers(configuration, configuration);
        }
    }

    /** Checks that quorums of both configurations have logged a delivered reconfiguration (ZAB-18.37), and switches to the new one. */
    private void reconfigured(int sid, long zxid, IntPredicate holds) {
        Txn txn = proposals.txn(zxid);
        if (txn.header().type() == OpCode.RECONFIG && txn.body() instanceof SetDataTxn set) {
            Configuration next = Configuration.parse(requireNonNull(set.data()).asUtf8());
            quorums.recovers(next, next);
            require(
                    quorums.isQuorum(holds),
                    Invariant.CONFIGURATION_QUORUMS,
                    () -> "server " + sid + " delivers configuration " + Zxids.show(zxid) + ", which the disks of "
                            + quorums.who(holds) + " hold; " + quorums);
        }
    }

    private void recordRequest(long zxid, Txn txn) {
        long session = txn.header().clientId();
        int cxid = txn.header().cxid();
        if (cxid == 0 || txn.header().type() == OpCode.CREATE_SESSION) {
            return;
        }
        if (reusing.contains(session)) {
            byReusedXid
                    .computeIfAbsent(new Request(session, cxid), request -> new TreeSet<>())
                    .add(zxid);
            return;
        }
        Long earlier = byRequest.putIfAbsent(new Request(session, cxid), zxid);
        require(
                earlier == null,
                Invariant.ONE_TRANSACTION_PER_REQUEST,
                () -> "request " + cxid + " of session " + Hex.of(session) + " became "
                        + (earlier == null ? "" : Zxids.show(earlier)) + " and " + Zxids.show(zxid));
        if (txn.header().type() != OpCode.ERROR) {
            Integer previous = lastCxid.put(session, cxid);
            require(
                    previous == null || previous < cxid,
                    Invariant.CLIENT_ORDER,
                    () -> "request " + cxid + " of session " + Hex.of(session) + " is executed after " + previous);
        }
    }
}
