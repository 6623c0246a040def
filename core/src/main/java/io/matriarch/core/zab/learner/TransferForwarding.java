package io.matriarch.core.zab.learner;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.zab.leader.HandOver;
import io.matriarch.core.zab.role.NextLeader;
import io.matriarch.core.zab.role.PacketSender;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.TransferRequester;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.LeadTransfer;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The learner's side of {@link HandOver}. Forwards transfer requests to the leader and handles its TRANSFER packets. */
final class TransferForwarding {
    /** The limit on pending requests. Operators normally send one at a time. */
    private static final int MAX_OPEN = 100;

    private final ZabContext zab;
    private final PacketSender packets;
    private final LinkId leader;
    private final Map<Long, TransferRequester> open = new TreeMap<>();
    private long asked;
    private @Nullable NextLeader announced;

    TransferForwarding(ZabContext zab, LinkId leader) {
        this.zab = zab;
        this.packets = zab.packets();
        this.leader = leader;
    }

    void ask(ServerId server, TransferRequester requester) {
        if (open.size() == MAX_OPEN) {
            requester.answered(false, "too many leadership transfer requests are pending");
            return;
        }
        open.put(++asked, requester);
        packets.send(
                leader, PacketType.TRANSFER, asked, LeadTransfer.ask(server).encode());
    }

    void received(QuorumPacket packet, RoleExit exit) {
        LeadTransfer word = LeadTransfer.decode(packet.data());
        switch (word.kind()) {
            case GO -> {
                if (zab.membership().isVoter()) {
                    zab.epochs().reserveFor(word.server());
                }
                exit.handOver(word.server(), "the leader hands over to server " + word.server());
            }
            case ANSWER -> {
                TransferRequester requester = open.remove(packet.zxid());
                if (requester != null) {
                    requester.answered(word.isDone(), word.text());
                }
            }
            case PREPARE -> announced = NextLeader.from(zab, word.server());
            case ASK, PREPARED -> {} // only a leader handles these
        }
    }

    @Nullable
    NextLeader announced() {
        return announced;
    }

    void prepared(NextLeader next) {
        packets.send(
                leader,
                PacketType.TRANSFER,
                0,
                LeadTransfer.prepared(next.sid()).encode());
    }

    /** Fails the pending requests because the connection is closing. */
    void leave(String reason) {
        open.values().forEach(requester -> requester.answered(false, "no response from the leader: " + reason));
        open.clear();
    }
}
