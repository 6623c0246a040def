package io.matriarch.core.zab.leader;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.quorum.QuorumPacket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Learners that come under the id of one that is here and speaks (ZAB-R30). They are not answered until that one is gone or silent:
 * where two servers have one id by mistake, each would otherwise drive out the other, for ever.
 *
 * <p>A server that really comes again has closed its former link, or has been silent there.
 */
final class Namesakes {
    private static final int WARNING_INTERVAL_MILLIS = 60_000;

    private final Limits limits;
    private final LearnerLinks links;
    private long mayWarnNanos;
    private final Map<LinkId, QuorumPacket> waiting = new TreeMap<>((a, b) -> Long.compare(a.value(), b.value()));

    Namesakes(Limits limits, LearnerLinks links, Now now) {
        this.limits = limits;
        this.links = links;
        this.mayWarnNanos = now.nanos();
    }

    /** Whether {@code link}, which has just said {@code words}, has to wait. */
    boolean mustWait(LearnerLink link, QuorumPacket words, Now now) {
        boolean isTaken = speaker(link, now) != null;
        if (isTaken) {
            waiting.put(link.id, words);
        }
        return isTaken;
    }

    /** The learner that speaks under the id of {@code link}; null if there is none. */
    private @Nullable LearnerLink speaker(LearnerLink link, Now now) {
        return links.all().stream()
                .filter(other -> other != link && other.sid.equals(link.sid) && isSpeaking(other, now))
                .findFirst()
                .orElse(null);
    }

    /** A link has ended. One that waited in vain is another server's: a warning, from time to time; else null. */
    @Nullable
    String ended(LearnerLink link, Now now) {
        LearnerLink first = waiting.remove(link.id) == null ? null : speaker(link, now);
        if (first == null || !now.isAtOrAfter(mayWarnNanos)) {
            return null;
        }
        mayWarnNanos = now.plusMillis(WARNING_INTERVAL_MILLIS);
        return "two servers call themselves server " + link.sid + ", one at " + first.address + " and one at "
                + link.address + "; stop the misconfigured one and give it a unique server id in dataDir/myid";
    }

    /** Something changed: what they said is heard again. */
    void settle(BiConsumer<LinkId, QuorumPacket> heard) {
        for (LinkId id : List.copyOf(waiting.keySet())) {
            QuorumPacket words = waiting.remove(id);
            LearnerLink link = links.get(id);
            if (link != null && words != null) {
                long heardNanos = link.lastHeardNanos;
                heard.accept(id, words);
                link.lastHeardNanos = heardNanos;
            }
        }
    }

    /** Who follows a leader of ours says something with each heartbeat, and leaves after several without one. */
    private boolean isSpeaking(LearnerLink link, Now now) {
        boolean hasHeartbeats = limits.heartbeat().isEnabled() && link.has(Capabilities.HEARTBEATS);
        int usualMillis = hasHeartbeats ? limits.heartbeat().maxMillis() : limits.tickMillis();
        return link.isActive() && now.millisSince(link.lastHeardNanos) < usualMillis;
    }
}
