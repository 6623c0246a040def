package io.matriarch.core.zab.leader;

import io.matriarch.core.port.Now;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.wire.quorum.PacketType;
import org.jspecify.annotations.Nullable;

/**
 * Confirms leadership with numbered rounds of PING. A round is complete when a quorum has answered it. Each answer proves that its sender
 * still followed this leader, so no other leader existed when a completed round started (ZAB-R22).
 */
public final class PingRounds {
    /**
     * A requested round starts when the running one completes, or this long after that one started. On a LAN, concurrent requests thus share
     * rounds. Between sites, a request waits for one round trip instead of two.
     */
    private static final int OVERLAP_MILLIS = 2;

    /** Stays below the number of unanswered pings that {@link LinkHeartbeats} tracks. */
    private static final int MAX_RUNNING = 32;

    private final StepClock clock;
    private final LearnerLinks links;
    private final LeaderHeartbeats heartbeats;
    private long started;
    private long completed;
    private boolean isNextWanted;
    private long overlapNanos;

    PingRounds(StepClock clock, LearnerLinks links, LeaderHeartbeats heartbeats) {
        this.clock = clock;
        this.links = links;
        this.heartbeats = heartbeats;
    }

    /** Starts a round by pinging every learner. The round number goes in the zxid field, which learners echo unchanged. */
    void begin() {
        started++;
        isNextWanted = false;
        overlapNanos = clock.now().plusMillis(OVERLAP_MILLIS);
        for (LearnerLink link : links.all()) {
            link.roundBefore = Math.min(link.roundBefore, started - 1);
            if (link.state() instanceof ActiveLearner learner) {
                heartbeats.roundBegun(learner, started);
            }
            if (link.isPinged()) {
                link.send(PacketType.PING, started, null);
            }
        }
        complete();
    }

    /** Returns the number of a round that starts no earlier than now, and ensures that it will be started. */
    long requestRound() {
        if (completed == started) {
            begin();
            return started;
        }
        isNextWanted = true;
        return started + 1;
    }

    /** Starts a round unless one is running. */
    void beginIfIdle() {
        if (completed == started) {
            begin();
        }
    }

    void timePassed(Now now) {
        if (now.isAtOrAfter(deadlineNanos())) {
            begin();
        }
    }

    long deadlineNanos() {
        return isNextWanted && started - completed < MAX_RUNNING ? overlapNanos : Long.MAX_VALUE;
    }

    /**
     * Whether {@code round} is complete if {@code requester} counts as having answered it. A follower's request proves as much as its
     * answer: it still followed this leader after the client's operation began.
     */
    boolean isConfirmed(long round, @Nullable LearnerLink requester) {
        return round <= completed
                || (requester != null
                        && links.isQuorumWith(follower -> follower.link == requester || follower.echoedRound >= round));
    }

    void echoed(ActiveLearner learner, long round) {
        if (round > learner.echoedRound && round <= started) {
            learner.echoedRound = round;
            heartbeats.roundEchoed(learner, round);
            complete();
            if (isNextWanted && completed == started) {
                begin();
            }
        }
    }

    /** The number of the next round to start. */
    long nextRound() {
        return started + 1;
    }

    /** The highest round that every learner has answered, or that preceded its synchronization. */
    long answeredByAll() {
        return links.all().stream()
                .mapToLong(
                        link -> link.state() instanceof ActiveLearner learner ? learner.echoedRound : link.roundBefore)
                .reduce(started, Math::min);
    }

    private void complete() {
        long best = links.isQuorumWith(follower -> false) ? started : completed;
        for (ActiveLearner candidate : links.active()) {
            long round = candidate.echoedRound;
            if (round > best && links.isQuorumWith(follower -> follower.echoedRound >= round)) {
                best = round;
            }
        }
        completed = best;
    }
}
