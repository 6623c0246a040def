package io.matriarch.sim.apache;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.Event;
import io.matriarch.core.port.LinkId;
import io.matriarch.sim.net.Stream;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/** A quorum port connection of a modeled ZooKeeper server, which reports its packets to the invariant checks. */
final class ApacheLink {
    private final ApacheServer server;
    private final LinkId id;
    private final Stream stream;
    private final int side;
    /** False on an observer, which acknowledges NEWLEADER before logging anything. That ack is not counted (ZAB-8.3, ZAB-15). */
    private final boolean isChecked;

    ApacheLink(ApacheServer server, Stream stream, int side) {
        this.server = server;
        this.id = new LinkId(server.nextLink());
        this.stream = stream;
        this.side = side;
        this.isChecked = side == 1 || !server.isObserver();
    }

    void send(QuorumPacket packet) {
        ApacheEnvironment around = server.around();
        if (isChecked) {
            around.checks()
                    .emitted(new Effect.SendPacket(id, packet), around.now().nanos());
        }
        around.trace(() -> "sends " + packet + " over " + id);
        stream.send(side, around.coded(packet));
    }

    void send(int type, long zxid, @Nullable Bytes data) {
        send(new QuorumPacket(type, zxid, data, null));
    }

    /** Sends a packet unchecked. Old releases send it too early, which Matriarch cannot prevent (ZOOKEEPER-4685). */
    void sendEarly(QuorumPacket packet) {
        stream.send(side, server.around().coded(packet));
    }

    /** Sends data that is not a quorum packet. */
    void sendRaw(Object message) {
        stream.send(side, message);
    }

    void received(QuorumPacket packet) {
        ApacheEnvironment around = server.around();
        around.trace(() -> "receives " + packet + " over " + id);
        if (isChecked) {
            around.checks()
                    .beforeStep(
                            new Event.PacketReceived(id, packet), around.now().nanos());
        }
    }

    LinkId id() {
        return id;
    }

    void close(String why) {
        server.around().checks().linkEnded(id);
        stream.close(side, "closed by server " + server.sid() + ": " + why);
    }
}
