package io.matriarch.core.zab.learner;

import io.matriarch.core.port.Effect;
import io.matriarch.core.port.EffectSink;
import io.matriarch.core.port.LinkId;
import io.matriarch.core.port.Now;
import io.matriarch.core.zab.role.TimerLateness;

/**
 * Probes whether the machine of a silent leader is reachable (ZAB-R29). A CPU-starved leader is as silent as one that is partitioned or
 * powered off, but its machine still accepts TCP connections.
 *
 * <p>Probing continues while the leader is silent, with a pause after each response. One probe may be lost, so the machine is considered
 * down after two consecutive probes fail.
 */
final class LeaderHostProbe {
    /** The probe timeout. A probe needs one network round trip and no help from the leader's process. */
    private static final int ANSWER_MILLIS = 200;

    private static final int PAUSE_MILLIS = 500;
    private static final int QUESTIONS = 2;

    private final LinkId link;
    private final TimerLateness lateness;
    private final EffectSink out;

    private long deadlineNanos = Long.MAX_VALUE;
    private int unanswered;

    LeaderHostProbe(LinkId link, TimerLateness lateness, EffectSink out) {
        this.link = link;
        this.lateness = lateness;
        this.out = out;
    }

    /** Discards outstanding probes and starts probing at {@code nanos}. Long.MAX_VALUE disables probing. */
    void askFrom(long nanos) {
        unanswered = 0;
        deadlineNanos = nanos;
    }

    /** Records a response. Returns whether a probe was outstanding. */
    boolean isAnswer(Now now) {
        boolean isAsked = unanswered > 0;
        if (isAsked) {
            askFrom(now.plusMillis(PAUSE_MILLIS));
        }
        return isAsked;
    }

    /** Sends a probe if one is due. Returns whether the machine is considered down. */
    boolean isGone(Now now) {
        if (!now.isAtOrAfter(deadlineNanos)) {
            return false;
        }
        if (unanswered == QUESTIONS) {
            askFrom(Long.MAX_VALUE);
            return true;
        }
        unanswered++;
        deadlineNanos = now.plusMillis(Math.max(ANSWER_MILLIS, lateness.usualMillis()));
        out.emit(new Effect.ProbeHost(link));
        return false;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }
}
