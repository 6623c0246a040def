package io.matriarch.core.zab.learner;

import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.HeartbeatConfig;
import io.matriarch.core.zab.Limits;
import io.matriarch.core.zab.leader.LeaderHeartbeats;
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
 * A learner's side of short heartbeats ({@link LeaderHeartbeats}): it answers each, and when none has come for as long as the last one
 * said, the leader is lost, as if its link had broken.
 *
 * <p>Nobody else is blamed for one's own stall: who was away itself looks first whether a heartbeat has come meanwhile, and
 * whose own disk does not answer goes on waiting, up to {@code syncLimit}. Waiting longer is always safe.
 *
 * <p>Where servers wait for processors, the bound is long. Meanwhile the leader's machine is asked whether it is there ({@link
 * LeaderMachine}), from when on the leader does not count on us any more.
 */
public final class LeaderTimeout {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Limits limits;
    private final StepClock clock;
    private final DurabilityGate gate;
    private final TimerLateness lateness;
    private final PingEchoes echoes;
    private final LeaderMachine machine;

    private long heard;
    private long heardNanos;
    private int patienceMillis;
    private long deadlineNanos = Long.MAX_VALUE;
    private boolean isJudging;
    private boolean hasLookedAgain;
    private boolean isEchoHeld;
    private long newestZxid;

    LeaderTimeout(ZabContext zab, LinkId link, PingEchoes echoes) {
        this.limits = zab.limits();
        this.clock = zab.clock();
        this.gate = zab.gate();
        this.lateness = zab.lateness();
        this.echoes = echoes;
        this.machine = new LeaderMachine(link, lateness, zab.out());
        lateness.begin();
    }

    /** A short heartbeat came. It is answered when what came before it is on our disk, or an fsync has completed. */
    void heard(QuorumPacket ping) {
        heard++;
        heardNanos = clock.now().nanos();
        Heartbeat heartbeat = Heartbeat.decode(ping.data());
        patienceMillis = heartbeat.patienceMillis();
        deadlineNanos = boundNanos();
        machine.askFrom(clock.now().plusMillis(heartbeat.leastMillis()));
        hasLookedAgain = false;
        newestZxid = ping.zxid();
        if (!isEchoHeld) {
            isEchoHeld = true;
            gate.whenResponsive(this::echo);
        }
    }

    private long boundNanos() {
        return heardNanos + boundMillis() * NANOS_PER_MILLI;
    }

    /** How long the leader may be silent: as long as it said, and while our own timers come late no less than they ask for. */
    private int boundMillis() {
        int allowanceMillis = lateness.allowanceMillis();
        int ownMillis = allowanceMillis == 0 ? 0 : limits.heartbeat().maxMillis() + allowanceMillis;
        return Math.max(patienceMillis, ownMillis);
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
            if (now.isAtOrAfter(boundNanos())) {
                boundPassed(now, exit);
                return;
            }
            deadlineNanos = boundNanos();
        }
        if (machine.isGone(now)) {
            judge("and its host does not respond", exit);
        }
    }

    private void boundPassed(Now now, RoleExit exit) {
        boolean wasAway = now.millisSince(deadlineNanos) > TimerLateness.STALL_MILLIS;
        if (wasAway && !hasLookedAgain) {
            hasLookedAgain = true;
            machine.askFrom(Long.MAX_VALUE);
            deadlineNanos = now.plusMillis(Math.max(1, patienceMillis / HeartbeatConfig.BEATS));
            return;
        }
        judge("exceeding the timeout of " + boundMillis() + " ms", exit);
    }

    /** The leader's machine was asked and is there; {@code isRefused} says that the leader is not. */
    void machineAnswered(boolean isRefused, RoleExit exit) {
        if (machine.isAnswer(clock.now()) && isRefused && !isJudging) {
            judge("and no process listens on its quorum port", exit);
        }
    }

    /** The leader is lost, unless it is heard before our own disk answers. */
    private void judge(String why, RoleExit exit) {
        isJudging = true;
        long heardBefore = heard;
        gate.whenStored(() -> {
            isJudging = false;
            if (heard == heardBefore) {
                exit.because("no heartbeat from the leader for " + clock.now().millisSince(heardNanos) + " ms, " + why);
            }
        });
    }

    /** When {@link #timePassed} has something to do; Long.MAX_VALUE without short heartbeats. */
    long deadlineNanos() {
        long ownNanos = isJudging ? Long.MAX_VALUE : Math.min(deadlineNanos, machine.deadlineNanos());
        return Math.min(ownNanos, lateness.deadlineNanos());
    }

    /** Whether this is a short heartbeat; the leader sends them to those only that asked. */
    static boolean isHeartbeat(QuorumPacket packet) {
        @Nullable Bytes data = packet.data();
        return packet.zxid() < 0 && data != null;
    }
}
