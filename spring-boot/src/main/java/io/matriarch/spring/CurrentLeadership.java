package io.matriarch.spring;

import io.matriarch.candidate.Leadership;

/** Provides the leadership under which a {@link LeaderOnly} or {@link ScheduledOnce} method runs. */
public final class CurrentLeadership {
    private CurrentLeadership() {}

    /**
     * Returns the leadership of the innermost annotated method on this thread. It may have ended since the method started. With
     * {@code matriarch.candidate.unguarded=true} it is always current and its fencing token is 0.
     *
     * @throws IllegalStateException if no such method is running on this thread, or the call bypassed the bean's proxy
     */
    public static Leadership get() {
        Call call = Call.current();
        if (call == null) {
            throw new IllegalStateException("No @LeaderOnly or @ScheduledOnce method is running on this thread."
                    + " Call the method on the injected bean: a call through 'this' is not guarded.");
        }
        return call.leadership();
    }
}
