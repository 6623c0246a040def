package io.matriarch.core.zab.learner;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.zab.leader.EpochRollOver;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.Epochs;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.PacketSender;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.MalformedException;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.quorum.AckEpoch;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;

/** The learner's side of {@link EpochRollOver}. The learner keeps serving throughout. */
final class LearnerRollOver {
    private final History history;
    private final Epochs epochs;
    private final DurabilityGate gate;
    private final PacketSender packets;
    private final LinkId link;
    private long epoch;
    private long coming;

    LearnerRollOver(ZabContext zab, LinkId link, long epoch) {
        this.history = zab.history();
        this.epochs = zab.epochs();
        this.gate = zab.gate();
        this.packets = zab.packets();
        this.link = link;
        this.epoch = epoch;
    }

    /** The epoch in which the learner is serving. */
    long epoch() {
        return epoch;
    }

    /** Handles {@code packet} if it belongs to a rollover. Returns whether it did. */
    boolean received(QuorumPacket packet, RoleExit exit) {
        switch (packet.type()) {
            case PacketType.LEADERINFO -> promise(new Zxid(packet.zxid()).epoch(), exit);
            case PacketType.NEWLEADER -> take(new Zxid(packet.zxid()));
            case PacketType.UPTODATE -> {
                if (coming > epoch && epochs.current() == coming) {
                    epoch = coming;
                    history.enterEpoch(epoch);
                }
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    private void promise(long offered, RoleExit exit) {
        if (offered <= epochs.accepted()) {
            exit.because("the leader offers epoch " + offered + ", but acceptedEpoch is " + epochs.accepted());
            return;
        }
        coming = offered;
        long before = epochs.current();
        epochs.accept(offered);
        long last = history.lastLogged().value();
        gate.promise(new Effect.SendPacket(
                link, new QuorumPacket(PacketType.ACKEPOCH, last, new AckEpoch((int) before).encode(), null)));
    }

    /** Handles NEWLEADER. The leader's whole history is already logged, because it arrived earlier on this connection. */
    private void take(Zxid newLeader) {
        if (newLeader.epoch() != coming || epochs.accepted() != coming) {
            throw new MalformedException("NEWLEADER " + newLeader + " while epoch " + coming + " was offered");
        }
        epochs.enter(coming, history);
        packets.promiseAck(link, newLeader.value());
    }
}
