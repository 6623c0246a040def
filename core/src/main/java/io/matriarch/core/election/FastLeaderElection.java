package io.matriarch.core.election;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import io.matriarch.core.quorum.QuorumVerifier;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.Zxid;
import io.matriarch.wire.election.Notification;
import io.matriarch.wire.election.PeerState;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The FastLeaderElection state that a server keeps for its lifetime: the current round and, while the server is looking, one {@link
 * FastElectionAttempt}.
 *
 * <p>Each {@link #start} increments the round. The round decreases only when the server joins an established ensemble (ELECTION-8.7). All
 * effects go to the sink passed to the constructor.
 */
public final class FastLeaderElection implements Election {
    private final ServerId self;
    private final boolean stands;
    private final Membership membership;
    private final ElectionTiming timing;
    private final EffectSink out;
    private final Random random;

    private long round;
    /** The time at which this server started looking, across all rounds (ZOOKEEPER-3479). */
    private long sinceNanos;

    /** Whether an election is in progress. It stays true between a withdrawn attempt and the next. */
    private boolean isLooking;

    private final Reachability reachability;

    private @Nullable FastElectionAttempt attempt;

    /**
     * Creates the election state in round 0.
     *
     * @param stands false if this server is a candidate only when no other server can lead
     * @param membership supplies the committed configuration that each notification carries
     * @param random the source of resend jitter
     */
    public FastLeaderElection(
            ServerId self,
            boolean stands,
            Membership membership,
            ElectionTiming timing,
            EffectSink out,
            Random random) {
        this.self = self;
        this.stands = stands;
        this.membership = membership;
        this.timing = timing;
        this.out = out;
        this.random = random;
        this.reachability = new Reachability(self, out);
    }

    /**
     * Starts a new round and broadcasts this server's own vote to all voters.
     *
     * @param ownVote this server's durable history; the zxid is {@code Zxid.NONE} if the history must not be counted
     * @param trigger the reason for the election, for logs
     */
    @Override
    public FastElectionAttempt start(Now now, Vote ownVote, String trigger) {
        if (!isLooking) {
            isLooking = true;
            sinceNanos = now.nanos();
        }
        FastElectionAttempt next = new FastElectionAttempt(this, ownVote);
        attempt = next;
        next.begin(now, trigger);
        return next;
    }

    /** Ends the attempt and adopts the round of the decision, which may be lower than the current round. */
    @Override
    public void finish(Decision decision) {
        round = decision.round();
        reachability.leaderFound();
        isLooking = false;
        attempt = null;
    }

    @Override
    public void stop() {
        attempt = null;
    }

    @Override
    public Reachability reachability() {
        return reachability;
    }

    @Override
    public void quorumPortChecked(Now now, @Nullable String problem) {
        if (reachability.portChecked(problem) && attempt != null) {
            attempt.candidacyChanged(now);
        }
    }

    /** Whether this server believes that followers could connect to it. */
    boolean canBeFollowed() {
        return reachability.canBeFollowed();
    }

    ExcludedCandidates passedOver() {
        return reachability.passedOver();
    }

    @Override
    public long round() {
        return round;
    }

    /**
     * Replies to a looking server with this server's leader (ELECTION-2.4). Servers in other states get no reply, so two servers cannot
     * reply to each other forever.
     */
    @Override
    public void answer(ServerId from, Notification n, PeerState ourState, Decision decision) {
        if (isAsking(n)) {
            // Compat: a non-voter receives the logical clock, a voter the round of the decision (ELECTION-2.3).
            send(from, ourState, decision.vote(), verifier().isVoter(from) ? decision.round() : round);
        }
    }

    @Override
    public void query(ServerId voter) {
        Vote uncounted = membership.isVoter() ? new Vote(self, Zxid.NONE, -1) : Vote.OF_OBSERVER;
        send(voter, PeerState.LOOKING, uncounted, round);
    }

    private static boolean isAsking(Notification n) {
        return n.state() == PeerState.LOOKING;
    }

    void send(ServerId to, PeerState state, Vote vote, long inRound) {
        if (state != PeerState.LOOKING) {
            ElectionInvariants.checkReport(self, state, vote);
        }
        out.emit(new Effect.SendNotification(to, notification(state, vote, inRound)));
    }

    /** Builds a notification with its format version, without which other releases misread it (ZOOKEEPER-1810; ELECTION-2.2). */
    private Notification notification(PeerState state, Vote vote, long inRound) {
        String members = membership.committed().text();
        return new Notification(
                state, vote.leader(), vote.zxid(), inRound, vote.peerEpoch(), Notification.VERSION, members);
    }

    void setRound(long round) {
        this.round = round;
    }

    void beginRound(Now now) {
        round++;
        passedOver().roundBegins();
    }

    long sinceNanos() {
        return sinceNanos;
    }

    ServerId self() {
        return self;
    }

    boolean stands() {
        return stands;
    }

    Membership membership() {
        return membership;
    }

    /** The joint quorum rule of all active configurations. */
    QuorumVerifier verifier() {
        return membership.active();
    }

    ElectionTiming timing() {
        return timing;
    }

    EffectSink out() {
        return out;
    }

    /** Returns {@code millis} with a jitter of 10% in either direction. */
    long withJitter(long millis) {
        return millis - millis / 10 + random.nextInt((int) Math.max(1, millis / 5));
    }
}
