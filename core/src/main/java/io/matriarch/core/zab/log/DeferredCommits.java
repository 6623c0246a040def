package io.matriarch.core.zab.log;

import io.matriarch.core.port.LogEntry;
import io.matriarch.core.quorum.Membership;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/**
 * Builds the commit packets that were withheld from a learner between NEWLEADER and UPTODATE (ZAB-R6).
 *
 * <p>A reconfiguration among them is sent with its activating packet, as in the normal broadcast (ZAB-14). Compat: an up-to-date ZooKeeper
 * learner would treat a plain COMMIT of it as an ordinary transaction and keep the old membership.
 */
public final class DeferredCommits {
    private final Membership membership;
    private final Configurations configurations;
    private final ServerId leader;
    private final @Nullable ServerId successor;

    /**
     * Creates the builder.
     *
     * @param leader the learner's current leader
     * @param successor the other leader that the latest reconfiguration designated; null if there is none
     */
    public DeferredCommits(
            Membership membership, Configurations configurations, ServerId leader, @Nullable ServerId successor) {
        this.membership = membership;
        this.configurations = configurations;
        this.leader = leader;
        this.successor = successor;
    }

    /** The packet for a follower, to be sent after the proposal. */
    public QuorumPacket commit(LogEntry entry) {
        return changesMembers(entry)
                ? ActivationPackets.commit(entry.zxid(), designated(entry))
                : Proposal.commit(entry.zxid());
    }

    /** The packet for an observer. */
    public QuorumPacket inform(LogEntry entry) {
        return changesMembers(entry)
                ? ActivationPackets.inform(Proposal.decode(entry.zxid(), entry.payload()), designated(entry))
                : Proposal.inform(entry);
    }

    private boolean changesMembers(LogEntry entry) {
        if (!configurations.mayChange()) {
            return false;
        }
        Proposal proposal = Proposal.decode(entry.zxid(), entry.payload());
        return proposal.txn().header().type() == OpCode.RECONFIG;
    }

    private ServerId designated(LogEntry entry) {
        boolean isNewest = entry.zxid().value() == membership.committed().version();
        return isNewest && successor != null ? successor : leader;
    }
}
