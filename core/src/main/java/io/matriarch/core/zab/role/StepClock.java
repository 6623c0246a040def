package io.matriarch.core.zab.role;

import io.matriarch.core.port.Now;

/** Holds the time of the current step. */
public final class StepClock {
    private Now now;

    StepClock(Now now) {
        this.now = now;
    }

    public void set(Now instant) {
        now = instant;
    }

    public Now now() {
        return now;
    }
}
