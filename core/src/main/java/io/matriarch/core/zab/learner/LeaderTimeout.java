package io.matriarch.core.zab.learner;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.leader.LeaderHeartbeats;
import io.matriarch.core.zab.leader.LinkHeartbeats;
import io.matriarch.core.zab.log.DurabilityGate;
import io.matriarch.core.zab.role.RoleExit;
import io.matriarch.core.zab.role.StepClock;
import io.matriarch.core.zab.role.TimerLateness;
import io.matriarch.core.zab.role.ZabContext;
import io.matriarch.wire.Bytes;
import io.matriarch.wire.quorum.Heartbeat;
import io.matriarch.wire.quorum.QuorumPacket;
import org.jspecify.annotations.Nullable;

/**
 * The learner's side of fast heartbeats ({@link LeaderHeartbeats}). It responds to each heartbeat, and leaves the leader if none arrives
 * within the timeout that the last one specified.
 *
 * <p>A learner does not blame the leader for its own stalls. After a process pause, it first checks for heartbeats that arrived meanwhile.
 * While its own disk is stalled, it keeps waiting, up to {@code syncLimit}. Waiting longer is always safe.
 *
 * <p>Under CPU starvation the timeout is long. The learner then probes the leader's machine ({@link LeaderHostProbe}), starting when the
 * leader's lease no longer depends on this learner.
 */
public final class LeaderTimeout {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Limits limits;
    private final StepClock clock;
    private final DurabilityGate gate;
    private final TimerLateness lateness;
    private final PingResponder echoes;
    private final LeaderHostProbe machine;

    private long heard;
    private long heardNanos;
    private int timeoutMillis;
    private int minTimeoutMillis;
    private long deadlineNanos = Long.MAX_VALUE;

    private boolean isJudging;
    private boolean hasExpired;
    private boolean hasLookedAgain;
    private boolean isEchoHeld;
    private long newestZxid;

    LeaderTimeout(ZabContext zab, LinkId link, PingResponder echoes) {
        this.limits = zab.limits();
        this.clock = zab.clock();
        this.gate = zab.gate();
        this.lateness = zab.lateness();
        this.echoes = echoes;
        this.machine = new LeaderHostProbe(link, lateness, zab.out());
        lateness.begin();
    }

    /** Handles a fast heartbeat. The response is sent once earlier writes are durable or an fsync has completed. */
    void heard(QuorumPacket ping) {
        Heartbeat heartbeat = Heartbeat.decode(ping.data());
        timeoutMillis = heartbeat.silenceLimitMillis();
        minTimeoutMillis = heartbeat.minTimeoutMillis();
        restart();
        lateness.postponeUntil(
                clock.now().plusMillis(LinkHeartbeats.intervalMillis(limits) + TimerLateness.STALL_MILLIS));
        newestZxid = ping.zxid();
        if (!isEchoHeld) {
            isEchoHeld = true;
            gate.whenResponsive(this::echo);
        }
    }

    /** Restarts the timeouts of the last heartbeat. */
    void restart() {
        heard++;
        heardNanos = clock.now().nanos();
        deadlineNanos = boundNanos();
        machine.askFrom(clock.now().plusMillis(minTimeoutMillis));
        hasLookedAgain = false;
    }

    /** The time for which the last heartbeat lets the leader count on this learner. */
    int minTimeoutMillis() {
        return minTimeoutMillis;
    }

    /** Whether the response to an earlier heartbeat still waits for the disk. */
    boolean isEchoHeld() {
        return isEchoHeld;
    }

    /** Whether a fast heartbeat has arrived, so that this timeout is running. */
    boolean hasHeard() {
        return heard > 0;
    }

    /** Whether this timeout has ended the role. */
    boolean hasExpired() {
        return hasExpired;
    }

    private long boundNanos() {
        return heardNanos + boundMillis() * NANOS_PER_MILLI;
    }

    /** The effective timeout: the leader's value, extended while this server's own timers fire late. */
    private int boundMillis() {
        int allowanceMillis = lateness.allowanceMillis();
        int ownMillis = allowanceMillis == 0 ? 0 : limits.heartbeat().maxMillis() + allowanceMillis;
        return Math.max(timeoutMillis, ownMillis);
    }

    private void echo() {
        isEchoHeld = false;
        echoes.send(newestZxid);
    }

    void timePassed(Now now, RoleExit exit) {
        lateness.timePassed(now);
        if (isJudging) {
            return;
        }
        if (now.isAtOrAfter(deadlineNanos)) {
            lateness.detectPause(now, deadlineNanos);
            if (now.isAtOrAfter(boundNanos())) {
                boundPassed(now, exit);
                return;
            }
            deadlineNanos = boundNanos();
        }
        if (machine.isGone(now)) {
            suspectLeader("and its host does not respond", exit);
        }
    }

    private void boundPassed(Now now, RoleExit exit) {
        long caughtUpNanos = lateness.caughtUpNanos(Math.max(1, timeoutMillis / HeartbeatConfig.BEATS));
        if (!now.isAtOrAfter(caughtUpNanos) && !hasLookedAgain) {
            hasLookedAgain = true;
            machine.askFrom(Long.MAX_VALUE);
            deadlineNanos = caughtUpNanos;
            return;
        }
        suspectLeader("exceeding the timeout of " + boundMillis() + " ms", exit);
    }

    /** Handles a probe response. {@code isRefused} means that the machine is up but the leader's process is not listening. */
    void machineAnswered(boolean isRefused, RoleExit exit) {
        if (machine.isAnswer(clock.now()) && isRefused && !isJudging) {
            suspectLeader("and no process listens on its quorum port", exit);
        }
    }

    /** Leaves the leader once this server's pending writes are durable, unless a heartbeat arrives first. */
    private void suspectLeader(String why, RoleExit exit) {
        isJudging = true;
        long heardBefore = heard;
        gate.whenStored(() -> {
            isJudging = false;
            if (heard == heardBefore) {
                hasExpired = !exit.isDue();
                exit.because("no heartbeat from the leader for " + clock.now().millisSince(heardNanos) + " ms, " + why);
            }
        });
    }

    /** The next time at which {@link #timePassed} must be called; Long.MAX_VALUE without fast heartbeats. */
    long deadlineNanos() {
        long ownNanos = isJudging ? Long.MAX_VALUE : Math.min(deadlineNanos, machine.deadlineNanos());
        return Math.min(ownNanos, lateness.deadlineNanos());
    }

    /** Whether a PING is a fast heartbeat. The leader sends them only to learners that announced the capability. */
    static boolean isHeartbeat(QuorumPacket packet) {
        @Nullable Bytes data = packet.data();
        return packet.zxid() < 0 && data != null;
    }
}
