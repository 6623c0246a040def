package io.matriarch.core.election;

import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.Now;
import io.matriarch.core.quorum.Membership;
import org.jspecify.annotations.Nullable;

/**
 * Base class of the two UDP election algorithms (ELECTION-9). Their votes carry no epoch and cannot express that the sender is not a
 * candidate.
 */
public abstract class DatagramElection implements Election {
    private final Membership membership;
    private final EffectSink out;
    private final Reachability reachability;
    private long round;
    private long sinceNanos;
    private @Nullable ElectionAttempt attempt;

    protected DatagramElection(Membership membership, EffectSink out) {
        this.membership = membership;
        this.out = out;
        this.reachability = new Reachability(membership.self(), out);
    }

    /** Creates and starts an attempt. */
    protected abstract ElectionAttempt begin(Now now, Vote ownVote, String trigger);

    @Override
    public final ElectionAttempt start(Now now, Vote ownVote, String trigger) {
        if (attempt == null) {
            sinceNanos = now.nanos();
        }
        reachability
                .passedOver()
                .heardOfNoCandidate(); // a non-candidate cannot announce that, so all servers may be waiting
        attempt = begin(now, ownVote, trigger);
        return attempt;
    }

    @Override
    public void finish(Decision decision) {
        reachability.leaderFound();
        attempt = null;
    }

    @Override
    public final void stop() {
        attempt = null;
    }

    @Override
    public final void quorumPortChecked(Now now, @Nullable String problem) {
        if (reachability.portChecked(problem) && attempt != null) {
            attempt.reconsider(now);
        }
    }

    /** Always steps down. Votes carry no epoch, so a long history from an old epoch may have won. */
    @Override
    public final boolean stepsDownForNewerHistory(Now now) {
        reachability.isOutdone(now);
        return true;
    }

    @Override
    public final long round() {
        return round;
    }

    @Override
    public final Reachability reachability() {
        return reachability;
    }

    // --- used by the attempt -------------------------------------------------------------------------------------

    /** Starts the next round. */
    public final void beginRound() {
        round++;
        reachability.passedOver().roundBegins();
    }

    /** Adopts the round of another server. */
    public final void setRound(long higher) {
        round = higher;
    }

    /** The time at which this server started looking, across all attempts. */
    public final long sinceNanos() {
        return sinceNanos;
    }

    public final Membership membership() {
        return membership;
    }

    public final EffectSink out() {
        return out;
    }
}
