package io.matriarch.core.zab.learner;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.role.PacketSender;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.SessionTouch;
import java.util.List;
import java.util.function.Supplier;

/**
 * Sends a learner's ping responses, which echo the ping's number and list the sessions active since the last response (ZAB-4, ZAB-12).
 *
 * <p>Packets are limited in size. A ZooKeeper leader closes the connection above {@code jute.maxbuffer}, by default at 174,762 sessions. A
 * long list is therefore split across several packets, and only the last carries the number. When the leader counts the round as answered,
 * it has seen every active session and expires none by mistake.
 *
 * <p>A learner with a stalled disk stops reading from the leader, and so receives no pings. It then reports its sessions unprompted,
 * because their clients are still served and the leader would otherwise expire them.
 */
final class PingResponder {
    /** No round has this number, and ZooKeeper leaders ignore the field (ZAB-R22). */
    private static final long NO_NUMBER = 0;

    private final Limits limits;
    private final StepClock clock;
    private final History history;
    private final PacketSender packets;
    private final LinkId link;
    private final Supplier<List<SessionTouch>> touches;
    private long toldNanos;

    /** Creates the responder. {@code touches} supplies the sessions that were active since its last call. */
    PingResponder(
            Limits limits,
            StepClock clock,
            History history,
            PacketSender packets,
            LinkId link,
            Supplier<List<SessionTouch>> touches) {
        this.limits = limits;
        this.clock = clock;
        this.history = history;
        this.packets = packets;
        this.link = link;
        this.touches = touches;
        this.toldNanos = clock.now().nanos();
    }

    void timePassed(Now now) {
        if (now.isAtOrAfter(deadlineNanos())) {
            send(NO_NUMBER);
        }
    }

    /** The time for an unprompted report. Pings normally arrive every half tick. */
    long deadlineNanos() {
        return toldNanos + limits.tickMillis() * 1_000_000L;
    }

    /** Answers the ping that carried {@code zxid}. */
    void send(long zxid) {
        toldNanos = clock.now().nanos();
        List<SessionTouch> rest = touches.get();
        int most = history.config().maxTxnBytes() / SessionTouch.SIZE_BYTES;
        while (rest.size() > most) {
            packets.send(link, PacketType.PING, NO_NUMBER, SessionTouch.encodeAll(rest.subList(0, most)));
            rest = rest.subList(most, rest.size());
        }
        packets.send(link, PacketType.PING, zxid, SessionTouch.encodeAll(rest));
    }
}
