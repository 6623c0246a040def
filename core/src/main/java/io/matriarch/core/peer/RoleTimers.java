package io.matriarch.core.peer;

import io.matriarch.core.zab.role.ZabContext;

/** Runs the timers of the current role, which end with it. */
record RoleTimers(ZabContext zab) implements Component {
    @Override
    public void timePassed(Role role) {
        role.zabRole().timePassed(zab.now());
        role.timePassed(zab.now());
    }

    @Override
    public long deadlineNanos(Role role) {
        return Math.min(role.deadlineNanos(), role.zabRole().deadlineNanos());
    }
}
