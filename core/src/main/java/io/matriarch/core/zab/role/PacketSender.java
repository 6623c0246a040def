package io.matriarch.core.zab.role;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/** Sends packets between leaders and learners. Packets that make a durability promise wait for the disk. */
public final class PacketSender {
    private final EffectSink out;
    private final DurabilityGate gate;
    private long lastDialed;

    PacketSender(EffectSink out, DurabilityGate gate) {
        this.out = out;
        this.gate = gate;
    }

    /** Returns the ID for the next outgoing connection, counting down from -1. */
    public LinkId nextDialed() {
        return new LinkId(--lastDialed);
    }

    public void send(LinkId link, QuorumPacket packet) {
        out.emit(new Effect.SendPacket(link, packet));
    }

    public void send(LinkId link, int type, long zxid, @Nullable Bytes data) {
        send(link, new QuorumPacket(type, zxid, data, null));
    }

    /** See {@link DurabilityGate#whenStateStored}. */
    public void whenStateStored(Runnable send) {
        gate.whenStateStored(send);
    }

    /** Sends an ACK once all writes issued so far are durable. */
    public void promiseAck(LinkId link, long zxid) {
        gate.promise(new Effect.SendPacket(link, new QuorumPacket(PacketType.ACK, zxid, null, null)));
    }

    public void close(LinkId link, String reason) {
        out.emit(new Effect.CloseLink(link, reason));
    }
}
