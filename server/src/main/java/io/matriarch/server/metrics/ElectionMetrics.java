package io.matriarch.server.metrics;

import io.matriarch.core.port.TraceEvent;
import io.matriarch.wire.ServerId;
import io.matriarch.wire.election.PeerState;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Derives election metrics from trace events. Receives events on the event loop, and may be read from any thread. */
final class ElectionMetrics {
    private static final long NEVER = Long.MIN_VALUE;

    private final ServerId self;
    private final LongSupplier clock;
    private final Counter rounds;
    private final Counter needless;
    private final Counter byDiff;
    private final Counter bySnapshot;
    private final Latency election;
    private final Latency unavailable;
    private final Latency leaderUnavailable;
    private final Latency followerSync;
    private final Latency observerSync;
    private final Keyed<Latency> phases;

    private PeerState role = PeerState.LOOKING;
    /** When the server stopped serving clients, or {@link #NEVER} while it is serving. */
    private long unavailableNanos;

    private long decidedNanos = NEVER;
    private long synchronizingNanos = NEVER;
    /** The elected leader and the epoch when this server last started serving. */
    private @Nullable ServerId lastLeader;

    private long lastEpoch = -1;
    private @Nullable ServerId elected;
    private volatile long leadingNanos = NEVER;
    private volatile long servingNanos = NEVER;

    /**
     * Registers the metrics.
     *
     * @param clock monotonic, in nanoseconds
     */
    ElectionMetrics(ServerId self, Metrics metrics, LongSupplier clock) {
        this.self = self;
        this.clock = clock;
        this.unavailableNanos = clock.getAsLong();
        rounds = metrics.counter("looking_count", "elections that this server started");
        needless = metrics.counter("matriarch_needless_elections", "elections that re-elected the previous leader");
        byDiff = metrics.counter("diff_count", "learners that this leader synchronized with DIFF or TRUNC");
        bySnapshot = metrics.counter("snap_count", "learners that this leader synchronized with a snapshot");
        election = metrics.latency("election_time", Detail.MEDIAN, "time to elect a leader, in ms");
        unavailable = metrics.latency("unavailable_time", Detail.MEDIAN, "downtime during an election, in ms");
        leaderUnavailable = metrics.latency(
                "leader_unavailable_time", Detail.MEDIAN, "downtime during an election that this server won, in ms");
        followerSync = metrics.latency(
                "follower_sync_time", Detail.MEDIAN, "time for this follower to synchronize with the leader, in ms");
        observerSync = metrics.latency(
                "observer_sync_time", Detail.MEDIAN, "time for this observer to synchronize with the leader, in ms");
        phases = metrics.latencies(
                "matriarch_election_phase_ms",
                Detail.MEDIAN,
                "time from the last message of the old leader until clients are served again, by phase, in ms");
        metrics.gauge(
                "leader_uptime", "time since this server became the leader, in ms", () -> millisSince(leadingNanos));
        metrics.gauge(
                "uptime",
                "time since this server started serving in its current role, in ms",
                () -> millisSince(servingNanos));
    }

    private @Nullable Long millisSince(long nanos) {
        return nanos == NEVER ? null : TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - nanos);
    }

    /** Whether this server is an established leader. */
    boolean isLeading() {
        return leadingNanos != NEVER;
    }

    void traced(TraceEvent event) {
        long now = clock.getAsLong();
        if (event instanceof TraceEvent.ElectionStarted) {
            rounds.increment();
        } else if (event instanceof TraceEvent.RoleChanged changed) {
            roleChanged(now, changed.to());
        } else if (event instanceof TraceEvent.LeaderLost lost) {
            phases.of("noticing").addMillis(lost.millisSinceHeard());
        } else if (event instanceof TraceEvent.LeaderDecided decided) {
            decided(now, decided);
        } else if (event instanceof TraceEvent.PhaseEntered entered) {
            phaseEntered(now, entered);
        } else if (event instanceof TraceEvent.LeaderEstablished established) {
            leadingNanos = now;
            served(now, established.epoch());
        } else if (event instanceof TraceEvent.LearnerSynced synced
                && !synced.learner().equals(self)) {
            (synced.how().equals("SNAP") ? bySnapshot : byDiff).increment();
        }
    }

    private void roleChanged(long now, PeerState to) {
        role = to;
        leadingNanos = NEVER;
        servingNanos = NEVER;
        if (unavailableNanos == NEVER) {
            unavailableNanos = now;
        }
    }

    private void decided(long now, TraceEvent.LeaderDecided decided) {
        election.addMillis(decided.millisSinceStart());
        phases.of("voting").addMillis(decided.millisSinceStart());
        decidedNanos = now;
        elected = decided.vote().leader();
    }

    private void phaseEntered(long now, TraceEvent.PhaseEntered entered) {
        if (entered.phase().equals("synchronization")) {
            if (decidedNanos != NEVER) {
                phases.of("discovery").addNanos(now - decidedNanos);
                decidedNanos = NEVER;
            }
            synchronizingNanos = now;
        } else if (entered.phase().equals("broadcast")) {
            served(now, entered.epoch());
        }
    }

    private void served(long now, long epoch) {
        servingNanos = now;
        if (synchronizingNanos != NEVER) {
            long took = now - synchronizingNanos;
            phases.of("synchronization").addNanos(took);
            if (role != PeerState.LEADING) {
                (role == PeerState.OBSERVING ? observerSync : followerSync).addNanos(took);
            }
            synchronizingNanos = NEVER;
        }
        if (unavailableNanos != NEVER) {
            unavailable.addNanos(now - unavailableNanos);
            if (role == PeerState.LEADING) {
                leaderUnavailable.addNanos(now - unavailableNanos);
            }
            unavailableNanos = NEVER;
        }
        // A reconnect finds the same leader in the same epoch, and a leadership transfer elects no leader. Neither
        // counts.
        if (elected != null && elected.equals(lastLeader) && epoch > lastEpoch) {
            needless.increment();
        }
        lastLeader = elected == null ? lastLeader : elected;
        lastEpoch = epoch;
        elected = null;
    }
}
