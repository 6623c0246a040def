package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.role.NextLeader;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.quorum.LeadTransfer;
import io.matriarch.wire.quorum.PacketType;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates planned leader changes. The triggers are an operator's request, a preferred server ({@link PreferredLeader}),
 * and a reconfiguration that designates another leader (ZAB-14).
 */
final class Succession {
    private final ZabContext zab;
    private final LearnerLinks links;
    private final Proposer proposer;
    private final CommitTracker commitment;
    private final RoleExit exit;
    private final Successors successors;
    private final PreferredLeader preferred;

    private @Nullable HandOver handOver;
    private @Nullable Resignation resignation;
    /** The deadline for stepping down after a reconfiguration has designated another leader. */
    private long leaveNanos = Long.MAX_VALUE;

    Succession(ZabContext zab, LearnerLinks links, Proposer proposer, CommitTracker commitment, RoleExit exit) {
        this.zab = zab;
        this.links = links;
        this.proposer = proposer;
        this.commitment = commitment;
        this.exit = exit;
        this.successors = new Successors(zab.membership(), links);
        this.preferred = new PreferredLeader(zab.standing(), zab.limits().tickMillis(), successors, zab.now());
    }

    /** Starts a leadership transfer. If that is not possible, the requester is notified immediately. */
    void transfer(HandOver.TransferRequest request) {
        String refusal = proposer.isHolding() || handOver != null || commitment.successor() != null
                ? "a leadership transfer is already in progress"
                : successors.refusal(request.server(), request.isLeaving());
        if (refusal != null) {
            request.requester().answered(false, refusal);
        } else {
            handOver = new HandOver(zab, successors, proposer, exit, request);
        }
    }

    /** Handles TRANSFER from a learner: a forwarded operator request, or the report that it is prepared. */
    void received(LearnerLink link, QuorumPacket packet) {
        LeadTransfer transfer = LeadTransfer.decode(packet.data());
        ServerId server = transfer.server();
        if (transfer.kind() == LeadTransfer.Kind.PREPARED) {
            prepared(link.sid, server);
            return;
        }
        transfer(new HandOver.TransferRequest(server, false, (isDone, text) -> {
            LeadTransfer answer = LeadTransfer.answer(server, isDone, text);
            link.send(PacketType.TRANSFER, packet.zxid(), answer.encode());
        }));
    }

    void preferAnother(Now now) {
        if (!preferred.isCheckDue(now) || proposer.isHolding() || handOver != null) {
            return;
        }
        ServerId server = preferred.best(now);
        if (server != null && successors.refusal(server, false) == null) {
            transfer(new HandOver.TransferRequest(server, false, (isDone, text) -> {
                if (!isDone) {
                    preferred.pause(zab.now());
                }
            }));
        } else if (preferred.isResignationDue(now, zab.resignationDelay())) {
            resignation = new Resignation(zab, successors, proposer, exit);
        }
    }

    /** Advances a running transfer or resignation. Called at the end of each step. */
    void advance() {
        if (handOver != null) {
            handOver.advance();
            handOver = handOver.isGivenUp() ? null : handOver;
        }
        if (resignation != null && !resignation.advance()) {
            resignation = null;
            preferred.pause(zab.now());
        }
    }

    /** The next leader, if this server is to follow it. */
    @Nullable
    NextLeader announced() {
        return handOver == null ? null : handOver.announced();
    }

    /** Records that {@code server} is ready to switch to {@code next}. */
    void prepared(ServerId server, ServerId next) {
        if (handOver != null) {
            handOver.prepared(server, next);
        }
    }

    boolean isHandingOver() {
        return handOver != null || resignation != null;
    }

    /** Whether "go" has been sent, so that this server no longer acts as the leader. */
    boolean isGoSent() {
        return handOver != null && handOver.isGoSent();
    }

    /**
     * Starts stepping down if a committed reconfiguration designates another leader. The learners close their connections first, because a
     * TCP reset from this side could discard the commit before they read it.
     */
    void committed() {
        if (commitment.successor() != null && leaveNanos == Long.MAX_VALUE) {
            leaveNanos = zab.now().plusMillis(zab.limits().tickMillis());
            leaveIfFollowed();
        }
    }

    /** Steps down for a designated leader once every voter has disconnected or the deadline has passed. */
    void leaveIfFollowed() {
        ServerId successor = commitment.successor();
        boolean isFollowed =
                links.active().stream().noneMatch(learner -> zab.verifier().isVoter(learner.link.sid));
        if (successor != null && (isFollowed || zab.now().isAtOrAfter(leaveNanos))) {
            exit.toward(successor, "server " + successor + " leads in the new configuration");
        }
    }

    /** The next deadline. {@code servingNanos} is the leader's own, which applies only until a successor is named. */
    long deadlineNanos(long servingNanos) {
        long own = commitment.successor() != null ? leaveNanos : Math.min(servingNanos, preferred.deadlineNanos());
        if (handOver == null) {
            return resignation == null ? own : Math.min(resignation.deadlineNanos(), own);
        }
        return handOver.isGoSent() ? handOver.deadlineNanos() : Math.min(handOver.deadlineNanos(), own);
    }

    /** Whether the learners have been instructed to follow another server. */
    boolean isSuccessorNamed() {
        return isGoSent() || commitment.successor() != null;
    }
}
