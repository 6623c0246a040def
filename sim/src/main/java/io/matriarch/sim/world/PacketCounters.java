package io.matriarch.sim.world;

import static java.util.Objects.requireNonNull;

import io.matriarch.wire.JuteReader;
import io.matriarch.wire.client.OpCode;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import io.matriarch.wire.txn.TxnHeader;
import java.util.HashSet;
import java.util.Set;

/** Updates the coverage counters from the packets that leaders send. A packet that is broadcast to all learners counts once. */
final class PacketCounters {
    private static final int SID_SHIFT = 56;

    private final WorldPlan plan;
    private final CoverageCounters tally;
    private final Set<Long> epochsLed = new HashSet<>();
    private final Set<Long> configurationsAgreed = new HashSet<>();
    private final Set<Long> upgraded = new HashSet<>();

    PacketCounters(WorldPlan plan, CoverageCounters tally) {
        this.plan = plan;
        this.tally = tally;
    }

    /** Counts a packet that server {@code sid} sends. */
    void count(int sid, QuorumPacket packet) {
        switch (packet.type()) {
            case PacketType.DIFF, PacketType.TRUNC, PacketType.SNAP ->
                tally.count(CoverageCounters.SYNCS, plan.kindOf(sid) + " " + PacketType.name(packet.type()));
            case PacketType.NEWLEADER -> {
                if (epochsLed.add(packet.zxid())) {
                    tally.count(CoverageCounters.LED, plan.kindOf(sid));
                }
            }
            case PacketType.PROPOSAL -> {
                if (plan.sessionRules().hasLocal()) {
                    proposed(sid, TxnHeader.decode(new JuteReader(requireNonNull(packet.data()))));
                }
            }
            case PacketType.COMMITANDACTIVATE -> {
                if (configurationsAgreed.add(packet.zxid())) {
                    boolean isKept = new JuteReader(requireNonNull(packet.data())).readLong() == sid;
                    tally.count(CoverageCounters.CONFIGURATIONS, plan.kindOf(sid) + (isKept ? "" : " hands over"));
                }
            }
            default -> {}
        }
    }

    /** Counts session upgrades. With local sessions enabled, every createSession transaction is an upgrade. */
    private void proposed(int leader, TxnHeader header) {
        if (header.type() == OpCode.CREATE_SESSION && upgraded.add(header.clientId())) {
            int home = (int) (header.clientId() >>> SID_SHIFT);
            tally.count(CoverageCounters.UPGRADES, plan.kindOf(home) + " under " + plan.kindOf(leader));
        }
    }
}
