package io.matriarch.sim.check;

import io.matriarch.core.port.LogEntry;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.txn.Txn;
import io.matriarch.wire.txn.TxnDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Maps each zxid to its transaction. The leader logs it first, and every other server must log the same transaction. */
public final class Proposals {
    private final Map<Long, Bytes> payloads = new HashMap<>();
    private final Map<Long, Txn> decoded = new HashMap<>();
    private final Map<Long, ZxidList> snapshots = new HashMap<>();
    private final List<ZxidList> offered = new ArrayList<>();
    private final Set<Long> created = new HashSet<>();
    private final Set<Long> closing = new HashSet<>();
    private final TreeSet<Long> reconfigurations = new TreeSet<>();
    private final TxnBounds bounds;
    private boolean hasWrongDigests;

    Proposals(TxnBounds bounds) {
        this.bounds = bounds;
    }

    void seen(LogEntry entry, String where) {
        long zxid = entry.zxid().value();
        Bytes known = payloads.putIfAbsent(zxid, entry.payload());
        if (known == null) {
            Txn txn = Txn.decode(entry.payload());
            InvariantViolation.require(
                    txn.header().zxid().value() == zxid,
                    Invariant.ONE_MEANING_PER_ZXID,
                    () -> Zxids.show(zxid) + " " + where + " carries the header of "
                            + txn.header().zxid());
            decoded.put(zxid, txn);
            TxnDigest digest = txn.digest();
            hasWrongDigests |= digest != null && digest.value() < 0;
            if (txn.header().type() == OpCode.RECONFIG) {
                reconfigurations.add(zxid);
            }
            if (txn.header().type() == OpCode.CLOSE_SESSION) {
                closing.add(txn.header().clientId());
            } else if (txn.header().type() == OpCode.CREATE_SESSION) {
                created.add(txn.header().clientId());
            }
        } else {
            InvariantViolation.require(
                    known.equals(entry.payload()),
                    Invariant.ONE_MEANING_PER_ZXID,
                    () -> Zxids.show(zxid) + " " + where + " is " + entry.payload() + " but was " + known);
        }
    }

    /** Checks the size of a proposal. */
    void proposed(LogEntry entry) {
        int sizeBytes = entry.payload().length();
        InvariantViolation.require(
                sizeBytes <= bounds.mostBytes(),
                Invariant.READABLE_TRANSACTION,
                () -> entry.zxid() + " has " + sizeBytes + " bytes, above the limit of " + bounds.mostBytes());
    }

    /** Records the contents of a snapshot sent to a learner. Snapshots with the same label must have the same history. */
    void snapshotSent(long label, ZxidList content) {
        ZxidList known = snapshots.putIfAbsent(label, content);
        InvariantViolation.require(
                known == null || known.hasSame(content),
                Invariant.PREFIX_CONSISTENCY,
                () -> "two different histories are sent as snapshot " + Zxids.show(label));
    }

    /** Records a history of which a learner may install any prefix as a snapshot (ZAB-R35). */
    void historyOffered(ZxidList history) {
        offered.add(history);
    }

    ZxidList snapshotContent(long label) {
        ZxidList content = snapshots.get(label);
        for (int i = offered.size() - 1; content == null && i >= 0; i--) {
            ZxidList prefix = offered.get(i).copy();
            prefix.cutAbove(label);
            content = prefix.firstAbove(label - 1) < prefix.size() ? prefix : null;
        }
        if (content == null) {
            throw new InvariantViolation(
                    Invariant.PREFIX_CONSISTENCY, "snapshot " + Zxids.show(label) + " is installed but was never sent");
        }
        return content;
    }

    /** Returns the zxid of the newest proposed reconfiguration up to {@code zxid}, or 0 if there is none. */
    long reconfigurationUpTo(long zxid) {
        Long newest = reconfigurations.floor(zxid);
        return newest == null ? 0 : newest;
    }

    /** Whether a ZooKeeper leader has logged a digest from {@link DigestChecks#withWrongDigest}. */
    boolean hasWrongDigests() {
        return hasWrongDigests;
    }

    /** Whether a leader ever proposed to close the session. */
    boolean isClosing(long sessionId) {
        return closing.contains(sessionId);
    }

    /** Whether a leader ever proposed to create the session. */
    boolean isCreated(long sessionId) {
        return created.contains(sessionId);
    }

    /** The transaction of a zxid that was logged somewhere. */
    Txn txn(long zxid) {
        Txn txn = decoded.get(zxid);
        if (txn == null) {
            throw new InvariantViolation(
                    Invariant.ONE_MEANING_PER_ZXID, Zxids.show(zxid) + " is delivered but was never logged");
        }
        return txn;
    }
}
