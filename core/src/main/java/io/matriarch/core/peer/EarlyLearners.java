package io.matriarch.core.peer;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.zab.leader.Leader;
import io.matriarch.core.zab.role.LinkOwner;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.LearnerInfo;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Links that came to our quorum port before this server leads. A server that decided before us sends its FOLLOWERINFO at
 * once, and only once: it is kept until we lead (ELECTION-F5).
 */
final class EarlyLearners implements LinkOwner {
    /** Bounds of what is held; a FOLLOWERINFO has 28 bytes. */
    private static final int MAX_LEARNERS = 1_000;

    private static final int MAX_BYTES = 1_000;

    private final EffectSink out;
    private final Map<LinkId, Early> links = new LinkedHashMap<>();
    private boolean isListening;

    /** @param info the packet that came, if one did: nothing more is due before our answer */
    private record Early(String address, @Nullable QuorumPacket info) {}

    EarlyLearners(EffectSink out) {
        this.out = out;
    }

    /** Opens the quorum port, if it is closed. */
    EarlyLearners listen() {
        if (!isListening) {
            isListening = true;
            out.emit(new Effect.ListenForLearners());
        }
        return this;
    }

    /** Servers of 3.4 that have said that they follow this one. */
    List<ServerId> serversOf34() {
        return links.values().stream()
                .flatMap(early -> Stream.ofNullable(early.info()))
                .filter(info -> info.type() == PacketType.FOLLOWERINFO && LearnerInfo.isOf34(info.data()))
                .map(info -> LearnerInfo.decode(info.data()).sid())
                .toList();
    }

    void add(LinkId link, String address) {
        if (!isListening) {
            close(link, "this server is not the leader");
        } else if (links.size() < MAX_LEARNERS) {
            links.put(link, new Early(address, null));
        } else {
            close(link, "more than " + MAX_LEARNERS + " learners wait for this server to lead");
        }
    }

    boolean contains(LinkId link) {
        return links.containsKey(link);
    }

    @Override
    public void received(LinkId link, QuorumPacket packet) {
        Early early = links.get(link);
        if (early == null) {
            return;
        }
        boolean isShort = packet.data() == null || packet.data().length() <= MAX_BYTES;
        if (early.info() == null && isShort) {
            links.put(link, new Early(early.address(), packet));
        } else {
            links.remove(link);
            close(link, "the learner sent more than FOLLOWERINFO before receiving LEADERINFO");
        }
    }

    @Override
    public void linkDown(LinkId link, String reason) {
        links.remove(link);
    }

    /** This server leads: the leader hears of the links, starts, and then hears what they sent. */
    void handTo(Leader leader, Runnable start) {
        links.forEach((link, early) -> leader.linkUp(link, early.address()));
        start.run();
        links.forEach((link, early) -> {
            if (early.info() != null) {
                leader.received(link, early.info());
            }
        });
        links.clear();
    }

    /** We do not lead after all: closes the port, if it is open. */
    void close(String reason) {
        if (isListening) {
            isListening = false;
            out.emit(new Effect.StopListening());
            links.keySet().forEach(link -> close(link, reason));
            links.clear();
        }
    }

    private void close(LinkId link, String reason) {
        out.emit(new Effect.CloseLink(link, reason));
    }
}
