package io.matriarch.core.peer;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * A part of the server that acts without an event of its own: on a timer, or on whatever a step has changed. {@link Peer} has the one list
 * of components, and calls each method on all of them in that order. Each method receives the current role.
 */
interface Component {
    /** Runs the timers that are due. Called whenever the deadline of any component has passed, and possibly earlier. */
    default void timePassed(Role role) {}

    /** Acts at the end of a step. Not called after a step that has only answered a read, or once the server has halted. */
    default void endStep(Role role) {}

    /**
     * The time, on the {@code Now.nanos} clock, by which a step must run; Long.MAX_VALUE if there is none. That step must move the deadline,
     * or the host spins. This is a separate query, because a later component of the same step can change it.
     */
    default long deadlineNanos(Role role) {
        return Long.MAX_VALUE;
    }

    /** Adapts a timer of another package, which knows no roles. */
    static Component timer(Runnable timePassed, LongSupplier deadlineNanos) {
        return new Component() {
            @Override
            public void timePassed(Role role) {
                timePassed.run();
            }

            @Override
            public long deadlineNanos(Role role) {
                return deadlineNanos.getAsLong();
            }
        };
    }

    /** Adapts an action that needs no timer. */
    static Component atEndOfStep(Consumer<Role> action) {
        return new Component() {
            @Override
            public void endStep(Role role) {
                action.accept(role);
            }
        };
    }
}
