package io.matriarch.core.zab.leader;

import io.matriarch.core.quorum.Membership;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.LeadTransfer;
import io.matriarch.wire.quorum.PacketType;
import java.util.Comparator;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines which learners could replace an established leader, and which would switch to that successor without an election. */
record Successors(Membership membership, LearnerLinks links) {
    /** Orders learners by whether they keep up, by leadership preference, and by server id. The best is the maximum. */
    static final Comparator<ActiveLearner> BEST = Comparator.<ActiveLearner, Boolean>comparing(
                    learner -> !learner.isBehind)
            .thenComparingInt(learner -> learner.link.standing().rank())
            .thenComparing(learner -> learner.link.sid);

    /** The learners that are eligible to lead, restricted to {@code wanted} unless it is null. */
    Stream<ActiveLearner> ableToLead(@Nullable ServerId wanted) {
        return links.active().stream()
                .filter(learner -> learner.link.isOf(wanted == null ? learner.link.sid : wanted))
                .filter(learner -> follows(learner) && membership.active().weight(learner.link.sid) > 0)
                .filter(learner -> learner.link.standing().stands());
    }

    /** Whether the followers that may lead and that {@code isReady} accepts are a quorum without this server. */
    boolean canElect(Predicate<ActiveLearner> isReady) {
        return !membership.isPending()
                && membership.active().isQuorum(sid -> {
                    ActiveLearner follower = links.follower(sid);
                    return follower != null && follower.link.standing().stands() && isReady.test(follower);
                });
    }

    /** Whether the learner supports leadership transfer. */
    static boolean follows(ActiveLearner learner) {
        return learner.link.has(Capabilities.TRANSFERS);
    }

    /** The up-to-date voters that support leadership transfer. */
    Stream<ActiveLearner> followingVoters() {
        return links.active().stream().filter(learner -> follows(learner) && isVoter(learner));
    }

    /** Whether the learner is a voter that connects to the next leader in advance. */
    boolean prepares(ActiveLearner learner) {
        return follows(learner) && learner.link.has(Capabilities.PREPARES) && isVoter(learner);
    }

    private boolean isVoter(ActiveLearner learner) {
        return membership.active().isVoter(learner.link.sid);
    }

    /**
     * Returns the reason why leadership cannot be transferred now; null if it can.
     *
     * @param server the target; null for any eligible server
     * @param isLeaving whether this server will not follow the new leader
     */
    @Nullable
    String refusal(@Nullable ServerId server, boolean isLeaving) {
        ServerId self = membership.self();
        if (self.equals(server)) {
            return "server " + server + " is already the leader";
        }
        if (server != null && !membership.active().isVoter(server)) {
            return "server " + server + " is not a participant";
        }
        if (membership.isPending()) {
            return "a reconfiguration is pending";
        }
        if (server != null && links.follower(server) == null) {
            return "server " + server + " is not connected to the leader, or is not up to date";
        }
        if (ableToLead(server).findAny().isEmpty()) {
            return server == null
                    ? "no up-to-date server can become the leader"
                    : "server " + server + " cannot become the leader: it runs ZooKeeper or an older Matriarch release,"
                            + " has weight 0, or is configured not to lead";
        }
        boolean isQuorum = membership.active().isQuorum(sid -> {
            ActiveLearner follower = links.follower(sid);
            return sid.equals(self) ? !isLeaving : follower != null && follows(follower);
        });
        return isQuorum ? null : "the followers that support leadership transfer would not form a quorum";
    }

    /** Sends the packet to {@code first} before the {@code others}, so that its quorum port is open when they connect. */
    void sendToAll(ServerId first, LeadTransfer packet, Predicate<ActiveLearner> others) {
        links.active().stream().filter(to -> to.link.isOf(first)).forEach(to -> send(to, packet));
        links.active().stream()
                .filter(to -> !to.link.isOf(first) && others.test(to))
                .forEach(to -> send(to, packet));
    }

    private static void send(ActiveLearner to, LeadTransfer packet) {
        to.link.send(PacketType.TRANSFER, 0, packet.encode());
    }
}
