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
 * How the lead passes from an established leader to another server without an election: an operator asks for it, a preferred
 * server is there ({@link PreferredLeader}), or a new configuration names another leader (ZAB-14).
 */
final class Succession {
    private final ZabContext zab;
    private final LearnerLinks links;
    private final Proposer proposer;
    private final Commitment commitment;
    private final RoleExit exit;
    private final Successors successors;
    private final PreferredLeader preferred;

    private @Nullable HandOver handOver;
    /** When this server leaves at the latest because a configuration names another leader. */
    private long leaveNanos = Long.MAX_VALUE;

    Succession(ZabContext zab, LearnerLinks links, Proposer proposer, Commitment commitment, RoleExit exit) {
        this.zab = zab;
        this.links = links;
        this.proposer = proposer;
        this.commitment = commitment;
        this.exit = exit;
        this.successors = new Successors(zab.membership(), links);
        this.preferred = new PreferredLeader(zab.standing(), zab.limits().tickMillis(), successors, zab.now());
    }

    /** Has another server lead; the requester is told what becomes of it, at once if it cannot be. */
    void transfer(HandOver.Wish wish) {
        String refusal = proposer.isHolding() || handOver != null || commitment.successor() != null
                ? "a leadership transfer is already in progress"
                : successors.refusal(wish.server(), wish.isLeaving());
        if (refusal != null) {
            wish.requester().answered(false, refusal);
        } else {
            handOver = new HandOver(zab, successors, proposer, exit, wish);
        }
    }

    /** A learner passes on what an operator asks for, or is ready for the next leader. */
    void received(LearnerLink link, QuorumPacket packet) {
        LeadTransfer transfer = LeadTransfer.decode(packet.data());
        ServerId server = transfer.server();
        if (transfer.kind() == LeadTransfer.Kind.PREPARED) {
            prepared(link.sid, server);
            return;
        }
        transfer(new HandOver.Wish(server, false, (isDone, text) -> {
            LeadTransfer answer = LeadTransfer.answer(server, isDone, text);
            link.send(PacketType.TRANSFER, packet.zxid(), answer.encode());
        }));
    }

    void preferAnother(Now now) {
        ServerId server = preferred.due(now);
        if (server != null && !proposer.isHolding() && handOver == null) {
            transfer(new HandOver.Wish(server, false, (isDone, text) -> {
                if (!isDone) {
                    preferred.pause(zab.now());
                }
            }));
        }
    }

    /** Goes on as far as it can; called at the end of each step. */
    void advance() {
        if (handOver != null) {
            handOver.advance();
            handOver = handOver.isGivenUp() ? null : handOver;
        }
    }

    /** The next leader, if this server is to follow it. */
    @Nullable
    NextLeader announced() {
        return handOver == null ? null : handOver.announced();
    }

    /** {@code server} can turn to {@code next} at once. */
    void prepared(ServerId server, ServerId next) {
        if (handOver != null) {
            handOver.prepared(server, next);
        }
    }

    boolean isHandingOver() {
        return handOver != null;
    }

    /** Whether another server was told to lead: it does everything from now on. */
    boolean isTold() {
        return handOver != null && handOver.isTold();
    }

    /**
     * A configuration may have been committed that names another leader. The learners close their links when they have read
     * that; closing ours at once could take the packet from them: a reset overtakes what was sent.
     */
    void committed() {
        if (commitment.successor() != null && leaveNanos == Long.MAX_VALUE) {
            leaveNanos = zab.now().plusMillis(zab.limits().tickMillis());
            leaveIfFollowed();
        }
    }

    /** Leaves if a configuration named another leader, and every voter has left or it is late. */
    void leaveIfFollowed() {
        ServerId successor = commitment.successor();
        boolean isFollowed =
                links.active().stream().noneMatch(learner -> zab.verifier().isVoter(learner.link.sid));
        if (successor != null && (isFollowed || zab.now().isAtOrAfter(leaveNanos))) {
            exit.toward(successor, "server " + successor + " leads in the new configuration");
        }
    }

    /** {@code servingNanos} is when something is due while this server leads. */
    long deadlineNanos(long servingNanos) {
        long own = commitment.successor() != null ? leaveNanos : Math.min(servingNanos, preferred.deadlineNanos());
        if (handOver == null) {
            return own;
        }
        return handOver.isTold() ? handOver.deadlineNanos() : Math.min(handOver.deadlineNanos(), own);
    }
}
