package io.matriarch.core.zab.leader;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.TraceEvent;
import io.matriarch.core.quorum.Configuration;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.core.zab.log.ActivationPackets;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.log.History;
import io.matriarch.core.zab.log.Proposal;
import io.matriarch.core.zab.role.Capabilities;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.client.OpCode;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Replicates a leader's proposals, and commits them in zxid order once they are durable on a quorum (ZAB-10.1).
 *
 * <p>Proposals before a reconfiguration need a quorum of the committed configuration. The reconfiguration itself needs a quorum of both
 * configurations, and nothing after it commits while it is pending (ZAB-14). Once it is committed, the new configuration alone decides.
 *
 * <p>Proposals made while the reconfiguration was pending commit together with the first proposal made after its activation. A server that
 * acknowledges that proposal has already learned that the configuration is committed (ADR 7).
 *
 * <p>Deviation: ZooKeeper keeps requiring both quorums for those proposals, and hangs if the old quorum is gone.
 */
final class CommitTracker {

    private final Membership membership;
    private final History history;
    private final DurabilityGate gate;
    private final EffectSink out;
    private final LearnerLinks links;
    private final Listener listener;

    private Zxid ownLogged = Zxid.NONE;
    private boolean isSnapshotBehind;
    private @Nullable Proposal reconfiguration;
    private @Nullable ServerId successor;
    /** The last proposal made while the latest reconfiguration was pending; null once that proposal is committed. */
    private @Nullable Zxid proposedMeanwhile;

    /** The connection of the learner that forwarded the last write; null if none has. */
    private @Nullable LinkId lastWriter;

    /** Receives the outcome of proposals. */
    interface Listener {
        /** Called before a proposal is logged or sent. */
        void proposing(Proposal proposal);

        /** Called for a proposal that a quorum has acknowledged, just before it is applied. */
        void committing(Proposal proposal);

        /** Everything up to {@code newest} is committed and must be applied. */
        void committed(Zxid newest);

        /** Requests a new proposal of any kind, without which the outstanding ones cannot commit. */
        void needsProposal();
    }

    CommitTracker(
            Membership membership,
            History history,
            DurabilityGate gate,
            EffectSink out,
            LearnerLinks links,
            Listener listener) {
        this.membership = membership;
        this.history = history;
        this.gate = gate;
        this.out = out;
        this.links = links;
        this.listener = listener;
    }

    /** Appends the proposal to the log and sends it to the up-to-date followers. */
    void propose(Proposal proposal) {
        boolean isReconfiguration = proposal.txn().header().type() == OpCode.RECONFIG;
        String problem = null;
        if (isReconfiguration && reconfiguration != null) {
            problem = "the reconfiguration " + reconfiguration.zxid() + " is pending";
        } else if (!proposal.zxid().isAfter(history.tree().lastApplied())) {
            problem = "the tree is at " + history.tree().lastApplied();
        }
        if (problem != null) {
            throw new IllegalStateException("cannot propose " + proposal.zxid() + ": " + problem);
        }
        if (isReconfiguration) {
            reconfiguration = proposal;
        }
        listener.proposing(proposal);
        history.append(proposal);
        links.propose(Proposal.packet(proposal.entry()));
    }

    /** Records that the next proposal is for a client of {@code learner}. */
    void forwardedBy(LearnerLink learner) {
        lastWriter = learner.id;
    }

    /** Whether {@code sid} is this server or an up-to-date follower. A reconfiguration may rely only on such servers. */
    boolean isInSync(ServerId sid) {
        return sid.equals(membership.self()) || links.follower(sid) != null;
    }

    /** The other server that a reconfiguration designated as leader, or null. Once it is set, nothing more commits (ZAB-18.39). */
    @Nullable
    ServerId successor() {
        return successor;
    }

    /** Called when the leader's own log is durable up to {@code zxid}. */
    void loggedThrough(Zxid zxid) {
        if (zxid.isAfter(ownLogged)) {
            ownLogged = zxid;
            advance();
        }
    }

    /** Commits nothing while this server's own snapshot retains too many old versions. Returns whether that has just ended. */
    boolean setSnapshotBehind(boolean isBehind) {
        boolean hasCaughtUp = isSnapshotBehind && !isBehind;
        isSnapshotBehind = isBehind;
        return hasCaughtUp;
    }

    /** Clients stop writing when they get no responses, which bounds the memory if only this disk is slow. */
    private boolean isOwnDiskBehind() {
        return isSnapshotBehind || gate.waitingBytes() > history.buffers().storageLimitBytes();
    }

    /** Whether the up-to-date followers are a quorum by themselves, and this server's own backlog does not stop the commits. */
    boolean commitsWithoutOwnDisk() {
        return !isOwnDiskBehind() && membership.active().isQuorum(sid -> links.follower(sid) != null);
    }

    /** Says what the oldest proposal waits for, which must exist. */
    String describeAwaited() {
        Zxid oldest = history.pending().getFirst().zxid();
        return isOwnDiskBehind()
                ? "the disk of this server, the leader"
                : "a quorum. Check the CPU, disk and network of the servers that have not stored them: "
                        + membership.active().voters().stream()
                                .filter(sid -> oldest.isAfter(loggedBy(sid)))
                                .sorted()
                                .map(ServerId::toString)
                                .collect(Collectors.joining(", "));
    }

    private boolean isWithholding() {
        return successor != null || isOwnDiskBehind();
    }

    /**
     * The zxid up to which any ACK of {@code follower} would commit what it acknowledges. During a reconfiguration, a quorum does not
     * suffice for that, and the result is {@link Zxid#NONE}.
     */
    Zxid committableBy(ServerId follower) {
        return isWithholding() || isReconfiguring() ? Zxid.NONE : newestOnQuorum(membership.active(), follower);
    }

    private boolean isReconfiguring() {
        return reconfiguration != null || proposedMeanwhile != null;
    }

    /** Commits all proposals that have reached a quorum. */
    void advance() {
        if (isWithholding()) {
            return;
        }
        Proposal pending = reconfiguration;
        if (pending == null) {
            if (history.pendingCount() == 0) {
                return;
            }
            Zxid newest = newestOnQuorum(membership.active(), null);
            if (proposedMeanwhile == null || newest.isAfter(proposedMeanwhile)) {
                proposedMeanwhile = null;
                commitThrough(newest);
            }
            return;
        }
        Zxid before = Zxid.of(pending.zxid().epoch(), pending.zxid().counter() - 1);
        Zxid ofOld = newestOnQuorum(membership.ofCommitted(), null);
        commitThrough(ofOld.isAfter(before) ? before : ofOld);
        if (isOnQuorum(pending.zxid(), membership.active(), null)) {
            reconfiguration = null;
            activate(pending);
            advance();
        }
    }

    /** Commits up to {@code quorumHas}. */
    private void commitThrough(Zxid quorumHas) {
        Zxid newest = null;
        for (Proposal proposal : history.pending()) {
            if (proposal.zxid().isAfter(quorumHas)) {
                break;
            }
            newest = proposal.zxid();
            if (newest.epoch() != quorumHas.epoch()) {
                // An ACK covers only the proposals of its epoch. Earlier ones commit when the epoch starts.
                throw new IllegalStateException("cannot commit " + newest + " with the ACKs of " + quorumHas);
            }
            listener.committing(proposal);
        }
        if (newest != null) {
            announce(newest);
            listener.committed(newest);
        }
    }

    /**
     * Sends the commits, to the learner of the last writer after all others. That client may tell another one about its write, whose plain
     * read then finds the commit at its own server already.
     */
    private void announce(Zxid newest) {
        ActiveLearner last = null;
        for (ActiveLearner learner : links.active()) {
            if (learner.link.id.equals(lastWriter)) {
                last = learner;
            } else {
                announce(newest, learner);
            }
        }
        if (last != null) {
            announce(newest, last);
        }
    }

    /** A follower that supports cumulative commits receives only the last COMMIT. */
    private void announce(Zxid newest, ActiveLearner learner) {
        boolean isObserver = learner.link.isObserver;
        if (!isObserver && learner.link.has(Capabilities.CUMULATIVE)) {
            learner.order.committed(Proposal.commit(newest));
            return;
        }
        for (Proposal proposal : history.pending()) {
            if (proposal.zxid().isAfter(newest)) {
                break;
            }
            learner.order.committed(isObserver ? Proposal.inform(proposal.entry()) : Proposal.commit(proposal.zxid()));
        }
    }

    /** Commits a reconfiguration with COMMITANDACTIVATE and INFORMANDACTIVATE, which name the designated leader. */
    private void activate(Proposal proposal) {
        Configuration next = membership.lastSeen();
        ServerId designated = designated(next, proposal.zxid());
        links.committed(ActivationPackets.commit(proposal.zxid(), designated), link -> !link.isObserver);
        links.committed(ActivationPackets.inform(proposal, designated), link -> link.isObserver);
        out.trace(new TraceEvent.ConfigurationAgreed(
                next.version(), next.members().size()));
        if (!designated.equals(membership.self())) {
            successor = designated;
        }
        listener.committed(proposal.zxid());
        if (hasMore()) {
            proposedMeanwhile = history.lastLogged();
            listener.needsProposal();
        }
    }

    /** Whether proposals follow the reconfiguration. They commit with the first proposal made after its activation (ADR 7). */
    private boolean hasMore() {
        return history.pendingCount() > 0 && successor == null;
    }

    /**
     * Chooses the designated leader (ZAB-14). It is this server if it remains a voter at the same address. Otherwise it is the voter of the
     * next configuration with the longest log, which must include the reconfiguration. Such a voter exists unless this server alone is a
     * quorum of that configuration.
     */
    private ServerId designated(Configuration next, Zxid reconfig) {
        ServerId best = membership.self();
        if (membership.committed().keepsAsVoter(best, next)) {
            return best;
        }
        Zxid most = Zxid.NONE;
        for (ServerId sid : next.participants()) {
            Zxid logged = loggedBy(sid);
            boolean isCandidate = !sid.equals(membership.self()) && !reconfig.isAfter(logged);
            if (isCandidate && !most.isAfter(logged)) {
                best = sid;
                most = logged;
            }
        }
        return best;
    }

    /** The highest zxid that is durable on a quorum of {@code verifier}, if the server {@code assumed} has every proposal. */
    private Zxid newestOnQuorum(QuorumVerifier verifier, @Nullable ServerId assumed) {
        Zxid best = isOnQuorum(ownLogged, verifier, assumed) ? ownLogged : Zxid.NONE;
        for (ActiveLearner learner : links.active()) {
            if (learner.ackedThrough.isAfter(best) && isOnQuorum(learner.ackedThrough, verifier, assumed)) {
                best = learner.ackedThrough;
            }
        }
        return best;
    }

    private boolean isOnQuorum(Zxid zxid, QuorumVerifier verifier, @Nullable ServerId assumed) {
        return verifier.isQuorum(sid -> sid.equals(assumed) || !zxid.isAfter(loggedBy(sid)));
    }

    private Zxid loggedBy(ServerId sid) {
        if (sid.equals(membership.self())) {
            return ownLogged;
        }
        ActiveLearner follower = links.follower(sid);
        return follower == null ? Zxid.NONE : follower.ackedThrough;
    }
}
