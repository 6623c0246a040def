package io.matriarch.sim.apache;

import static java.util.Objects.requireNonNull;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.JuteReader;
import io.matriarch.wire.JuteWriter;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.Txn;
import org.jspecify.annotations.Nullable;

/**
 * Models how a ZooKeeper learner handles the configurations that its leader sends in proposals, NEWLEADER, COMMITANDACTIVATE and
 * INFORMANDACTIVATE (ZAB-8.3, ZAB-10.2, ZAB-14). Has the same lifetime as the learner.
 */
final class ApacheActivation {
    private final ApacheMembership membership;
    /** The configuration received with NEWLEADER. */
    private @Nullable Configuration offered;

    ApacheActivation(ApacheMembership membership) {
        this.membership = membership;
    }

    /** Encodes the data of an activation packet: the designated leader and, for an observer, the transaction. */
    static Bytes data(int designated, @Nullable Bytes transaction) {
        JuteWriter out = new JuteWriter(Long.BYTES + (transaction == null ? 0 : transaction.length()));
        out.writeLong(designated);
        if (transaction != null) {
            out.writeRaw(transaction);
        }
        return out.toBytes();
    }

    /** Returns the designated leader in an activation packet. */
    static int designatedIn(QuorumPacket packet) {
        return (int) new JuteReader(requireNonNull(packet.data())).readLong();
    }

    /** Returns the transaction in an INFORMANDACTIVATE packet. */
    static LogEntry entryIn(QuorumPacket informed) {
        Bytes data = requireNonNull(informed.data());
        return new LogEntry(new Zxid(informed.zxid()), data.slice(Long.BYTES, data.length()));
    }

    /** Stores a proposed configuration as the last seen one, before the proposal is logged. */
    void proposed(LogEntry entry) {
        Configuration proposed = configurationIn(entry);
        if (proposed != null) {
            membership.see(proposed);
        }
    }

    /** Handles the leader's last seen configuration from NEWLEADER, which can be older than this server's. */
    void offered(@Nullable Bytes text) {
        if (membership.mayChange() && text != null && text.length() > 1) {
            Configuration seen = Configuration.parse(text.asUtf8());
            membership.see(seen);
            offered = seen;
        }
    }

    /** Returns whether the entry contains a configuration that this server has not committed yet. */
    boolean isNews(@Nullable LogEntry entry) {
        Configuration next = entry == null ? null : configurationIn(entry);
        return next != null && next.version() > membership.version();
    }

    /** Activates the configuration that {@code entry} proposed. Returns whether this ends the current role. */
    boolean activated(QuorumPacket packet, LogEntry entry) {
        Configuration next = configurationIn(entry);
        int designated = designatedIn(packet);
        return next != null && membership.commit(next, designated, entry.zxid());
    }

    /**
     * Commits the configuration from NEWLEADER when UPTODATE arrives, unless it is only proposed (see {@link ApacheServer}). It is only
     * proposed if its version is after both the start of the epoch and {@code committed}. Returns whether this ends the current role.
     */
    boolean upToDate(long epoch, Zxid committed) {
        Configuration agreed = offered;
        if (agreed == null) {
            return false;
        }
        Zxid version = new Zxid(agreed.version());
        boolean isOnlyProposed = version.isAfter(Zxid.of(epoch, 0)) && version.isAfter(committed);
        return !isOnlyProposed && membership.commit(agreed, null, version);
    }

    private @Nullable Configuration configurationIn(LogEntry entry) {
        return membership.mayChange() ? ApacheMembership.in(Txn.decode(entry.payload())) : null;
    }
}
